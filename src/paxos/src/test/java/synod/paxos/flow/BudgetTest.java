package synod.paxos.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetTest {
  private static final int MIN = 10_000;
  private static final int MAX = 10_000_000;
  private static final int UNIT = 1_000;

  private final Budget budget = new Budget(MIN, MAX);

  /** The times at which the units in flight are acknowledged. */
  private final Deque<Double> arrivals = new ArrayDeque<>();

  private long now;
  private long sent;
  private double freeAt;

  /** Sends all that the budget admits over a path, and returns the bytes delivered in each ms. */
  private double saturate(int bytesPerMs, int roundTripMs, int ms) {
    long delivered = 0;
    for (long end = now + ms; now < end; now++) {
      while (!arrivals.isEmpty() && arrivals.element() <= now) {
        arrivals.remove();
        delivered += budget.delivered(sent - arrivals.size(), now);
      }
      while (budget.admits(now)) {
        budget.sent(++sent, UNIT, now);
        freeAt = Math.max(freeAt, now) + (double) UNIT / bytesPerMs;
        arrivals.add(freeAt + roundTripMs);
      }
    }
    return (double) delivered / ms;
  }

  private void assertShortQueue(int bytesPerMs, int roundTripMs) {
    double queueMs = freeAt - now;
    double allowed = (double) MIN / bytesPerMs + roundTripMs + 2 * Budget.QUEUE_MS;
    assertTrue(queueMs <= allowed, queueMs + " ms");
  }

  @Test
  void admitsOneUnitOfAnySizeAndFurtherOnesUpToItsMinimum() {
    budget.sent(1, MIN - 1, 0);
    assertTrue(budget.admits(0));
    budget.sent(2, 10 * MAX, 0);
    assertFalse(budget.admits(0));

    assertEquals(MIN - 1, budget.delivered(1, 5));
    assertEquals(0, budget.delivered(1, 5));
    assertEquals(10 * MAX, budget.inFlight());
  }

  @ParameterizedTest
  @CsvSource({"100, 1", "100, 200", "2500, 20", "25000, 1", "25000, 80"})
  void keepsAPathBusyAndItsQueueShort(int bytesPerMs, int roundTripMs) {
    saturate(bytesPerMs, roundTripMs, 3_000);

    double rate = saturate(bytesPerMs, roundTripMs, 32_000);

    assertTrue(rate >= 0.95 * bytesPerMs, rate + " bytes/ms");
    assertShortQueue(bytesPerMs, roundTripMs);
  }

  @Test
  void shrinksWhenThePathSlowsDown() {
    saturate(10_000, 20, 3_000);

    saturate(500, 20, 5_000);

    assertShortQueue(500, 20);
  }

  @Test
  void growsWhenThePathGetsLonger() {
    saturate(10_000, 1, 3_000);
    saturate(10_000, 300, (int) (2 * Budget.DRAIN_INTERVAL_MS));

    assertTrue(saturate(10_000, 300, 20_000) >= 8_000);
  }

  @Test
  void doesNotShrinkWhileTheSenderIsIdle() {
    saturate(10_000, 20, 3_000);
    budget.delivered(sent, now);
    long before = budget.bytes();

    budget.sent(++sent, 1, now + 60_000);
    budget.delivered(sent, now + 60_020);

    assertTrue(before > 10 * MIN);
    assertEquals(before, budget.bytes());
  }

  @Test
  void staysWithinItsMaximum() {
    budget.sent(1, 10 * MAX, 0);
    budget.delivered(1, 1);

    assertEquals(MAX, budget.bytes());
  }

  @Test
  void beginsAgainAfterALoss() {
    saturate(10_000, 20, 3_000);

    budget.reset();

    assertEquals(0, budget.inFlight());
    assertEquals(MIN, budget.bytes());
    assertTrue(budget.admits(now + Budget.DRAIN_INTERVAL_MS));
  }
}
