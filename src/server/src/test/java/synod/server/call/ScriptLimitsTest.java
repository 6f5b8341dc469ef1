package synod.server.call;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.commands.CalledCommands.MetLimit;
import synod.commands.CommandLimits;

final class ScriptLimitsTest {
  private final List<String> log = new ArrayList<>();
  private final ScriptLimits limits = new ScriptLimits(log::add);

  @Test
  void aScriptThatIsTriedAgainGetsOneLineAMinute() {
    MetLimit met = new MetLimit("drain", CommandLimits.STEPS);

    for (int second = 0; second <= 60; second++) {
      limits.add(met, SECONDS.toNanos(second));
    }

    String line =
        "the script drain has met the limit commands.max-steps: if it is no endless loop, raise"
            + " that with 'config set commands.max-steps VALUE' in the console";
    assertEquals(List.of(line, line), log);
    assertEquals(61, limits.counts().get(met));
  }

  @Test
  void manyScriptsFloodNeitherTheLogNorTheMetrics() {
    for (int i = 0; i < 1000; i++) {
      limits.add(new MetLimit("f" + i, CommandLimits.MEMORY), 0);
    }

    assertEquals(33, log.size());
    assertEquals(33, limits.counts().size());
    assertEquals(968, limits.counts().get(new MetLimit("other", CommandLimits.MEMORY)));
    assertEquals("f999", limits.last().orElseThrow().script());
  }
}
