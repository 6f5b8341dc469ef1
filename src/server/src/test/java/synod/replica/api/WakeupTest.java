package synod.replica.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WakeupTest {
  private long cpu;
  private final Wakeup wakeup = new Wakeup(Duration.ofNanos(1000), () -> cpu);

  @ParameterizedTest
  @CsvSource({"0, true", "100, true", "600, false", "3000, false"})
  void aLongGapIsAPauseUnlessTheLoopHasWorked(long worked, boolean isPause) {
    wakeup.tick(0);
    cpu = worked;
    wakeup.tick(3000);

    assertEquals(isPause, wakeup.isInProgress(3000));
  }

  @ParameterizedTest
  @CsvSource({"100, false", "2000, true"})
  void aPauseWithinALongSlotCounts(long gap, boolean isPause) {
    wakeup.tick(0);
    long now = 0;
    for (int notice = 0; notice < 50; notice++) {
      now += notice == 25 ? gap : 100;
      cpu += 100;
      wakeup.works(now);
    }
    wakeup.tick(now);

    assertEquals(isPause, wakeup.isInProgress(now));
  }
}
