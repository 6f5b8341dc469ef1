package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SequenceMapTest {
  private final SequenceMap<Integer> map = new SequenceMap<>();

  /** The numbers cross 2^32, and the ring grows to 20,000 places and shrinks in turns. */
  @Test
  void answersAsATreeMapDoes() {
    TreeMap<Long, Integer> model = new TreeMap<>();
    Random random = new Random(1);
    long front = (1L << 32) - 30_000;
    for (int step = 0; step < 400_000; step++) {
      boolean grows = step / 40_000 % 2 == 0;
      long near = front + random.nextInt(40) - 20;
      if (random.nextInt(10) < (grows ? 7 : 1)) {
        map.put(near, step);
        model.put(near, step);
        front++;
      } else if (!model.isEmpty()) {
        long gone = random.nextInt(4) == 0 && model.containsKey(near) ? near : model.firstKey();
        assertEquals(model.remove(gone), map.remove(gone));
      }

      long asked = front + random.nextInt(60) - 30;
      assertEquals(model.isEmpty(), map.isEmpty());
      assertEquals(Optional.ofNullable(model.get(asked)), map.find(asked));
      assertEquals(model.isEmpty() ? map.end() : model.firstKey(), map.first());
      assertEquals(Optional.ofNullable(model.ceilingKey(asked)).orElse(map.end()), map.next(asked));
    }
  }

  @Test
  void confusesNoNumbersThatShareAPlace() {
    map.put(1, 7);

    assertThrows(NoSuchElementException.class, () -> map.get(1 + 1024));
  }

  @Test
  void beginsAnywhereOnceItIsEmpty() {
    map.put(1, 7);
    map.remove(1);

    map.put(1L << 50, 8);

    assertEquals(8, map.get(map.first()));
  }
}
