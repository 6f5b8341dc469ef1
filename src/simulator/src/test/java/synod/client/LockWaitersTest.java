package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;

/** The client waits for a lock, in its queue and at level 9, which has no queues. */
@SuppressWarnings("FutureReturnValueIgnored") // a callback handles every outcome
final class LockWaitersTest extends ClientFixture {
  private int attempts() {
    return sent("SYNOD LOCK").size();
  }

  private long token() {
    return store().inspect(0, keys -> keys.key(Bytes.utf8("l")).token());
  }

  /** Another application has the lock for this time. */
  private void give(long ms) {
    write("set", "l", "other", "px", String.valueOf(ms));
  }

  /** Waits for a lock that another application has for an hour. */
  private CompletableFuture<HeldLock> waiting() {
    give(3_600_000);
    CompletableFuture<HeldLock> result = client.lock("l", TIME_TO_LIVE).acquire();
    pass(300);
    return result;
  }

  @Test
  void aWaiterKeepsItsPlaceAndNeedsNoRequestForTheHandOver() {
    CompletableFuture<HeldLock> first = waiting();
    CompletableFuture<HeldLock> second = waiting();
    for (int i = 0; i < 600; i++) {
      pass(100);
      assertEquals(2, store().lockWaiters());
    }
    int attempts = attempts();

    write("del", "l");
    pass(50);

    assertEquals(token(), first.getNow(null).token());
    assertFalse(second.isDone());
    assertEquals(attempts, attempts());
  }

  @Test
  void aLockThatIsHandedOverLastsFromTheLastRequestOfItsWaiter() {
    CompletableFuture<HeldLock> result = waiting();
    pass(1_500);
    write("del", "l");
    pass(20);
    local.cutOff(world.replicas());
    pass(3_500);
    assertTrue(result.getNow(null).isHeld());

    pass(800);

    assertEquals(List.of(), keys());
    assertFalse(result.join().isHeld());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 6, 8, 50})
  void aWaiterThatGivesUpAroundTheHandOverPassesTheLockOn(int msAfterTheRelease) {
    CompletableFuture<HeldLock> first = waiting();
    CompletableFuture<HeldLock> second = waiting();

    write("del", "l");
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

    assertEquals(1, store().lockWaiters());
  }

  @Test
  void aWaiterThatHasExpiredWithTheLockTakesItWithoutWaitingForItsRenewal() {
    CompletableFuture<HeldLock> result = waiting();

    List<String> request = List.of(sent("SYNOD LOCK").get(0).split(" "));
    ask("SYNOD", "UNLOCK", "l", request.get(request.indexOf("l") + 1));
    write("del", "l");
    pass(150);

    assertTrue(result.getNow(null).isHeld());
  }

  @Test
  void aWaiterRenewsItsPlaceWhenTimeLeaps() {
    waiting();
    int attempts = attempts();

    local.moveWallClock(3_000);
    pass(150);

    assertEquals(attempts + 1, attempts());
  }

  @Test
  void aSlowStepOfTheApplicationDoesNotKeepItsWaiterInTheQueue() {
    CompletableFuture<HeldLock> first = waiting();
    CompletableFuture<HeldLock> second = waiting();
    first.whenComplete((none, cancelled) -> {
      write("del", "l");
      pass(100);
      events.add("the next one has it: " + second.isDone());
    });

    first.cancel(false);

    assertEquals(List.of("the next one has it: true"), events);
  }

  @Test
  void ownersWaitersAndConnectionsNameTheirProcess() {
    acquired();
    var waiting = newMachine().newClient(clientSettings()).lock("l", TIME_TO_LIVE).acquire();
    pass(200);

    String locks = ask("SYNOD", "LOCKS", "0");
    String clients =
        connect(local.connected().orElseThrow(), network().drawLine()).ask("CLIENT LIST");

    assertFalse(waiting.isDone());
    assertTrue(locks.matches(".*l, #1@app0/.*#1@app1/.*"), locks);
    assertTrue(
        clients.matches("(?s).* name=1@app0 [^\\n]* lib-name=synod-java lib-ver=0.*"), clients);
  }
}
