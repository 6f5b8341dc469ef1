package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.client.ErrorCode;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.store.log.Outcome;

final class PipeliningTest extends ServerFixture {

  @Test
  void answersInTheOrderOfRequestsWhateverTheOrderOfCallbacks() throws Exception {
    try (RawClient client = new RawClient(server)) {
      client.call("MSET", "a", "1", "b", "2", "c", "3").reply();
      replica.hold();
      client.call("GET", "a").call("GET", "b").call("PING").call("GET", "c");
      replica.awaitHeld(3);
      for (int i = 0; i < 3; i++) {
        replica.releaseNewest();
      }

      assertEquals("1", client.reply());
      assertEquals("2", client.reply());
      assertEquals("+PONG", client.reply());
      assertEquals("3", client.reply());
    }
  }

  @Test
  void aReadSeesTheWritesBeforeItEvenIfItIsConfirmedFirst() throws Exception {
    replica.hold();
    try (RawClient client = new RawClient(server);
        RawClient other = new RawClient(server)) {
      client.send(
          RawClient.frame("SET", "a", "1")
              + RawClient.frame("SET", "b", "1")
              + RawClient.frame("GET", "a"));
      replica.awaitHeld(3);
      replica.releaseNewest();
      other.call("PING").reply();

      client.call("SET", "a", "2");
      replica.awaitHeld(3);
      replica.releaseAll();
      assertEquals("+OK", client.reply());
      assertEquals("+OK", client.reply());
      assertEquals("1", client.reply());
      assertEquals("+OK", client.reply());
    }
  }

  private static String script(int rounds) {
    return RawClient.frame("EVAL", "for i = 1, " + rounds + " do end return 'done'", "0");
  }

  /** All that are in progress can be in one slot, for which the others wait. */
  @Test
  void otherClientsHaveTheirTurnBetweenLongScripts() throws Exception {
    replica.hold();
    try (RawClient client = new RawClient(server);
        RawClient other = new RawClient(server)) {
      client.send(script(1_000_000).repeat(16));
      for (int i = 0; i < 4; i++) {
        replica.awaitHeld(1);
        other.call("SET", "a", "" + i);
        replica.awaitHeld(2);
        assertEquals(2, replica.held());
        replica.releaseNewest();
        assertEquals("+OK", other.reply());
        replica.releaseNewest();
        assertEquals("done", client.reply());
      }
    }
  }

  @Test
  void afterOneShortScriptAllOthersAreInProgressAtOnce() throws Exception {
    try (RawClient client = new RawClient(server);
        RawClient later = new RawClient(server)) {
      client.call("SET", "a", "1").reply();
      replica.hold();
      client.send(script(1).repeat(1 + 200));
      assertInProgress(1);
      replica.releaseNewest();
      assertInProgress(200);

      later.send(script(1).repeat(64));
      assertInProgress(200 + 64);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "for i = 1; 25000 do end, 10, 150",
    "return ('x'):rep(500000), 10, 60",
    "for i = 1; 1000000 do end, 1, 1"
  })
  void fewerScriptsAreInProgressTheMoreTheyCost(String text, int least, int most) throws Exception {
    String script = RawClient.frame("EVAL", text.replace(';', ','), "0");
    try (RawClient first = new RawClient(server);
        RawClient client = new RawClient(server)) {
      first.send(script);
      first.reply();
      replica.hold();
      client.send(script.repeat(200));
      replica.awaitHeld(least);
      first.call("PING").reply();

      assertTrue(replica.held() <= most, replica.held() + " are in progress");
    }
  }

  @Test
  void shortScriptsDoNotVouchForAnotherOne() throws Exception {
    try (RawClient client = new RawClient(server)) {
      client.send(script(1));
      client.reply();
      replica.hold();
      client.send(script(1_000_000).repeat(64));
      assertInProgress(16);
    }
  }

  @Test
  void anOlderLevelHasFewScriptsInProgressSinceNothingBoundsItsSlots() throws Exception {
    replica.stayAt(7);
    try (RawClient client = new RawClient(server)) {
      client.send(script(1));
      client.reply();
      replica.hold();
      client.send(script(1).repeat(64));
      assertInProgress(16);
    }
  }

  private void assertInProgress(int requests) throws Exception {
    replica.awaitHeld(requests);
    try (RawClient other = new RawClient(server)) {
      other.call("PING").reply();
    }
    assertEquals(requests, replica.held());
  }

  /** On a busy machine the other client may itself be late, so there are several rounds. */
  @Test
  void otherClientsHaveTheirTurnBetweenLongReads() throws Exception {
    int most = 0;
    for (int round = 0; round < 10 && most <= 2; round++) {
      most = Math.max(most, valuesSeenByLongReads(12));
    }
    assertTrue(most > 2, "the reads saw " + most + " values");
  }

  /** Sends all reads at once, while another client counts. */
  private int valuesSeenByLongReads(int reads) throws IOException {
    String script = "for i = 1, 1000000 do end return redis.call('get', 'a')";
    try (RawClient client = new RawClient(server);
        RawClient other = new RawClient(server)) {
      client.send(RawClient.frame("EVAL_RO", script, "0").repeat(reads));
      for (int i = 0; i < reads; i++) {
        other.call("INCR", "a").reply();
      }
      Set<String> seen = new TreeSet<>();
      for (int i = 0; i < reads; i++) {
        seen.add(client.reply());
      }
      return seen.size();
    }
  }

  @Test
  void answersInTheProtocolOfTheRequest() throws Exception {
    replica.hold();
    try (RawClient client = new RawClient(server)) {
      client.send(
          RawClient.frame("GET", "a") + RawClient.frame("HELLO", "3") + RawClient.frame("PING"));
      replica.awaitHeld(1);
      replica.releaseAll();

      byte[] first = client.socket.getInputStream().readNBytes(6);
      assertEquals("$-1\r\n%", new String(first, StandardCharsets.US_ASCII));
    }
  }

  @Test
  void pipelinesMoreRequestsThanItHolds() throws Exception {
    int requests = 20_000;
    try (RawClient client = new RawClient(server)) {
      Thread writer = new Thread(() -> sendMany(client, requests));
      writer.start();

      for (int i = 0; i < requests; i++) {
        assertEquals(i % 2 == 0 ? "+OK" : Integer.toString(i - 1), client.reply());
      }
      writer.join();
    }
  }

  private static void sendMany(RawClient client, int requests) {
    try {
      for (int i = 0; i < requests; i += 2) {
        client.send(RawClient.frame("SET", "k", "" + i) + RawClient.frame("GET", "k"));
      }
    } catch (IOException broken) {
      throw new IllegalStateException(broken);
    }
  }

  @Test
  void stopsReadingFromAClientThatDoesNotReadItsReplies() throws Exception {
    try (RawClient deaf = new RawClient(server);
        RawClient other = new RawClient(server)) {
      other.call("SET", "k", "x".repeat(MIB)).reply();
      for (int i = 0; i < 200; i++) {
        deaf.call("GET", "k");
      }

      assertEquals("+PONG", other.call("PING").reply());
      for (int i = 0; i < 200; i++) {
        assertEquals(MIB, deaf.reply().length());
      }
    }
  }

  @Test
  void answersBusyIfTheReplicaIsOverloaded() throws IOException {
    Outcome.NotDone refusal = Outcome.NotDone.of(Outcome.Cause.OVERLOAD, 100);
    replica.endWith(refusal);
    try (RawClient client = new RawClient(server)) {
      assertEquals("-" + refusal.error(), client.call("SET", "k", "v").reply());
    }
  }

  @Test
  void answersErrIfItWasNotDoneForAnotherReason() throws IOException {
    Outcome.NotDone refusal = Outcome.NotDone.of(Outcome.Cause.RULED_OUT);
    replica.endWith(refusal);
    try (RawClient client = new RawClient(server)) {
      assertEquals("-ERR " + refusal.reason(), client.call("GET", "k").reply());
    }
  }

  @Test
  void aLineBreakInAnErrorDoesNotBeginAnotherReply() throws IOException {
    replica.endWith(new Outcome.Unknown(5, 17, "no quorum\r\n+OK"));
    try (RawClient client = new RawClient(server)) {
      assertEquals(
          "-UNKNOWN session=5 number=17 no quorum  +OK", client.call("SET", "k", "v").reply());
    }
  }

  @Test
  void neverReportsAnUnknownOutcomeAsAFailure() throws IOException {
    replica.endWith(new Outcome.Unknown(5, 17, "the leader was lost"));
    try (RawClient client = new RawClient(server)) {
      assertEquals(
          "-UNKNOWN session=5 number=17 the leader was lost", client.call("DEL", "k").reply());
    }
  }

  @Test
  void ignoresAReplyForAClosedConnection() throws Exception {
    replica.hold();
    try (RawClient gone = new RawClient(server)) {
      gone.call("SET", "k", "v");
      replica.awaitHeld(1);
    }
    replica.releaseAll();
    try (RawClient client = new RawClient(server)) {
      assertEquals("v", client.call("GET", "k").reply());
    }
  }

  /** As {@code printf 'GET a\r\n' | nc -N} does. */
  @Test
  void aClientThatHasClosedItsSideGetsItsAnswers() throws IOException, InterruptedException {
    replica.hold();
    try (RawClient client = new RawClient(server);
        RawClient idle = new RawClient(server)) {
      client.send("SET a 1\r\nGET a\r\n");
      client.socket.shutdownOutput();
      idle.socket.shutdownOutput();
      assertTrue(idle.isClosedByServer());
      replica.awaitHeld(1);
      replica.releaseAll();

      assertEquals("+OK", client.reply());
      assertEquals("1", client.reply());
      assertTrue(client.isClosedByServer());
    }
  }

  @Test
  void aClientChoosesWhichRequestsGetAReply() throws IOException {
    String requests =
        "PING,CLIENT REPLY OFF,PING,CLIENT REPLY SKIP,CLIENT REPLY ON,CLIENT REPLY SKIP,SET a 1,"
            + "GET a,CLIENT REPLY OFF,RESET,CLIENT REPLY SKIP,CLIENT REPLY SKIP,ECHO b,ECHO c,"
            + "CLIENT REPLY OFF,CLIENT REPLY x,SET a 2,CLIENT REPLY ON,GET a,QUIT";
    try (RawClient client = new RawClient(server)) {
      client.send(requests.replace(",", "\r\n") + "\r\n");

      for (String reply : List.of("+PONG", "+OK", "1", "+RESET", "c", "+OK", "2", "+OK")) {
        assertEquals(reply, client.reply());
      }
      assertTrue(client.isClosedByServer());
    }
  }

  @Test
  void aServerThatEndsAnswersWhatHasArrived() throws Exception {
    try (RawClient client = new RawClient(server);
        RawClient idle = new RawClient(server)) {
      replica.hold();
      client.call("SET", "a", "1").call("GET", "a");
      replica.awaitHeld(1);
      CompletableFuture<Void> end = CompletableFuture.runAsync(server::close);
      assertTrue(idle.isClosedByServer());
      replica.releaseAll();

      assertEquals("+OK", client.reply());
      assertEquals("1", client.reply());
      assertTrue(client.isClosedByServer());
      end.join();
    }
  }

  @ParameterizedTest
  @CsvSource({"NO_MEMBER, NOTMEMBER", "DIVERGED, DIVERGED", "NO_LEADER, BUSY"})
  void aHealthCheckAsksWhyTheReplicaDoesNotServe(Outcome.Cause cause, ErrorCode code)
      throws IOException {
    try (RawClient client = new RawClient(server)) {
      assertEquals("+OK", client.call("SYNOD", "READY", "WHY").reply());
      replica.endWith(Outcome.NotDone.of(cause));
      assertEquals(code, ErrorCode.of(client.call("SYNOD", "READY", "why").reply().substring(1)));
      replica.endWith(Outcome.NotDone.of(cause));
      assertEquals("-" + Outcome.NotDone.of(cause).error(), client.call("SYNOD", "READY").reply());
    }
  }

  @Test
  void aHealthCheckAsksWhetherTheReplicaVotes() throws IOException {
    try (RawClient client = new RawClient(server)) {
      replica.setAcceptor("quarantined");
      assertEquals("+OK", client.call("SYNOD", "READY").reply());
      assertEquals(
          "-NOTVOTING its acceptor is quarantined", client.call("SYNOD", "READY", "VOTER").reply());
      replica.setAcceptor("voting");
      assertEquals("+OK", client.call("SYNOD", "READY", "voter").reply());
      assertEquals("-ERR syntax error", client.call("SYNOD", "READY", "soon").reply());
    }
  }

  /** Else nobody who must log in first could end a long pause. */
  @Test
  void anOperatorSeesAPauseAndEndsIt() throws IOException {
    try (RawClient careless = new RawClient(server);
        RawClient operator = new RawClient(server)) {
      careless.call("CLIENT", "PAUSE", "600000").reply();
      operator.call("HELLO", "2").reply();
      String status = operator.call("SYNOD", "STATUS").reply();
      assertTrue(status.contains("all commands of its clients wait for another 59"), status);
      assertEquals("+OK", operator.call("CLIENT", "UNPAUSE").reply());
      assertEquals("+PONG", careless.call("PING").reply());
      assertTrue(operator.call("SYNOD", "STATUS").reply().contains("busy, ]"), status);
    }
  }

  @Test
  void aShorterPauseDoesNotEndALongerOne() throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.call("CLIENT", "PAUSE", "600000", "WRITE").reply();
      client.call("CLIENT", "PAUSE", "0", "WRITE").reply();

      String status = client.call("SYNOD", "STATUS").reply();
      assertTrue(status.contains("writes of its clients wait for another 5"), status);
    }
  }

  @Test
  void requestsWaitWhileClientsArePaused() throws IOException {
    try (RawClient client = new RawClient(server);
        RawClient other = new RawClient(server)) {
      client.call("CLIENT", "PAUSE", "600000", "WRITE").reply();
      other.call("GET", "a").call("SET", "a", "1");
      assertEquals("nil", other.reply());
      assertEquals("nil", client.call("GET", "a").reply());
      client.call("CLIENT", "UNPAUSE").reply();
      assertEquals("+OK", other.reply());

      long begun = System.nanoTime();
      client.call("CLIENT", "PAUSE", "200").reply();
      assertEquals("1", other.call("GET", "a").reply());
      assertTrue(System.nanoTime() - begun >= 200_000_000);
    }
  }
}
