package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SingletonsRunTest {
  private static final long SEEDS = Long.getLong("locks.seeds", 20);

  @Test
  @Tag("slow")
  void noneRunsWithoutItsLease() {
    Map<Long, List<String>> failed = new TreeMap<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      List<String> failure = new SingletonsRun().apply(seed);
      if (!failure.isEmpty()) {
        failed.put(seed, failure);
      }
    }

    assertEquals(Map.of(), failed);
  }

  /** Each step draws random numbers, so the next one tells two runs apart. */
  @Test
  void theSameSeedGivesTheSameRun() {
    assertEquals(SingletonsRun.run(7).random.nextLong(), SingletonsRun.run(7).random.nextLong());
  }
}
