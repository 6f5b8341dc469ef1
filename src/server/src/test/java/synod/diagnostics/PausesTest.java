package synod.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PausesTest {
  private static final long CHECK_MS = 50;

  private final List<String> log = new ArrayList<>();
  private final Pauses pauses = new Pauses(500, 0, (begins, text) -> log.add(text));
  private long now;
  private long cpuNs;

  private void run(long ms) {
    for (long end = now + ms; now < end; ) {
      now += CHECK_MS;
      pauses.check(now, cpuNs);
    }
  }

  private void pause(long ms, long workedMs) {
    now += ms;
    cpuNs += TimeUnit.MILLISECONDS.toNanos(workedMs);
    pauses.check(now, cpuNs);
  }

  @Test
  void countsShortPausesThatComeAgainAndAgain() {
    run(20_000);
    for (int i = 0; i < 40; i++) {
      pause(700, 0);
      run(300);
    }

    assertEquals(
        "did not run 40 times in the last 5 minutes, for 0.7 s at most: its process was paused, or"
            + " its machine was busy",
        pauses.describe(now));
    assertEquals(1, log.size(), log::toString);
    assertTrue(log.get(0).startsWith("this replica did not run 3 times"), log::toString);

    run(TimeUnit.MINUTES.toMillis(5));
    assertEquals("", pauses.describe(now));
  }

  @Test
  void aLongSlotIsNoPauseHoweverLittleOfTheProcessorItGot() {
    run(20_000);
    for (int i = 0; i < 9; i++) {
      pauses.appliesLongSlot();
      pause(4000, 1000);
    }
    assertEquals(List.of(), log);

    for (int i = 0; i < 3; i++) {
      pause(900, 0);
    }
    assertTrue(pauses.describe(now).startsWith("did not run 3 times"));
  }

  @Test
  void ignoresTheStartSingleHiccupsAndWork() {
    for (int i = 0; i < 9; i++) {
      pause(900, 0);
    }
    run(20_000);
    pause(900, 0);
    pause(900, 0);
    for (int i = 0; i < 9; i++) {
      pause(900, 800);
    }

    assertEquals("", pauses.describe(now));
    assertEquals(List.of(), log);
  }
}
