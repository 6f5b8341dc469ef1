package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Worlds with clients that wait for a lock. {@code -Dsim.locks=N} tries more seeds. */
class LockSeedsTest {
  private static final long SEEDS = Long.getLong("sim.locks", 6);

  @Test
  void waitersGetALockInTheirOrderUnderAllFaults() {
    Map<Long, List<String>> failed = new TreeMap<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      failed.put(seed, new LockQueuesRun().apply(seed));
    }
    failed.values().removeIf(List::isEmpty);

    assertEquals(Map.of(), failed);
  }
}
