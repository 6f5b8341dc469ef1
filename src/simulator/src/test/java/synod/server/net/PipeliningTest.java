package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.client.ErrorCode;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome;
import synod.tools.sim.net.Line;

final class PipeliningTest extends SimulatedFixture {

  @Test
  void answersInTheOrderOfRequestsWhateverTheOrderOfCallbacks() {
    TestClient client = connect();
    client.call("MSET", "a", "1", "b", "2", "c", "3").reply();
    tap.hold();
    client.call("GET", "a").call("GET", "b").call("PING").call("GET", "c");
    assertHeld(3);
    for (int i = 0; i < 3; i++) {
      tap.releaseNewest();
    }

    assertEquals("1", client.reply());
    assertEquals("2", client.reply());
    assertEquals("+PONG", client.reply());
    assertEquals("3", client.reply());
  }

  @Test
  void aReadSeesTheWritesBeforeItEvenIfItIsConfirmedFirst() {
    tap.hold();
    TestClient client = connect();
    TestClient other = connect();
    client.send(frame("SET", "a", "1") + frame("SET", "b", "1") + frame("GET", "a"));
    assertHeld(3);
    tap.releaseNewest();
    other.call("PING").reply();

    client.call("SET", "a", "2");
    assertHeld(3);
    tap.releaseAll();
    assertEquals("+OK", client.reply());
    assertEquals("+OK", client.reply());
    assertEquals("1", client.reply());
    assertEquals("+OK", client.reply());
  }

  private static String script(int rounds) {
    return frame("EVAL", "for i = 1, " + rounds + " do end return 'done'", "0");
  }

  /** All that are in progress can be in one slot, for which the others wait. */
  @Test
  void otherClientsAreServedBetweenLongScripts() {
    tap.hold();
    TestClient client = connect();
    TestClient other = connect();
    client.send(script(200_000).repeat(5));
    for (int i = 0; i < 4; i++) {
      assertHeld(1);
      other.call("SET", "a", "" + i);
      assertHeld(2);
      tap.releaseNewest();
      assertEquals("+OK", other.reply());
      tap.releaseNewest();
      assertEquals("done", client.reply());
    }
  }

  @Test
  void afterOneShortScriptAllOthersAreInProgressAtOnce() {
    TestClient client = connect();
    TestClient later = connect();
    client.call("SET", "a", "1").reply();
    tap.hold();
    client.send(script(1).repeat(1 + 200));
    assertHeld(1);
    tap.releaseNewest();
    assertHeld(200);

    later.send(script(1).repeat(64));
    assertHeld(200 + 64);
  }

  @ParameterizedTest
  @CsvSource({
    "for i = 1; 25000 do end, 10, 150",
    "return ('x'):rep(500000), 10, 60",
    "for i = 1; 200000 do end, 1, 1"
  })
  void fewerScriptsAreInProgressTheMoreTheyCost(String text, int least, int most) {
    String script = frame("EVAL", text.replace(';', ','), "0");
    TestClient first = connect();
    TestClient client = connect();
    first.send(script);
    first.reply();
    tap.hold();
    client.send(script.repeat(most + 5));
    assertTrue(tap.held() >= least && tap.held() <= most, tap.held() + " are in progress");
  }

  @Test
  void shortScriptsDoNotVouchForAnotherOne() {
    TestClient client = connect();
    client.send(script(1));
    client.reply();
    tap.hold();
    client.send(script(2).repeat(64));
    assertHeld(16);
  }

  @Test
  void answersInTheProtocolOfTheRequest() {
    tap.hold();
    TestClient client = connect();
    client.send(frame("GET", "a") + frame("HELLO", "3") + frame("PING"));
    assertHeld(1);
    tap.releaseAll();

    assertEquals("$-1\r\n%", client.read(6));
  }

  @Test
  void pipelinesMoreRequestsThanItHolds() {
    int requests = 20_000;
    StringBuilder pipeline = new StringBuilder();
    for (int i = 0; i < requests; i += 2) {
      pipeline.append(frame("SET", "k", "" + i)).append(frame("GET", "k"));
    }

    TestClient client = connect().send(pipeline.toString());

    for (int i = 0; i < requests; i++) {
      assertEquals(i % 2 == 0 ? "+OK" : Integer.toString(i - 1), client.reply());
    }
  }

  @Test
  void stopsReadingFromAClientThatDoesNotReadItsReplies() {
    TestClient deaf = connect();
    TestClient other = connect();
    other.call("SET", "k", "x".repeat(MIB)).reply();
    for (int i = 0; i < 200; i++) {
      deaf.call("GET", "k");
    }

    assertEquals("+PONG", other.call("PING").reply());
    for (int i = 0; i < 200; i++) {
      assertEquals(MIB, deaf.reply().length());
    }
  }

  @Test
  void answersBusyIfTheReplicaIsOverloaded() {
    Outcome.NotDone refusal = Outcome.NotDone.of(Outcome.Cause.OVERLOAD, 100);
    tap.endWith(refusal);
    TestClient client = connect();
    assertEquals("-" + refusal.error(), client.call("SET", "k", "v").reply());
  }

  @Test
  void answersErrIfItWasNotDoneForAnotherReason() {
    Outcome.NotDone refusal = Outcome.NotDone.of(Outcome.Cause.RULED_OUT);
    tap.endWith(refusal);
    TestClient client = connect();
    assertEquals("-ERR " + refusal.reason(), client.call("GET", "k").reply());
  }

  @Test
  void aLineBreakInAnErrorDoesNotBeginAnotherReply() {
    tap.endWith(new Outcome.Unknown(5, 17, "no quorum\r\n+OK"));
    TestClient client = connect();
    assertEquals(
        "-UNKNOWN session=5 number=17 no quorum  +OK", client.call("SET", "k", "v").reply());
  }

  @Test
  void neverReportsAnUnknownOutcomeAsAFailure() {
    tap.endWith(new Outcome.Unknown(5, 17, "the leader was lost"));
    TestClient client = connect();
    assertEquals(
        "-UNKNOWN session=5 number=17 the leader was lost", client.call("DEL", "k").reply());
  }

  @Test
  void ignoresAReplyForAClosedConnection() {
    tap.hold();
    try (TestClient gone = connect()) {
      gone.call("SET", "k", "v");
      assertHeld(1);
    }
    tap.releaseAll();
    TestClient client = connect();
    assertEquals("v", client.call("GET", "k").reply());
  }

  /** As {@code printf 'GET a\r\n' | nc -N} does. */
  @Test
  void aClientThatHasClosedItsSideGetsItsAnswers() {
    tap.hold();
    TestClient client = connect();
    TestClient idle = connect();
    client.send("SET a 1\r\nGET a\r\n");
    client.closeItsSide();
    idle.closeItsSide();
    assertTrue(idle.isClosedByServer());
    assertHeld(2);
    tap.releaseAll();

    assertEquals("+OK", client.reply());
    assertEquals("1", client.reply());
    assertTrue(client.isClosedByServer());
  }

  @Test
  void aClientChoosesWhichRequestsGetAReply() {
    String requests =
        "PING,CLIENT REPLY OFF,PING,CLIENT REPLY SKIP,CLIENT REPLY ON,CLIENT REPLY SKIP,SET a 1,"
            + "GET a,CLIENT REPLY OFF,RESET,CLIENT REPLY SKIP,CLIENT REPLY SKIP,ECHO b,ECHO c,"
            + "CLIENT REPLY OFF,CLIENT REPLY x,SET a 2,CLIENT REPLY ON,GET a,QUIT";
    TestClient client = connect();
    client.send(requests.replace(",", "\r\n") + "\r\n");

    for (String reply : List.of("+PONG", "+OK", "1", "+RESET", "c", "+OK", "2", "+OK")) {
      assertEquals(reply, client.reply());
    }
    assertTrue(client.isClosedByServer());
  }

  @Test
  void aServerThatEndsAnswersWhatHasArrived() {
    TestClient client = connect();
    TestClient idle = connect();
    tap.hold();
    client.call("SET", "a", "1").call("GET", "a");
    assertHeld(2);
    CompletableFuture<Void> end = stopServer();
    assertTrue(idle.isClosedByServer());
    tap.releaseAll();

    assertEquals("+OK", client.reply());
    assertEquals("1", client.reply());
    assertTrue(client.isClosedByServer());
    await("the server has stopped", end::isDone);
  }

  @ParameterizedTest
  @CsvSource({"NO_MEMBER, NOTMEMBER", "DIVERGED, DIVERGED", "NO_LEADER, BUSY"})
  void aHealthCheckAsksWhyTheReplicaDoesNotServe(Outcome.Cause cause, ErrorCode code) {
    TestClient client = connect();
    assertEquals("+OK", client.call("SYNOD", "READY", "WHY").reply());
    tap.endWith(Outcome.NotDone.of(cause));
    assertEquals(code, ErrorCode.of(client.call("SYNOD", "READY", "why").reply().substring(1)));
    tap.endWith(Outcome.NotDone.of(cause));
    assertEquals("-" + Outcome.NotDone.of(cause).error(), client.call("SYNOD", "READY").reply());
  }

  @Test
  void aHealthCheckAsksWhetherTheReplicaVotes() {
    startAnew(threeReplicas());
    machine(3).kill("its disk is replaced");
    machine(3).wipe();
    machine(3).start();
    TestClient atNewDisk = connect(machine(3), Line.FAST);
    await("it has caught up", () -> atNewDisk.ask("SYNOD READY").equals("+OK"));

    assertEquals("-NOTVOTING its acceptor is fresh", atNewDisk.ask("SYNOD READY VOTER"));
    assertEquals("+OK", ask("SYNOD", "READY", "voter"));
    assertEquals("-ERR syntax error", ask("SYNOD", "READY", "soon"));
  }

  /** Else nobody who must log in first could end a long pause. */
  @Test
  void anOperatorSeesAPauseAndEndsIt() {
    TestClient careless = connect();
    TestClient operator = connect();
    careless.call("CLIENT", "PAUSE", "600000").reply();
    operator.call("HELLO", "2").reply();
    String status = operator.call("SYNOD", "STATUS").reply();
    assertTrue(status.contains("all commands of its clients wait for another 59"), status);
    assertEquals("+OK", operator.call("CLIENT", "UNPAUSE").reply());
    assertEquals("+PONG", careless.call("PING").reply());
    assertTrue(operator.call("SYNOD", "STATUS").reply().contains("busy, ]"), status);
  }

  @Test
  void aShorterPauseDoesNotEndALongerOne() {
    TestClient client = connect();
    client.call("CLIENT", "PAUSE", "600000", "WRITE").reply();
    client.call("CLIENT", "PAUSE", "0", "WRITE").reply();

    String status = client.call("SYNOD", "STATUS").reply();
    assertTrue(status.contains("writes of its clients wait for another 5"), status);
  }

  @Test
  void requestsWaitWhileClientsArePaused() {
    TestClient client = connect();
    TestClient other = connect();
    client.call("CLIENT", "PAUSE", "600000", "WRITE").reply();
    other.call("GET", "a").call("SET", "a", "1");
    assertEquals("nil", other.reply());
    assertEquals("nil", client.call("GET", "a").reply());
    client.call("CLIENT", "UNPAUSE").reply();
    assertEquals("+OK", other.reply());
  }
}
