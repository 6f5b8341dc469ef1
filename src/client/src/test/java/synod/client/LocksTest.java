package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.coordination.lease.javadsl.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.akka.Leases;

/** Locks and leases on a simulated machine, whose clocks can stand still. */
@SuppressWarnings("FutureReturnValueIgnored") // a callback handles every outcome
final class LocksTest {
  private static final Duration TIME_TO_LIVE = Duration.ofSeconds(6);

  private final World world = new World(1);
  private final ScriptedStore store = new ScriptedStore(world);
  private final SimulatedMachine machine = new SimulatedMachine(world, store);
  private final SynodClient client =
      new SynodClient(
          ClientSettings.of(ScriptedStore.REPLICAS).withTimeout(Duration.ofSeconds(6)), machine);
  private final List<String> events = new ArrayList<>();

  @AfterEach
  void end() {
    world.end();
  }

  private void pass(long ms) {
    world.run(World.ms(ms));
  }

  private HeldLock acquired() {
    CompletableFuture<HeldLock> result = client.lock("l", TIME_TO_LIVE).acquire();
    pass(200);
    HeldLock held = result.join();
    held.onLost(() -> events.add("lost"));
    return held;
  }

  @Test
  void aLockIsNotHeldAfterTheMachineHasSleptForItsTime() {
    HeldLock held = acquired();

    machine.sleep(World.ms(7_000));
    pass(7_000);

    assertFalse(held.isHeld());
    pass(200);
    assertEquals(List.of("lost"), events);
  }

  @Test
  void aClockThatIsSetForwardLosesNoLock() {
    HeldLock held = acquired();

    machine.setWallClock(World.ms(3_600_000));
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
    ScriptedStore.REPLICAS.forEach(replica -> store.silence(replica, World.ms(60_000)));

    machine.setWallClock(World.ms(3_600_000));
    pass(1_200);

    assertFalse(held.isHeld());
    assertEquals(List.of("lost"), events);
  }

  @Test
  void aClockThatIsSetForwardDoesNotPostponeTheReportOfALoss() {
    acquired();
    ScriptedStore.REPLICAS.forEach(replica -> store.silence(replica, World.ms(60_000)));
    pass(5_300);

    machine.setWallClock(World.ms(3_600_000));
    pass(500);

    assertEquals(List.of("lost"), events);
  }

  @Test
  void aClockThatIsSetBackKeepsNoLock() {
    HeldLock held = acquired();
    ScriptedStore.REPLICAS.forEach(replica -> store.silence(replica, World.ms(60_000)));

    machine.setWallClock(World.ms(-3_600_000));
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

    assertEquals(List.of(), store.heldLocks());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLockThatArrivesAtTheMomentOfTheCancellationIsReleased(boolean hasQueues) {
    store.hasQueues = hasQueues;
    CompletableFuture<Optional<HeldLock>> attempt = client.lock("l", TIME_TO_LIVE).tryAcquire();
    CompletableFuture<HeldLock> acquisition = client.lock("m", TIME_TO_LIVE).acquire();
    pass(300);
    assertEquals(List.of("l", "m"), store.heldLocks());

    assertTrue(attempt.cancel(false));
    assertTrue(acquisition.cancel(false));
    pass(300);

    assertEquals(List.of(), store.heldLocks());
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
    assertEquals(List.of("l", "m"), store.heldLocks());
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
  void withoutQueuesAsksForATakenLockOnceInItsTimeHoweverOftenItWasHandedOver() {
    store.hasQueues = false;
    long time = TIME_TO_LIVE.toNanos();
    store.give("l", time);
    CompletableFuture<HeldLock> result = client.lock("l", TIME_TO_LIVE).acquire();
    for (int i = 0; i < 20; i++) {
      pass(100);
      store.handOver("l", time);
    }
    pass(100);
    int before = store.attempts();
    assertTrue(before > 20);

    for (int i = 0; i < 30; i++) {
      store.give("l", time);
      pass(1_000);
    }

    assertFalse(result.isDone());
    // Each ten seconds it also looks for a queue, and then begins with two questions.
    assertTrue(
        store.attempts() - before <= 6 + 3 * 2, () -> store.attempts() - before + " attempts");
  }

  @Test
  void aLockIsReleasedIfNobodyAsksAgainAfterATimeLimit() {
    CompletableFuture<Optional<HeldLock>> attempt = client.lock("l", TIME_TO_LIVE).tryAcquire();
    assertThrows(TimeoutException.class, () -> attempt.get(1, TimeUnit.MILLISECONDS));
    pass(1_000);
    assertEquals(List.of("l"), store.heldLocks());
    pass(6_000);

    assertEquals(List.of(), store.heldLocks());
    assertEquals(Optional.empty(), attempt.join());
  }

  @Test
  void aSilentReplicaCostsAThirdOfTheTimeout() {
    pass(200);
    store.silence(store.connected(), World.ms(60_000));

    CompletableFuture<Optional<Value>> value = client.get("a");
    pass(2_200);

    assertEquals(Optional.empty(), value.join());
  }

  @Test
  void aLockOutlastsASilentReplica() {
    HeldLock held = acquired();
    store.silence(store.connected(), World.ms(60_000));
    pass(30_000);

    assertTrue(held.isHeld());
    assertEquals(List.of(), events);
  }

  // ---------------------------------------------------------------- queues

  /** Waits for a lock that another application has for an hour. */
  private CompletableFuture<HeldLock> waiting() {
    store.give("l", World.ms(3_600_000));
    CompletableFuture<HeldLock> result = client.lock("l", TIME_TO_LIVE).acquire();
    pass(300);
    return result;
  }

  @Test
  void aWaiterKeepsItsPlaceAndNeedsNoRequestForTheHandOver() {
    CompletableFuture<HeldLock> first = waiting();
    CompletableFuture<HeldLock> second = waiting();
    List<String> queue = store.waiters("l");
    pass(60_000);
    assertEquals(queue, store.waiters("l"));
    int attempts = store.attempts();

    store.release("l");
    pass(50);

    assertEquals(store.holder("l").orElseThrow().token(), first.getNow(null).token());
    assertFalse(second.isDone());
    assertEquals(attempts, store.attempts());
  }

  @Test
  void aLockThatIsHandedOverLastsFromTheLastRequestOfItsWaiter() {
    CompletableFuture<HeldLock> result = waiting();
    pass(1_500);
    ScriptedStore.REPLICAS.forEach(replica -> store.silence(replica, World.ms(60_000)));
    store.release("l");
    pass(4_000);
    assertTrue(result.getNow(null).isHeld());

    pass(300);

    assertEquals(List.of(), store.heldLocks());
    assertFalse(result.join().isHeld());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 6, 8, 50})
  void aWaiterThatGivesUpAroundTheHandOverPassesTheLockOn(int msAfterTheRelease) {
    CompletableFuture<HeldLock> first = waiting();
    CompletableFuture<HeldLock> second = waiting();

    store.release("l");
    pass(msAfterTheRelease);
    assertTrue(first.cancel(false));
    pass(100);

    assertTrue(second.getNow(null).isHeld());
  }

  @Test
  void aWaiterThatGivesUpBeforeItsFirstAnswerLeavesTheQueue() {
    waiting();
    client.lock("l", TIME_TO_LIVE).acquire().cancel(false);
    pass(100);

    assertEquals(1, store.waiters("l").size());
  }

  @Test
  void aWaiterThatHasExpiredWithTheLockTakesItWithoutWaitingForItsRenewal() {
    CompletableFuture<HeldLock> result = waiting();

    store.expireAll("l");
    pass(150);

    assertTrue(result.getNow(null).isHeld());
  }

  @Test
  void aWaiterRenewsItsPlaceWhenTimeLeaps() {
    waiting();
    int attempts = store.attempts();

    machine.setWallClock(World.ms(3_000));
    pass(150);

    assertEquals(attempts + 1, store.attempts());
  }

  @Test
  void aSlowStepOfTheApplicationDoesNotKeepItsWaiterInTheQueue() {
    CompletableFuture<HeldLock> first = waiting();
    CompletableFuture<HeldLock> second = waiting();
    first.whenComplete(
        (none, cancelled) -> {
          store.release("l");
          pass(100);
          events.add("the next one has it: " + second.isDone());
        });

    first.cancel(false);

    assertEquals(List.of("the next one has it: true"), events);
  }

  @Test
  void aWaiterJoinsTheQueueWhenTheLevelHasRisen() {
    store.hasQueues = false;
    CompletableFuture<HeldLock> result = client.lock("l", TIME_TO_LIVE).acquire();
    for (int second = 0; second < 40; second++) {
      store.hasQueues = second >= 20;
      store.give("l", TIME_TO_LIVE.toNanos());
      pass(1_000);
    }
    assertEquals(1, store.waiters("l").size());

    store.release("l");
    pass(50);

    assertTrue(result.getNow(null).isHeld());
  }

  @Test
  void findsTheQueuesOfAStoreWhoseLevelHasRisen() {
    store.hasQueues = false;
    acquired().release();
    int attempts = store.attempts();
    acquired().release();
    assertEquals(attempts + 1, store.attempts());

    store.hasQueues = true;
    pass(10_000);
    waiting();

    assertEquals(1, store.waiters("l").size());
  }

  // ---------------------------------------------------------------- leases

  private Lease lease() {
    return Leases.of(
        Leases.settings("l", "node", TIME_TO_LIVE),
        client,
        (delay, task) -> machine.after(delay.toNanos(), task));
  }

  private void note(String name, CompletionStage<Boolean> answer) {
    answer.whenComplete((result, failure) -> events.add(name + " " + result));
  }

  @Test
  void aReleaseGivesUpTheAcquisitionBeforeItAndNotTheNextOne() {
    Lease lease = lease();
    note("first", lease.acquire());
    note("release", lease.release());
    note("second", lease.acquire());
    pass(300);

    assertEquals(List.of("first false", "release true", "second true"), events);
    assertTrue(lease.checkLease());
    pass(60_000);
    assertTrue(lease.checkLease());
  }

  @Test
  void anAnswerThatComesAfterTheEndOfTheLeaseIsNotTrue() {
    pass(200);
    Lease lease = lease();
    note("acquired", lease.acquire(reason -> events.add("lost")));
    machine.sleep(World.ms(7_000));
    pass(7_300);

    assertEquals(List.of("acquired false"), events);
    assertEquals(List.of(), store.heldLocks());
  }

  @Test
  void aLossIsToldUntilTheLeaseIsReleased() {
    Lease lease = lease();
    note("acquired", lease.acquire(reason -> events.add("lost")));
    pass(200);
    ScriptedStore.REPLICAS.forEach(replica -> store.silence(replica, World.ms(60_000)));
    pass(6_000);
    assertEquals(List.of("acquired true", "lost", "lost"), events.subList(0, 3));

    lease.release();
    int told = events.size();
    pass(60_000);
    assertEquals(told, events.size());
  }
}
