package synod.server.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Times are in ms, and a sweep comes each half second. */
final class OverloadTest {
  private long now;
  private final List<Boolean> changes = new ArrayList<>();
  private final Overload overload = new Overload(() -> now, changes::add);

  private long ago(long ms) {
    return now - MILLISECONDS.toNanos(ms);
  }

  /** Before each sweep, so many clients leave after they have waited so long. */
  private void leaveFor(long ms, int clients, long waitedMs) {
    for (long passed = 0; passed < ms; passed += 500) {
      now += MILLISECONDS.toNanos(500);
      for (int i = 0; i < clients; i++) {
        if (overload.isLasting()) {
          overload.sheds(ago(waitedMs + 300), ago(300));
        } else {
          overload.abandoned(ago(waitedMs), now, true);
        }
      }
      overload.sweep(now);
    }
  }

  @Test
  void itBeginsWhenClientsHaveTimedOutForThreeSeconds() {
    leaveFor(3_000, 10, 2_000);
    assertFalse(overload.isLasting());

    leaveFor(500, 10, 2_000);

    assertEquals(List.of(true), changes);
  }

  @Test
  void clientsThatCloseWithoutWaitingMayDoSoForFiveSeconds() {
    leaveFor(5_000, 10, 0);
    assertFalse(overload.isLasting());

    leaveFor(500, 10, 0);

    assertTrue(overload.isLasting());
  }

  @Test
  void burstsWithBreaksBetweenThemDoNotAddUp() {
    for (int burst = 0; burst < 10; burst++) {
      leaveFor(3_000, 100, 2_000);
      leaveFor(1_500, 0, 0);
    }

    assertEquals(List.of(), changes);
  }

  @Test
  void theBacklogOfOneStallIsNoOverloadHoweverLongItTakes() {
    long stall = now;
    for (int sweep = 0; sweep < 100; sweep++) {
      now += MILLISECONDS.toNanos(500);
      for (int client = 0; client < 100; client++) {
        overload.abandoned(stall - MILLISECONDS.toNanos(10_000), stall, sweep == 0);
      }
      overload.sweep(now);
    }

    assertEquals(List.of(), changes);
  }

  @Test
  void itLastsWhileClientsWaitInVainAndEndsAlthoughOthersCloseAtOnce() {
    leaveFor(30_000, 10, 2_000);
    assertEquals(List.of(true), changes);

    leaveFor(5_000, 1, 0);

    assertEquals(List.of(true, false), changes);
  }

  @Test
  void aRequestThatHasJustArrivedIsNotDropped() {
    leaveFor(4_000, 10, 2_000);

    assertFalse(overload.sheds(ago(100), ago(100)));
    assertTrue(overload.sheds(ago(300), ago(300)));
  }
}
