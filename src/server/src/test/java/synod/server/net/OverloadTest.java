package synod.server.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
        Overload.Leaver client = overload.leaves(ago(waitedMs));
        client.isQueued();
      }
      overload.sweep(now);
    }
  }

  @Test
  void itBeginsWhenClientsHaveTimedOutForLongerThanABurst() {
    leaveFor(3_500, 10, 2_000);
    assertFalse(overload.isLasting());

    leaveFor(500, 10, 2_000);

    assertEquals(List.of(true), changes);
  }

  @Test
  void itBeginsWithTheClientThatCompletesTheConditionsAndNotAtTheNextSweep() {
    leaveFor(3_500, 10, 2_000);
    now += MILLISECONDS.toNanos(500);

    Stream.generate(() -> overload.leaves(ago(2_000))).limit(2).forEach(Overload.Leaver::isQueued);
    assertFalse(overload.isLasting());
    overload.leaves(ago(2_000)).isQueued();

    assertEquals(List.of(true), changes);
  }

  @Test
  void clientsThatCloseWithoutWaitingCountOnlyOnceTheirRequestsHaveWaitedForSeconds() {
    leaveFor(60_000, 10, 0);
    assertFalse(overload.isLasting());

    List<Overload.Leaver> queued = new ArrayList<>();
    for (int sweep = 0; sweep < 24; sweep++) {
      queued.add(overload.leaves(now));
      queued.forEach(Overload.Leaver::isQueued);
      leaveFor(500, 0, 0);
    }

    assertTrue(overload.isLasting());
  }

  @Test
  void oneClientAfterTheOtherIsNoOverload() {
    leaveFor(60_000, 1, 2_000);

    assertEquals(List.of(), changes);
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
    List<Overload.Leaver> queued =
        Stream.generate(() -> overload.leaves(ago(10_000))).limit(100).toList();

    for (int sweep = 0; sweep < 100; sweep++) {
      queued.forEach(Overload.Leaver::isQueued);
      leaveFor(500, 0, 0);
    }

    assertEquals(List.of(), changes);
  }

  @Test
  void itLastsWhileClientsWaitInVainAndEndsAlthoughOthersCloseAtOnce() {
    leaveFor(30_000, 10, 2_000);
    assertEquals(List.of(true), changes);

    leaveFor(5_500, 10, 0);

    assertEquals(List.of(true, false), changes);
  }

  @Test
  void aClientThatHasNotWaitedKeepsItsRequestsForSeconds() {
    leaveFor(4_000, 10, 2_000);
    Overload.Leaver client = overload.leaves(ago(100));

    assertTrue(overload.leaves(ago(300)).isShed());
    assertFalse(client.isShed());
    leaveFor(5_500, 10, 2_000);
    assertTrue(client.isShed());
  }
}
