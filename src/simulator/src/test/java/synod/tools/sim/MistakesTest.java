package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MistakesTest {
  private static final long SEEDS = Long.getLong("sim.mistakes", 24);

  @Test
  void noMistakeMixesTwoHistoriesOrLosesAWrite() {
    Map<Long, List<String>> failed = new TreeMap<>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      List<String> failure = new OperatorRun().apply(seed);
      if (!failure.isEmpty()) {
        failed.put(seed, failure);
      }
    }

    assertEquals(Map.of(), failed);
  }
}
