package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class VerdictSeedsTest {
  private static final long SEEDS = Long.getLong("sim.verdicts", 60);

  @Test
  void theClusterDoesWhatStatusHasSaid() {
    Map<Long, String> failed = new TreeMap<>();
    Set<String> said = new TreeSet<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      try {
        said.addAll(new VerdictRun.Trial(seed).run().lines());
      } catch (RuntimeException | AssertionError e) {
        failed.put(seed, e + "\n");
      }
    }

    assertEquals(Map.of(), failed);
    for (String part : Set.of("'recover'", "member replace", "of 2 voters", "does not survive")) {
      assertTrue(said.toString().contains(part), "no verdict has " + part);
    }
  }
}
