package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.KvStateMachine;
import synod.store.events.SlotEvents;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** Clients that wait until a key has something. SameAsRedisTest compares answers without a wait. */
final class WaitingTest extends SimulatedFixture {

  @Test
  void whoWaitsLongestIsServedFirst() {
    List<TestClient> clients = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      clients.add(waiting("BLPOP", "other", "jobs", "0"));
    }
    assertTrue(ask("INFO", "clients").contains("blocked_clients:5"));

    assertEquals(":3", ask("RPUSH", "jobs", "a", "b", "c"));
    assertEquals("[jobs, a]", clients.get(0).reply());
    assertEquals("[jobs, b]", clients.get(1).reply());
    assertEquals("[jobs, c]", clients.get(2).reply());
    assertEquals(":1", ask("RPUSH", "other", "d"));
    assertEquals("[other, d]", clients.get(3).reply());
    ask("EVAL", "redis.call('rpush', KEYS[1], 'e')", "1", "jobs");
    assertEquals("[jobs, e]", clients.get(4).reply());

    assertEquals(":0", ask("LLEN", "jobs"));
    for (TestClient client : clients) {
      client.close();
    }
  }

  @Test
  void aWaitCostsNoSlot() {
    long before = loggedCommands();

    try (TestClient client = waiting("BLPOP", "jobs", "0.05")) {
      assertEquals("nil array", client.reply());
    }

    assertEquals(before, loggedCommands());
  }

  @Test
  void seesATransactionOnlyAsAWhole() {
    TestClient client = waiting("BLPOP", "jobs", "0");
    TestClient other = connect();
    other.call("MULTI").call("RPUSH", "jobs", "a").call("LPOP", "jobs").call("EXEC");
    for (int i = 0; i < 3; i++) {
      other.reply();
    }
    assertEquals("[:1, a]", other.reply());

    other.call("RPUSH", "jobs", "b").reply();
    assertEquals("[jobs, b]", client.reply());
  }

  @Test
  void servesAllKindsOfWaits() {
    TestClient mover = waiting("BLMOVE", "from", "to", "LEFT", "RIGHT", "0");
    TestClient member = waiting("BZPOPMIN", "scores", "0");
    TestClient members = waiting("BZMPOP", "0", "1", "more", "MAX", "COUNT", "2");
    TestClient items = waiting("BLMPOP", "0", "2", "x", "y", "RIGHT", "COUNT", "2");
    ask("RPUSH", "from", "a");
    ask("ZADD", "scores", "2", "b", "1", "c");
    ask("ZADD", "more", "2", "d", "1", "e", "3", "f");
    ask("RPUSH", "y", "1", "2", "3");

    assertEquals("a", mover.reply());
    assertEquals("[a]", ask("LRANGE", "to", "0", "-1"));
    assertEquals("[scores, c, 1]", member.reply());
    assertEquals("[more, [[f, 3], [d, 2]]]", members.reply());
    assertEquals("[y, [3, 2]]", items.reply());
  }

  /** Both items were meant for the first client, which takes one. */
  @Test
  void whatAClientLeavesGoesToTheNext() {
    TestClient first = waiting("BLPOP", "a", "b", "0");
    TestClient second = waiting("BLPOP", "b", "0");
    TestClient other = connect();
    other.call("MULTI").call("RPUSH", "a", "1").call("RPUSH", "b", "2").call("EXEC");

    assertEquals("[a, 1]", first.reply());
    assertEquals("[b, 2]", second.reply());
  }

  @Test
  void aMoveToAValueOfAnotherTypeFailsAndHoldsUpNobody() {
    ask("SET", "text", "x");
    TestClient first = waiting("BLMOVE", "jobs", "text", "LEFT", "LEFT", "0");
    TestClient second = waiting("BLPOP", "jobs", "0");
    ask("RPUSH", "jobs", "a");

    assertTrue(first.reply().startsWith("-WRONGTYPE"));
    assertEquals("[jobs, a]", second.reply());
  }

  @Test
  void aWaitIsNoSlowCommand() {
    try (TestClient client = waiting("BLPOP", "jobs", "0.3")) {
      assertEquals("nil array", client.reply());
    }

    assertEquals("[]", ask("SLOWLOG", "GET"));
  }

  /** A value of another type does not end the wait, as in Redis. */
  @Test
  void waitsForItsType() {
    TestClient client = waiting("BLPOP", "jobs", "0");
    ask("SET", "jobs", "text");
    ask("DEL", "jobs");
    ask("ZADD", "jobs", "1", "a");
    ask("DEL", "jobs");
    ask("RPUSH", "jobs", "a");

    assertEquals("[jobs, a]", client.reply());
  }

  @Test
  void nothingIsRemovedForAClientThatIsGone() {
    waiting("BLPOP", "jobs", "0").close();
    TestClient half = waiting("BRPOP", "jobs", "0");
    half.closeItsSide();
    await("nobody waits", () -> ask("INFO", "clients").contains("blocked_clients:0"));
    ask("RPUSH", "jobs", "a", "b");

    assertEquals("[a, b]", ask("LRANGE", "jobs", "0", "-1"));
  }

  @Test
  void aWaitEndsAsSoonAsItsClientCloses() {
    TestClient half = waiting("BLPOP", "jobs", "0");
    half.closeItsSide();
    waiting("BLPOP", "jobs", "0").reset();
    pass(1);

    assertTrue(half.hasReply());
    assertEquals("nil array", half.reply());
    assertTrue(ask("INFO", "clients").contains("total_blocking_keys:0"));
  }

  @Test
  void aClientThatHasClosedItsSideGetsNilAsSoonAsItsKeysAreKnownToBeEmpty() {
    TestClient half = connect();
    tap.hold();
    half.call("BLPOP", "jobs", "0").closeItsSide();
    tap.releaseAll();
    pass(1);

    assertTrue(half.hasReply());
    assertEquals("nil array", half.reply());
  }

  /** The client leaves while its command is on its way through the log. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatWasRemovedForAClientThatIsGoneComesBack(boolean isKilled) {
    TestClient client = connect();
    String id = beginWait(client, "BLPOP", "jobs", "0");
    tap.hold();
    try (TestClient pusher = connect()) {
      pusher.call("RPUSH", "jobs", "a", "b");
      assertHeld(1);
      tap.releaseNewest();
      assertEquals(":2", pusher.reply());
      assertHeld(1);
      if (isKilled) {
        pusher.call("CLIENT", "KILL", "ID", id);
        tap.releaseNewest();
        assertEquals(":1", pusher.reply());
      } else {
        client.reset();
      }
      tap.releaseAll();
      await("the client is gone", () -> !ask("CLIENT", "LIST").contains(" flags=b "));
    }
    await("the item is back", () -> ask("LRANGE", "jobs", "0", "-1").equals("[a, b]"));
  }

  /** The second answer that is lost is the one to the report that puts the items back. */
  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, false"})
  void anAttemptWithoutAnAnswerNeitherLosesNorDoublesItems(boolean isTaken, boolean isPutBack) {
    ask("RPUSH", "jobs", "a", "b", "c");
    tap.loseNextAnswer(isTaken);
    tap.loseNextAnswer(isPutBack);

    try (TestClient client = connect()) {
      assertTrue(client.call("BLMPOP", "0", "1", "jobs", "RIGHT", "COUNT", "2").isClosedByServer());
    }

    await("the items are back", () -> ask("LRANGE", "jobs", "0", "-1").equals("[a, b, c]"));
  }

  @Test
  void anItemThatIsThereComesHoweverLongItsPopTakes() {
    ask("RPUSH", "jobs", "a");
    tap.hold();
    TestClient client = connect().call("BLPOP", "jobs", "0.001");
    assertHeld(1);
    leap(60_000);
    tap.releaseAll();

    assertEquals("[jobs, a]", client.reply());
  }

  @Test
  void nothingIsRemovedAfterTheTimeoutOfAClientThatHasWaited() {
    TestClient client = waiting("BLPOP", "jobs", "60");
    onLoop(() -> {
      leap(60_001);
      replica.write(Command.Call.of("rpush", "jobs", "a"), outcome -> {});
    });

    assertEquals("nil array", client.reply());
    assertEquals(":1", ask("LLEN", "jobs"));
  }

  @Test
  void aClientThatHasClosedItsSideGetsTheItemThatIsThere() {
    try (TestClient client = poppingFrom("a", "b")) {
      client.closeItsSide();
      tap.releaseAll();

      assertEquals("[jobs, a]", client.reply());
    }
    await("nothing is held", () -> ask("INFO", "clients").contains("held_pops:0"));
    assertEquals("[b]", ask("LRANGE", "jobs", "0", "-1"));
  }

  /** Until the server writes, this client looks like one that has only closed its side. */
  @Test
  void aClientThatClosesDuringItsPopLeavesTheItemWithItsTimeToLive() {
    poppingFrom("a").close();
    tap.releaseAll();

    await("the item is back", () -> ask("LRANGE", "jobs", "0", "-1").equals("[a]"));
    assertEquals(":100", ask("TTL", "jobs"));
  }

  /** The pop is on its way to the log. */
  private TestClient poppingFrom(String... items) {
    for (String item : items) {
      ask("RPUSH", "jobs", item);
    }
    ask("EXPIRE", "jobs", "100");
    tap.hold();
    TestClient client = connect().call("BLPOP", "jobs", "0");
    assertHeld(1);
    return client;
  }

  @Test
  void aReplyThatTheSocketHasTakenOnlyInPartLeavesItsItems() {
    for (int i = 0; i < 4; i++) {
      ask("RPUSH", "jobs", "j".repeat(1 << 20));
    }
    try (TestClient client = connect().call("BLMPOP", "0", "1", "jobs", "LEFT", "COUNT", "4")) {
      assertEquals("*", client.read(1));
      assertTrue(ask("INFO", "clients").contains("held_pops:1"));
      assertTrue(
          ask("SYNOD", "EXPLAIN", "KEY", "jobs").contains("held.elements, 4, held.replicas, 1"));
    }

    await("the items are back", () -> ask("LLEN", "jobs").equals(":4"));
  }

  @Test
  void aServerThatStopsFirstReportsWhatItHasDelivered() {
    try (TestClient client = poppingFrom("a")) {
      tap.releaseOldest();
      assertEquals("[jobs, a]", client.reply());
      CompletableFuture<Void> stop = stopServer();
      assertTrue(client.isClosedByServer());
      await("the report has left", () -> tap.held() == 1);
      assertFalse(stop.isDone());

      tap.releaseAll();
      await("the server has stopped", stop::isDone);
    }
    assertEquals(0, replica.state().heldPops());
  }

  @Test
  void aKeyOfAnotherTypeBeforeAFilledOneEndsTheWait() {
    TestClient client = waiting("BLPOP", "text", "jobs", "0");
    ask("SET", "text", "x");
    ask("RPUSH", "jobs", "a");

    assertTrue(client.reply().startsWith("-WRONGTYPE"));
  }

  @Test
  void aReplicaWithoutAQuorumEndsItsWaits() {
    TestClient client = waiting("BLPOP", "jobs", "0");
    tap.endWith(Outcome.NotDone.of(Outcome.Cause.NO_QUORUM));

    assertTrue(client.isClosedByServer());
  }

  /** As another replica does it for a client. */
  private void takeForAnother(List<Outcome> outcomes) {
    String until = String.valueOf(Long.MAX_VALUE);
    replica.write(
        Command.Call.of("synod", "take", until, "3", "blpop", "jobs", "0"), outcomes::add);
  }

  @Test
  void leavesTheNextItemToAReplicaThatMissedTheLast() {
    try (TestClient first = waiting("BLPOP", "jobs", "0")) {
      ask("RPUSH", "jobs", "a");
      assertEquals("[jobs, a]", first.reply());
    }
    List<Outcome> others = new ArrayList<>();
    takeForAnother(others);
    TestClient second = waiting("BLPOP", "jobs", "0");
    replica.followStore(
        new KvStateMachine.ApplyListener() {
          @Override
          public void applied(SlotEvents events) {
            if (others.size() == 1 && !events.changes().isEmpty()) {
              takeForAnother(others);
            }
          }

          @Override
          public void skipped() {}
        });
    ask("RPUSH", "jobs", "b");
    assertTrue(others.get(1).toString().contains("Bulk[bytes=b]"), others.toString());
    ask("RPUSH", "jobs", "c");
    assertEquals("[jobs, c]", second.reply());
  }

  /** A replica that was cut off applies both slots in one turn. */
  @Test
  void aDeletedUserLeavesTheQueueWorking() {
    TestClient old = waitingAs("old", "BLPOP", "jobs", "0");
    Bytes name = Bytes.utf8("old");
    Optional<Bytes> rules = Optional.ofNullable(replica.state().users().get("old"));
    onLoop(() -> {
      replica.write(new Command.ChangeUser(name, rules, Optional.empty()), outcome -> {});
      replica.write(Command.Call.of("lpush", "jobs", "job"), outcome -> {});
    });

    assertTrue(old.reply().startsWith("-NOPERM"));
    assertEquals("[jobs, job]", ask("BLPOP", "jobs", "3"));
  }

  @ParameterizedTest
  @CsvSource({"resetkeys, NOPERM No permissions", "-blpop, NOPERM User", "off, NOPERM the user"})
  void aWaitEndsWhenItsUserLosesTheRight(String rule, String error) {
    TestClient client = waitingAs("shop", "BLPOP", "jobs", "0");
    ask("ACL", "SETUSER", "shop", rule);

    String reply = client.reply();
    assertTrue(reply.startsWith("-" + error), reply);
  }

  @Test
  void aWaitOutlastsOtherChangesOfItsUser() {
    TestClient client = waitingAs("shop", "BLPOP", "jobs", "0");
    ask("ACL", "SETUSER", "shop", "~more", "-flushall");
    ask("RPUSH", "jobs", "a");

    assertEquals("[jobs, a]", client.reply());
  }

  private TestClient waitingAs(String user, String... arguments) {
    ask("ACL", "SETUSER", user, "on", "nopass", "~jobs", "+@all");
    TestClient client = connect();
    assertEquals("+OK", client.call("AUTH", user, "any").reply());
    beginWait(client, arguments);
    return client;
  }

  @Test
  void anotherClientEndsAWait() {
    TestClient client = connect();
    String id = beginWait(client, "BLPOP", "jobs", "0");
    assertEquals(":1", ask("CLIENT", "UNBLOCK", id, "ERROR"));
    assertEquals("-UNBLOCKED client unblocked via CLIENT UNBLOCK", client.reply());

    beginWait(client, "BLPOP", "jobs", "0");
    assertEquals(":1", ask("CLIENT", "UNBLOCK", id));
    assertEquals("nil array", client.reply());
  }

  @Test
  void aServerThatStopsClosesTheConnectionsOfWaitsWithoutAnyReply() {
    TestClient client = waiting("BLPOP", "jobs", "0");
    client.call("PING");

    stopServer();

    assertTrue(client.isClosedByServer());
  }
}
