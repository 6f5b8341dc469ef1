package synod.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TimeSlicesTest {
  private final Queue<Runnable> passes = new ArrayDeque<>();
  private final List<Integer> served = new ArrayList<>();
  private final List<Integer> crowd = IntStream.range(0, 1000).boxed().toList();

  @Test
  void quickSlicesNeverWait() {
    TimeSlices slices = new TimeSlices(passes::add, served::size);

    crowd.forEach(each -> slices.take(() -> served.add(each)));

    assertEquals(crowd, served);
  }

  @Test
  void turnsOfAMillisecondAreSpreadOverPassesInTheirOrder() {
    TimeSlices slices = new TimeSlices(passes::add, () -> served.size() * 1_000_000L);

    crowd.forEach(each -> slices.take(() -> served.add(each)));

    assertTrue(served.size() < TimeSlices.UNMEASURED + 30);
    while (!passes.isEmpty()) {
      int before = served.size();
      passes.remove().run();
      assertTrue(served.size() - before < 30);
    }
    assertEquals(crowd, served);
    assertFalse(slices.areOver());
  }
}
