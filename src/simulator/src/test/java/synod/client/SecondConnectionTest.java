package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Renewals and hand-overs prefer a second connection, and work on the first one too. */
final class SecondConnectionTest extends ClientFixture {
  private static final String FULL = "ERR max number of clients reached";

  private enum Obstacle {
    REFUSAL,
    SILENCE
  }

  @BeforeEach
  void openTheFirstConnection() {
    client.put("k", "v").join();
  }

  private void blockNewConnections(Obstacle obstacle) {
    switch (obstacle) {
      case REFUSAL -> refuse(request -> request.startsWith("HELLO"), FULL);
      case SILENCE -> local.ignoreNewConnections();
    }
  }

  private CompletableFuture<HeldLock> waiting(Duration timeToLive) {
    write("set", "l", "other", "px", "3600000");
    CompletableFuture<HeldLock> result = client.lock("l", timeToLive).acquire();
    pass(300);
    return result;
  }

  private void assertHandedOverAtOnce(CompletableFuture<HeldLock> result) {
    write("del", "l");
    pass(50);
    assertTrue(result.isDone());
    assertTrue(result.join().isHeld());
  }

  /** Counts the attempts that are refused in this time. */
  private int dialsWithin(long ms) {
    int before = sent("HELLO").size();
    pass(ms);
    return sent("HELLO").size() - before;
  }

  @ParameterizedTest
  @EnumSource
  void aLockStaysWithoutASecondConnection(Obstacle obstacle) {
    blockNewConnections(obstacle);

    HeldLock held = acquired();
    pass(60_000);

    assertTrue(held.isHeld());
    assertEquals(1, local.warnings().size());
    assertTrue(local.warnings().get(0).startsWith("Renewals have no connection of their own"));
  }

  @ParameterizedTest
  @EnumSource
  void aLockStaysIfTheSecondConnectionFallsSilentForGood(Obstacle obstacle) {
    HeldLock held = acquired();

    blockNewConnections(obstacle);
    local.cutNewestConnection();
    pass(60_000);

    assertTrue(held.isHeld());
  }

  @ParameterizedTest
  @EnumSource
  void aWaiterGetsItsLockAtOnceWithoutASecondConnection(Obstacle obstacle) {
    blockNewConnections(obstacle);

    assertHandedOverAtOnce(waiting(Duration.ofSeconds(30)));
  }

  @ParameterizedTest
  @EnumSource
  void aWaiterKeepsItsPlaceIfTheSecondConnectionFallsSilentForGood(Obstacle obstacle) {
    CompletableFuture<HeldLock> result = waiting(TIME_TO_LIVE);
    pass(3_000);

    blockNewConnections(obstacle);
    local.cutNewestConnection();
    for (int i = 0; i < 100; i++) {
      pass(200);
      assertEquals(1, store().lockWaiters());
      assertEquals(i + 1, client.increment("n", 1).join());
    }

    assertHandedOverAtOnce(result);
  }

  @Test
  void aWaiterMovesToTheSecondConnectionWhenThatOpens() {
    blockNewConnections(Obstacle.REFUSAL);
    CompletableFuture<HeldLock> result = waiting(Duration.ofHours(1));
    local.holdReplies();

    refuse(request -> false, "");
    pass(1_500);

    assertEquals(1, sent("UNWATCH").size());
    assertHandedOverAtOnce(result);
  }

  @Test
  void aWaiterLeavesTheApplicationsWatchOfItsKeyIntact() {
    blockNewConnections(Obstacle.REFUSAL);
    client.election("l", TIME_TO_LIVE).observe(leader -> events.add(leader.orElse("nobody")));
    CompletableFuture<HeldLock> result = waiting(TIME_TO_LIVE);
    assertHandedOverAtOnce(result);
    pass(200);
    events.clear();

    result.join().close();
    pass(200);

    assertEquals(List.of("nobody"), events);
  }

  @Test
  void aRefusedClientDialsRarelyAndOnlyWhileItHasALock() {
    blockNewConnections(Obstacle.REFUSAL);
    HeldLock held = acquired();
    assertTrue(dialsWithin(60_000) <= 10);

    held.close();

    assertEquals(0, dialsWithin(60_000));
    acquired();
    assertTrue(dialsWithin(60_000) > 0);
  }

  @Test
  void manyShortLocksCauseNoFurtherAttempts() {
    blockNewConnections(Obstacle.REFUSAL);

    for (int i = 0; i < 100; i++) {
      acquired().release().join();
    }

    assertTrue(sent("HELLO").size() <= 10, () -> sent("HELLO").size() + " attempts");
  }
}
