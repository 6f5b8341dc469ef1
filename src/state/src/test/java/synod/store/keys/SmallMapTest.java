package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SmallMapTest {
  @Test
  void hasTheEntriesAndTheOrderOfALinkedHashMap() {
    Random random = new Random(1);
    SmallMap<Integer, Integer> map = new SmallMap<>();
    Map<Integer, Integer> model = new LinkedHashMap<>();
    for (int step = 0; step < 1000; step++) {
      int key = random.nextInt(4);
      assertEquals(model.get(key), map.get(key));
      if (step % 10 == 0) {
        model.clear();
        map.clear();
      } else if (model.remove(key) != null) {
        map.remove(key);
      } else {
        model.put(key, step);
        map.add(key, step);
      }

      List<Integer> values = new ArrayList<>();
      map.forEach(values::add);
      assertEquals(List.copyOf(model.values()), values);
      assertEquals(model.size(), map.size());
      assertEquals(values.stream().mapToLong(value -> value).sum(), map.sum(value -> value));
    }
  }
}
