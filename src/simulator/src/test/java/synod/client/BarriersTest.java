package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future.State;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.sim.machine.ClientMachine;

/** Nobody passes a barrier early, and nobody misses its opening. */
final class BarriersTest extends ClientFixture {
  private static final long TTL_MS = TIME_TO_LIVE.toMillis();

  private SynodClient otherClient() {
    return newMachine().newClient(clientSettings());
  }

  private static DoubleBarrier member(SynodClient of) {
    return of.doubleBarrier("d", 2, TIME_TO_LIVE);
  }

  private void assertWaits(CompletableFuture<?> wait) {
    pass(200);
    assertEquals(State.RUNNING, wait.state());
  }

  private void assertPasses(CompletableFuture<?> wait) {
    pass(200);
    assertEquals(State.SUCCESS, wait.state());
  }

  private static void enterBoth(DoubleBarrier one, DoubleBarrier other) {
    List.of(one.enter(), other.enter()).forEach(CompletableFuture::join);
  }

  private void healAfterTheReplicasForget() {
    world.replicas().forEach(one -> one.state().forgetChanges());
    local.resetConnections();
    local.heal();
    pass(TIMEOUT.toMillis());
  }

  // ---------------------------------------------------------------- the barrier

  @Test
  void holdsBackUntilItIsRemovedWithoutPollingAlsoIfItIsSetTwice() {
    Barrier other = otherClient().barrier("b");
    other.set().join();
    CompletableFuture<Void> wait = client.barrier("b").await();
    pass(70_000);
    assertEquals(1, sent("TOKEN").size());

    other.set().join();
    assertWaits(wait);

    assertTrue(other.remove().join());
    assertPasses(wait);
    assertFalse(other.remove().join());
    assertEquals(1, sent("UNWATCH").size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWaiterThatIsCutOffPassesOnlyIfTheBarrierWasRemovedMeanwhile(boolean isRemoved) {
    Barrier other = otherClient().barrier("b");
    other.set().join();
    CompletableFuture<Void> wait = client.barrier("b").await();
    assertWaits(wait);
    local.cutOff(world.replicas());
    pass(2 * TIMEOUT.toMillis());

    if (isRemoved) {
      other.remove().join();
    }
    other.set().join();
    healAfterTheReplicasForget();

    assertEquals(isRemoved ? State.SUCCESS : State.RUNNING, wait.state());
  }

  @Test
  void aTimeoutOfZeroTellsWhetherTheBarrierIsSet() {
    Barrier barrier = client.barrier("b");
    assertTrue(barrier.await(Duration.ZERO).join());
    barrier.set().join();

    long begin = local.monotonicTime();
    assertFalse(barrier.await(Duration.ZERO).join());
    assertFalse(barrier.await(Duration.ofMillis(300)).join());
    assertEquals(300, (local.monotonicTime() - begin) / 1e6, 50);
  }

  @Test
  void waitsThatBeginInAnOutageOutlastIt() {
    local.cutOff(world.replicas());
    var waits =
        List.of(client.barrier("b").await(), member(client).enter(), member(client).enter());
    pass(3 * TIMEOUT.toMillis());

    healAfterTheReplicasForget();

    waits.forEach(this::assertPasses);
  }

  @Test
  void waitsFailWhenTheClientCloses() {
    client.barrier("b").set().join();
    var waits = List.of(client.barrier("b").await(), member(client).enter());
    pass(200);

    client.close();

    waits.forEach(wait -> assertInstanceOf(NotDoneException.class, wait.exceptionNow()));
    assertEquals(List.of("b"), keys());
  }

  @Test
  void waitsFailWhenTheUserLosesTheRightToTheirKeys() {
    client.barrier("b").set().join();
    var waits = List.of(client.barrier("b").await(), member(client).enter());
    pass(200);

    ask("ACL", "SETUSER", "default", "resetkeys", "~other");
    pass(TTL_MS);

    waits.forEach(
        wait -> assertEquals(ErrorCode.NOPERM, ((NotDoneException) wait.exceptionNow()).code()));
  }

  // ---------------------------------------------------------------- the double barrier

  @Test
  void membersEnterAndLeaveTogetherInEachRound() {
    DoubleBarrier one = member(client);
    DoubleBarrier other = member(otherClient());

    for (int round = 0; round < 3; round++) {
      CompletableFuture<Void> entered = one.enter();
      assertWaits(entered);
      assertTrue(other.enter(Duration.ZERO).join());
      assertPasses(entered);

      CompletableFuture<Void> left = one.leave();
      assertWaits(left);
      assertTrue(other.leave(Duration.ZERO).join());
      assertPasses(left);
    }

    assertEquals(List.of("d/round"), keys());
  }

  @Test
  void aSurplusMemberWaitsForTheNextRoundWhichDelaysNoLeaving() {
    List<DoubleBarrier> all = Stream.generate(() -> member(client)).limit(4).toList();
    var entries = all.stream().limit(3).map(DoubleBarrier::enter).toList();
    assertPasses(entries.get(0));
    assertPasses(entries.get(1));
    assertWaits(entries.get(2));

    assertPasses(all.get(3).enter());
    assertPasses(entries.get(2));
    assertPasses(CompletableFuture.allOf(all.get(0).leave(), all.get(1).leave()));
    assertWaits(all.get(2).leave());
  }

  @Test
  void oneMemberOpensARoundForAll() {
    var entries =
        Stream.generate(() -> client.doubleBarrier("d", 20, TIME_TO_LIVE).enter())
            .limit(20)
            .toList();

    entries.forEach(this::assertPasses);

    assertEquals(1, sent("SET d/round").size());
  }

  @Test
  void aRoundOpensAfterTheLastOneWasRenewedUnseen() {
    ask("SYNOD", "LOCK", "d/round", "opener gone left", "PX", "600000");
    CompletableFuture<Void> entered = member(client).enter();
    assertWaits(entered);

    ask("SYNOD", "RENEW", "d/round", "opener gone left", "PX", "600000");
    write("set", "d/passive", "waiting");

    assertPasses(entered);
  }

  @Test
  void aDeadMemberDoesNotDelayTheOpeningByItsTimeToLive() {
    write("set", "d/!first-in-turn", "waiting");

    assertPasses(member(client).enter());
  }

  @Test
  void aDeadMemberDelaysTheLeavingByItsTimeToLive() {
    ClientMachine dying = newMachine();
    DoubleBarrier one = member(client);
    enterBoth(one, member(dying.newClient(clientSettings())));
    pass(100);

    dying.kill();
    CompletableFuture<Void> left = one.leave();

    pass(TTL_MS - 500);
    assertWaits(left);
    pass(300);
    assertPasses(left);
  }

  @Test
  void aMemberThatIsCutOffPassesAfterTheOthersHaveLeft() {
    CompletableFuture<Void> entered = member(client).enter();
    assertWaits(entered);
    local.cutOff(world.replicas());
    DoubleBarrier other = member(otherClient());
    other.enter().join();
    other.leave().join();

    healAfterTheReplicasForget();

    assertPasses(entered);
  }

  @Test
  void theNextRoundWaitsUntilEachMemberHasSeenItsOpening() {
    CompletableFuture<Void> entered = member(client).enter();
    assertWaits(entered);
    local.cutOff(world.replicas());
    SynodClient other = otherClient();
    member(other).enter().join();
    var next = CompletableFuture.allOf(member(other).enter(), member(other).enter());
    assertWaits(next);

    healAfterTheReplicasForget();

    assertPasses(entered);
    assertPasses(next);
  }

  @Test
  void aMemberThatHasGivenUpDoesNotCount() {
    DoubleBarrier one = member(client);
    assertFalse(one.enter(Duration.ofMillis(100)).join());
    CompletableFuture<Void> cancelled = one.enter();
    assertWaits(cancelled);
    cancelled.cancel(false);
    CompletableFuture<Void> timedOut = one.enter();
    assertWaits(timedOut);
    timedOut.completeExceptionally(new TimeoutException());
    CompletableFuture<Void> abandoned = one.enter();
    assertWaits(abandoned);
    assertPasses(one.leave());

    assertInstanceOf(NotDoneException.class, abandoned.exceptionNow());
    assertEquals(List.of(), keys());
    assertWaits(member(otherClient()).enter());
  }

  @Test
  void aMemberLeavesThoughTheWriteOfItsEntryIsNotConfirmedYet() {
    refuse(request -> request.contains(" SET d/"), "MISCONF try later");
    DoubleBarrier one = member(client);
    CompletableFuture<Void> entered = one.enter();
    assertWaits(entered);
    String key = sent(" waiting ").getFirst().replaceAll(".* SET (\\S+) .*", "$1");
    write("SET", key, "waiting", "PX", "1000"); // as by a request whose reply is lost
    DoubleBarrier other = member(otherClient());
    other.enter().join();
    assertPasses(entered);

    CompletableFuture<Void> left = one.leave();
    assertWaits(left);
    other.leave().join();

    assertPasses(left);
  }

  @Test
  void aMemberCannotEnterTwice() {
    DoubleBarrier one = member(client);
    CompletableFuture<Void> first = one.enter();
    CompletableFuture<Void> second = one.enter();

    assertWaits(first);
    assertInstanceOf(NotDoneException.class, second.exceptionNow());
  }

  @Test
  void theMembersOfABarrierWithALongerNameDoNotCount() {
    assertWaits(client.doubleBarrier("d/inner", 2, TIME_TO_LIVE).enter());
    assertWaits(member(client).enter());
  }
}
