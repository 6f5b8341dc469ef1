package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;

/** A change of rights closes only the connections that have lost a right which they use. */
final class UsedRightsTest extends SimulatedFixture {
  private TestClient operator;

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 16 * MIB, 64, 400);
  }

  @BeforeEach
  void createUser() {
    operator = connect();
    operator.ask("CONFIG SET clients.monitor true");
    change("on nopass ~a:* ~b:* &news &n* &__key* +@all -info");
  }

  private void change(String rules) {
    assertEquals("+OK", operator.ask("ACL SETUSER app " + rules));
  }

  /** The requests are separated by ';'. */
  private TestClient app(String requests) {
    TestClient client = connect();
    for (String request : ("HELLO 3 AUTH app any;" + requests).split(";", -1)) {
      String reply = client.ask(request);
      assertFalse(reply.startsWith("-"), reply);
    }
    return client;
  }

  private static String readToTheEnd(TestClient client) {
    StringBuilder all = new StringBuilder();
    while (!client.isClosedByServer()) {
      all.append(client.read(1));
    }
    return all.toString();
  }

  private void assertClosed(int connections) {
    assertTrue(operator.ask("INFO").contains("guard_rights:" + connections + "\r"));
  }

  @Test
  void aNewRightClosesNoSubscriber() {
    List<TestClient> all = Stream.generate(() -> app("SUBSCRIBE news")).limit(300).toList();

    change("+info");

    assertEquals(":300", operator.ask("PUBLISH news text"));
    all.forEach(client -> assertTrue(client.reply().endsWith("news, text]")));
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE news, -get -publish -psubscribe resetkeys, false",
    "SUBSCRIBE news, resetchannels &ne*, false",
    "SUBSCRIBE news, -@all (&news +subscribe), false",
    "SUBSCRIBE news;SUBSCRIBE next, resetchannels &news, true",
    "SUBSCRIBE news;SUBSCRIBE next;UNSUBSCRIBE next, resetchannels &news, false",
    "SUBSCRIBE news, -subscribe, true",
    "SUBSCRIBE news, off, true",
    "SSUBSCRIBE news, -subscribe, false",
    "SSUBSCRIBE news, resetchannels, true",
    "PSUBSCRIBE n*, resetkeys resetchannels &n*, false",
    "PSUBSCRIBE n*, resetchannels &news, true",
    "PSUBSCRIBE __key*, ~c:* -get, false",
    "PSUBSCRIBE __key*, resetkeys ~a:*, true",
    "PSUBSCRIBE __key*, db=1, true",
    "SUBSCRIBE __keyspace@0__:a:1, resetkeys ~a:*, false",
    "SUBSCRIBE __keyspace@0__:a:1, resetkeys ~b:*, true",
    "SUBSCRIBE __keyevent@0__:set, resetkeys ~a:*, true",
    "SYNOD WATCH a:1, resetchannels resetkeys %R~a:1, false",
    "SYNOD WATCH a:1, resetkeys %W~a:1, true",
    "SYNOD WATCH a:1, -synod|watch, true",
    "SYNOD WATCH a:1 OWNER me, resetkeys ~a:*, false",
    "SYNOD WATCH a:1 OWNER me, resetkeys ~b:*, true",
    "SYNOD WATCH PREFIX a: OWNER me, resetkeys ~a:*, false",
    "SYNOD WATCH PREFIX a: OWNER me, resetkeys ~a:, true",
    "SELECT 1;SYNOD WATCH a:1;SELECT 0, db=1, false",
    "SELECT 1;SYNOD WATCH a:1;SELECT 0, db=0, true",
    "SYNOD WATCH PREFIX a:, resetkeys ~a*, false",
    "SYNOD WATCH PREFIX a:x, resetkeys ~a:x*, false",
    "SYNOD WATCH PREFIX a:, resetkeys ~a:x*, true",
    "SYNOD WATCH PREFIX a:, resetkeys ~a:?, true",
    "SYNOD WATCH PREFIX a:, resetkeys (~a:* +get), true",
    "SYNOD WATCH PREFIX a:, -@pubsub, true",
    "MONITOR, resetkeys -synod|events, false",
    "MONITOR, -monitor, true",
    "MONITOR;RESET;AUTH app any, -monitor, false",
    "SYNOD EVENTS, -monitor, false",
    "SYNOD EVENTS, -@admin, true",
    "CLIENT TRACKING ON BCAST, -client|tracking, true",
  })
  void closesAConnectionOnlyIfItHasLostARightThatItUses(
      String requests, String rules, boolean isClosed) {
    app(requests);

    change(rules);

    assertClosed(isClosed ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE news, resetchannels, PUBLISH news secret",
    "PSUBSCRIBE __key*, resetkeys, SET a:secret 1",
    "SYNOD WATCH PREFIX a:, resetkeys, SET a:1 secret",
  })
  void aClientThatReadsLateGetsNoQueuedMessageAfterItsRightHasEnded(
      String request, String rules, String last) {
    TestClient client = app(request);
    client.call("ECHO", "x".repeat(MIB));
    pass(100);
    operator.ask(last);

    change(rules);

    assertFalse(readToTheEnd(client).contains("secret"));
  }

  @Test
  void aFeedDoesNotBeginIfItsRightHasEndedBeforeItsReply() {
    TestClient client = app("PING");
    client.call("ECHO", "x".repeat(MIB)).call("MONITOR");
    pass(100);

    change("-monitor");
    operator.ask("ECHO secret");

    assertFalse(readToTheEnd(client).contains("secret"));
  }

  @ParameterizedTest
  @CsvSource({
    "+info, false",
    "-set resetchannels, false",
    "resetkeys %R~*, false",
    "resetkeys ~b:*, true",
    "-get, true",
    "-get +get|a:2, true",
    "db=1, true"
  })
  void aCacheEndsOnlyIfItsUserMayReadLess(String rules, boolean ends) {
    TestClient cache = app("CLIENT TRACKING ON;GET a:1");

    change(rules);

    assertEquals(ends, cache.hasReply());
    assertClosed(0);
  }

  @Test
  void aBlockedSubscriberKeepsWaiting() {
    TestClient worker = app("SUBSCRIBE news");
    worker.call("BLPOP", "a:jobs", "0");
    assertTrue(operator.ask("INFO clients").contains("blocked_clients:1"));

    change("+info");
    operator.ask("RPUSH a:jobs job");

    assertEquals("[a:jobs, job]", worker.reply());
    assertEquals("+PONG", worker.ask("PING"));
  }
}
