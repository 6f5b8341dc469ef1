package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import synod.lease.LockLease;
import synod.lease.Toolkit;

/** The lease of Akka and Pekko, without an actor system. */
@SuppressWarnings("FutureReturnValueIgnored") // a callback handles every outcome
final class LockLeaseTest extends ClientFixture {

  private LockLease lease() {
    return new LockLease(
        new Toolkit("lease", IllegalStateException::new, IllegalStateException::new),
        new LockLease.Terms("l", "node", TIME_TO_LIVE, TIME_TO_LIVE.dividedBy(4)),
        client,
        (delay, task) -> local.after(delay.toNanos(), task));
  }

  private void note(String name, CompletionStage<Boolean> answer) {
    answer.whenComplete((result, failure) -> events.add(name + " " + result));
  }

  @Test
  void aReleaseGivesUpTheAcquisitionBeforeItAndNotTheNextOne() {
    LockLease lease = lease();
    note("first", lease.acquire(reason -> {}));
    note("release", lease.release());
    note("second", lease.acquire(reason -> {}));
    pass(300);

    assertEquals(List.of("first false", "release true", "second true"), events);
    assertTrue(lease.isHeld());
    pass(60_000);
    assertTrue(lease.isHeld());
  }

  @Test
  void anAnswerThatComesAfterTheEndOfTheLeaseIsNotTrue() {
    client.delete("l").join(); // opens the session, so the next request leaves at once
    LockLease lease = lease();
    note("acquired", lease.acquire(reason -> events.add("lost")));
    pass(0);
    local.sleep(7_000);
    pass(7_300);

    assertEquals(List.of("acquired false"), events);
    assertEquals(List.of(), keys());
  }

  @Test
  void aLossIsToldUntilTheLeaseIsReleased() {
    LockLease lease = lease();
    note("acquired", lease.acquire(reason -> events.add("lost")));
    pass(200);
    local.cutOff(world.replicas());
    pass(6_000);
    assertEquals(List.of("acquired true", "lost", "lost"), events.subList(0, 3));

    lease.release();
    int told = events.size();
    pass(60_000);
    assertEquals(told, events.size());
  }
}
