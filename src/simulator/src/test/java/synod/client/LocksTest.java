package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Locks on a simulated machine, whose clocks can stand still. */
final class LocksTest extends ClientFixture {
  @Test
  void aLockIsNotHeldAfterTheMachineHasSleptForItsTime() {
    HeldLock held = acquired();

    local.sleep(7_000);
    pass(7_000);

    assertFalse(held.isHeld());
    pass(200);
    assertEquals(List.of("lost"), events);
  }

  @Test
  void aClockThatIsSetForwardLosesNoLock() {
    HeldLock held = acquired();

    local.moveWallClock(3_600_000);
    assertFalse(held.isHeld());

    pass(20);
    assertTrue(held.isHeld());
    pass(60_000);
    assertTrue(held.isHeld());
    assertEquals(List.of(), events);
  }

  /** Nobody can tell then whether the machine has slept. */
  @Test
  void withoutAnAnswerAClockThatIsSetForwardEndsALock() {
    HeldLock held = acquired();
    local.cutOff(world.replicas());

    local.moveWallClock(3_600_000);
    pass(1_200);

    assertFalse(held.isHeld());
    assertEquals(List.of("lost"), events);
  }

  @Test
  void aClockThatIsSetForwardDoesNotPostponeTheReportOfALoss() {
    acquired();
    local.cutOff(world.replicas());
    pass(5_300);

    local.moveWallClock(3_600_000);
    pass(500);

    assertEquals(List.of("lost"), events);
  }

  @Test
  void aClockThatIsSetBackKeepsNoLock() {
    HeldLock held = acquired();
    local.cutOff(world.replicas());

    local.moveWallClock(-3_600_000);
    assertTrue(held.isHeld());
    pass(6_000);

    assertFalse(held.isHeld());
    assertEquals(List.of("lost"), events);
  }

  @Test
  void anAttemptThatIsCancelledLeavesTheLockFree() {
    CompletableFuture<Optional<HeldLock>> attempt = client.lock("l", TIME_TO_LIVE).tryAcquire();
    CompletableFuture<Optional<HeldLock>> permit =
        client.semaphore("s", 2, TIME_TO_LIVE).tryAcquire();
    attempt.cancel(false);
    permit.cancel(false);
    pass(300);

    assertEquals(List.of(), keys());
  }

  @Test
  void aLockThatArrivesAtTheMomentOfTheCancellationIsReleased() {
    CompletableFuture<Optional<HeldLock>> attempt = client.lock("l", TIME_TO_LIVE).tryAcquire();
    CompletableFuture<HeldLock> acquisition = client.lock("m", TIME_TO_LIVE).acquire();
    pass(300);
    assertEquals(List.of("l", "m"), keys());

    assertTrue(attempt.cancel(false));
    assertTrue(acquisition.cancel(false));
    pass(300);

    assertEquals(List.of(), keys());
    assertThrows(CancellationException.class, attempt::join);
    assertThrows(CancellationException.class, acquisition::join);
  }

  @Test
  void aLockThatTheApplicationHasIsNotReleasedByACancellation() {
    CompletableFuture<Optional<HeldLock>> attempt = client.lock("l", TIME_TO_LIVE).tryAcquire();
    CompletableFuture<Void> step =
        client.lock("m", TIME_TO_LIVE).acquire().thenAccept(held -> events.add("held"));
    pass(300);
    HeldLock held = attempt.join().orElseThrow();

    assertFalse(attempt.cancel(false));
    assertFalse(step.cancel(false));
    pass(10_000);

    assertTrue(held.isHeld());
    assertEquals(List.of("l", "m"), keys());
  }

  @Test
  void theFirstOfTwoLocksStaysWhenBothAreCancelled() {
    CompletableFuture<HeldLock> one = client.lock("l", TIME_TO_LIVE).acquire();
    CompletableFuture<HeldLock> other = client.lock("m", TIME_TO_LIVE).acquire();
    CompletableFuture<Object> first = CompletableFuture.anyOf(one, other);
    pass(300);
    HeldLock held = (HeldLock) first.join();

    one.cancel(false);
    other.cancel(false);
    pass(300);

    assertTrue(held.isHeld());
  }

  @Test
  void aLockIsReleasedIfNobodyAsksAgainAfterATimeLimit() {
    CompletableFuture<Optional<HeldLock>> attempt = client.lock("l", TIME_TO_LIVE).tryAcquire();
    assertThrows(TimeoutException.class, () -> attempt.get(1, TimeUnit.MILLISECONDS));
    pass(1_000);
    assertEquals(List.of("l"), keys());
    pass(6_000);

    assertEquals(List.of(), keys());
    assertEquals(Optional.empty(), attempt.join());
  }

  @Test
  void aLockThatIsClosedJustBeforeTheProcessExitsIsReleased() {
    acquired().close();

    local.exit();
    pass(100);

    assertEquals(List.of(), keys());
  }

  @Test
  void anOutageDelaysTheExitByASecond() {
    HeldLock held = acquired();
    local.cutOff(world.replicas());
    held.close();
    long begin = world.timeline().now();

    local.exit();

    assertEquals(1_000, (world.timeline().now() - begin) / 1_000, 50);
  }

  @Test
  void aSilentReplicaCostsAThirdOfTheTimeout() {
    pass(200);
    local.cutOff(List.of(local.connected().orElseThrow()));

    CompletableFuture<Optional<Value>> value = client.get("a");
    pass(2_200);

    assertEquals(Optional.empty(), value.join());
  }

  @Test
  void aLockOutlastsASilentReplica() {
    HeldLock held = acquired();
    local.cutOff(List.of(local.connected().orElseThrow()));
    pass(30_000);

    assertTrue(held.isHeld());
    assertEquals(List.of(), events);
  }
}
