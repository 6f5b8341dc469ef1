package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The window is kept full, and the replicas apply all of it in one slot. */
class WorkWindowTest {
  private static final long STEPS = 30_000;

  private long worked;
  private final WorkWindow window = new WorkWindow(() -> worked);
  private long number;
  private long now;

  /** Returns the ms for which the slot was applied. */
  private long runSlot(long stepsPerMs, long roundTripMs) {
    while (window.inFlight() < window.limit()) {
      window.sent(++number, STEPS, now);
    }
    long work = window.inFlight() / stepsPerMs;
    now += roundTripMs + work;
    worked += work;
    window.delivered(number, now);
    assertEquals(0, window.inFlight());
    return work;
  }

  @ParameterizedTest
  @CsvSource({"50000, 1", "50000, 80", "50000, 300", "1000, 1", "1000, 80"})
  void aSlotTakesAboutTheSameTimeAtAnySpeedAndDistance(long stepsPerMs, long roundTripMs) {
    for (int slot = 0; slot < 100; slot++) {
      runSlot(stepsPerMs, roundTripMs);
    }

    long work = runSlot(stepsPerMs, roundTripMs);

    assertTrue(work > WorkWindow.QUEUE_MS / 2 && work < 2 * WorkWindow.QUEUE_MS, work + " ms");
  }

  @ParameterizedTest
  @CsvSource({"5", "50"})
  void theWindowShrinksWithinOneSlotWhenTheReplicasSlowDown(long factor) {
    for (int slot = 0; slot < 100; slot++) {
      runSlot(50_000, 1);
    }
    runSlot(50_000 / factor, 1);

    long work = runSlot(50_000 / factor, 1);

    assertTrue(work < 2 * WorkWindow.QUEUE_MS, work + " ms");
  }
}
