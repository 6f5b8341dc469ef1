package synod.server.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Level;
import synod.server.TestClient;

/** {@code SYNOD CHANGES} at one replica. */
final class ChangesTest extends WatchFixture {
  private static final String FOR_EVER = "SYNOD CHANGES PREFIX p FROM $ BLOCK 0";

  /** The changes of each reply, until one has none. */
  private List<String> follow(String what, long from, String options) {
    List<String> all = new ArrayList<>();
    String reply = run("SYNOD CHANGES " + what + " FROM " + from + options);
    while (!changes(reply).isEmpty()) {
      all.add(changes(reply));
      reply = run("SYNOD CHANGES " + what + " FROM " + version(reply) + options);
    }
    return all;
  }

  private static void assertBegins(String start, String reply) {
    assertTrue(reply.startsWith(start), reply);
  }

  @Test
  void itContinuesTheEntriesOfAPrefixInOrdinaryTypes() {
    run("SET p0 old");
    long start = nextVersion();
    run("SET p1 a");
    long version = version(run("SYNOD VERSION p1"));

    assertEquals(
        "[:" + nextVersion() + ", [[set, p1, :" + version + ", a]]]",
        client().ask("SYNOD CHANGES PREFIX p FROM " + start));
  }

  @Test
  void noWatchBeginsAtARoundedVersion() {
    run("SYNOD FENCE 1695344645026873300");
    run("SET p1 a");
    long version = nextVersion();
    for (int i = 0; i < 10; i++) {
      run("SET p2 " + i);
    }
    long nearest = (long) (double) version;

    for (long rounded : List.of(nearest, nearest + 256, version / 100 * 100)) {
      for (String request : List.of("CHANGES PREFIX p", "WATCH PREFIX p", "WATCH p2")) {
        String reply = client().ask("SYNOD " + request + " FROM " + rounded);
        assertTrue(reply.contains("was rounded"), reply);
      }
    }
    assertEquals(10, follow("PREFIX p", version, " COUNT 1").size());
    assertEquals(9, follow("PREFIX p", version + 1, " COUNT 1").size());
  }

  @ParameterizedTest
  @CsvSource({"-1, 1695344645026873300", "0, 1695344645026873300", "0, 9007199254740992"})
  void aClientMayAddOneToAVersionAlsoDuringAnUpgrade(int levels, long fence) {
    startAtLevel(Level.DISTINCT_TOKENS + levels);
    run("SYNOD FENCE " + fence);
    for (int i = 0; i < 5; i++) {
      run("SET p old");
      long from = version(run("SYNOD VERSION p")) + 1;
      run("SET p new");

      assertEquals(List.of("set p new"), follow("p", from, ""));
      watching("p FROM " + from);
    }
  }

  @Test
  void noWatchBeginsAtAVersionThatTheStoreHasNotReached() {
    TestClient watcher = client();

    String reply = watcher.ask("SYNOD WATCH PREFIX p FROM " + (nextVersion() + 1_000));

    assertTrue(reply.contains("TOOOLD"), reply);
    assertTrue(
        brief(watcher.ask("SYNOD WATCH PREFIX p FROM " + nextVersion())).startsWith("watch"));
  }

  @Test
  void itReturnsEachKindOfChangeOfItsKeysAndDatabase() {
    long start = nextVersion();
    run("MSET p 1 q 2 p1 3");
    run("SADD p2 m");
    run("DEL p");
    TestClient other = connect();
    for (String request : List.of("SELECT 1", "SET p other", "FLUSHDB")) {
      other.ask(request);
    }
    run("FLUSHALL");

    assertEquals(
        List.of("set p 1 set p1 3 set p2 nil gone p all-gone"), follow("PREFIX p", start, ""));
    assertEquals(List.of("set p 1 gone p all-gone"), follow("p", start, ""));
    assertEquals(List.of("all-gone"), follow("PREFIX", start, ""));
  }

  @Test
  void countEndsAReplyOnlyBetweenCommands() {
    long start = nextVersion();
    connect().send("SET p1 a\r\nMSET p2 b p3 c p4 d\r\nSET q x\r\nSET p5 e\r\nSET p6 f\r\n");
    pass(20);

    assertEquals(
        List.of("set p1 a set p2 b set p3 c set p4 d", "set p5 e set p6 f"),
        follow("PREFIX p", start, " COUNT 2"));
  }

  @Test
  void largeValuesComeInSeveralRepliesOfWholeCommands() {
    long start = nextVersion();
    String value = "v".repeat(200_000);
    for (int i = 0; i < 7; i++) {
      ask("MSET", "pa" + i, value, "pb" + i, value);
    }

    assertEquals(
        List.of(
            "pa0 pb0 pa1 pb1 pa2 pb2", //
            "pa3 pb3 pa4 pb4 pa5 pb5",
            "pa6 pb6"),
        follow("PREFIX p", start, "").stream()
            .map(reply -> reply.replace(" " + value, "").replace("set ", ""))
            .toList());
  }

  @Test
  void countDoesNotSplitATransactionOfWhichTheHistoryHasLeftOutAPart() {
    ask("SET", "plong", "v".repeat(MIB - 100));
    String largeSlot = "APPEND plong v\r\n".repeat(20);
    connect().send(largeSlot + "MULTI\r\nAPPEND plong a\r\nSET p1 a\r\nEXEC\r\nAPPEND plong b\r\n");
    pass(20);
    long start = version(run("SYNOD VERSION p1"));
    run("SET p2 c");

    assertEquals(
        List.of("set p1 a set plong ab", "set p2 c"),
        follow("PREFIX p", start, " COUNT 1").stream().map(all -> all.replace("v", "")).toList());
  }

  @Test
  void aChangeWakesOnlyTheClientsOfItsKeyAndCostsNoFurtherSlot() {
    TestClient ofPrefix = blocked(FOR_EVER);
    TestClient ofKey = blocked("SYNOD CHANGES p2 FROM $ BLOCK 0");
    long before = loggedCommands();

    run("MSET p1 a q b");

    assertEquals("set p1 a", changes(ofPrefix.reply()));
    assertFalse(ofKey.hasReply());
    assertEquals(before + 1, loggedCommands());
  }

  @Test
  void aTimeoutReturnsTheVersionToGoOnFromBeforeLaterRequestsRun() {
    TestClient client = blocked("SYNOD CHANGES PREFIX p FROM $ BLOCK 2000").send("INCR n\r\n");
    pass(1000);
    run("ACL SETUSER other"); // it reads the history again, and keeps its deadline
    run("SET q 1");
    long next = nextVersion();
    pass(950);
    assertFalse(client.hasReply());
    assertEquals("nil", run("GET n"));

    pass(100);

    assertTrue(client.hasReply());
    String reply = client.reply();
    assertEquals("", changes(reply));
    assertTrue(version(reply) >= next, reply);
    assertEquals(":1", client.reply());
  }

  @Test
  void aWaitOutlastsABurstThatIsLargerThanTheHistory() {
    long start = nextVersion();
    TestClient client = blocked(FOR_EVER);
    TestClient writer = connect();
    for (int i = 0; i < 40; i++) {
      writer.call("SET", "q" + i, "v".repeat(MIB / 2)).reply();
    }
    assertBegins("-TOOOLD", run("SYNOD CHANGES PREFIX p FROM " + start));

    run("SET p1 a");

    assertEquals("set p1 a", changes(client.reply()));
  }

  @Test
  void aSwapOfItsDatabaseOrAVersionOfAnotherStoreMakesTheClientBeginAgain() {
    long start = nextVersion();
    TestClient client = blocked(FOR_EVER);
    run("SWAPDB 1 2");
    assertFalse(client.hasReply());

    run("SWAPDB 0 1");

    assertBegins("-TOOOLD", client.reply());
    assertBegins("-TOOOLD", run("SYNOD CHANGES p FROM " + start));
    assertBegins("-TOOOLD", run("SYNOD CHANGES p FROM " + (nextVersion() + 1000) + " BLOCK 0"));
  }

  @Test
  void itIsListedAndUnblockedAsOtherBlockedClientsAre() {
    TestClient client = connect();
    String id = beginWait(client, FOR_EVER.split(" "));
    assertTrue(run("INFO clients").contains("blocked_clients:1"));

    assertEquals(":1", run("CLIENT UNBLOCK " + id));
    assertEquals("", changes(client.reply()));

    beginWait(client, FOR_EVER.split(" "));
    assertEquals(":1", run("CLIENT UNBLOCK " + id + " ERROR"));
    assertBegins("-UNBLOCKED", client.reply());
    assertTrue(run("INFO clients").contains("blocked_clients:0"));
  }

  @Test
  void aClientThatLeavesEndsItsWaitAndItsLaterWriteIsDropped() {
    blocked(FOR_EVER).send("SET late 1\r\n").close();
    blocked(FOR_EVER).reset();
    pass(20);
    assertTrue(run("INFO clients").contains("blocked_clients:0"));

    run("SET p 1");

    assertEquals("nil", run("GET late"));
  }

  @Test
  void aStopClosesItsConnection() {
    TestClient client = blocked(FOR_EVER);

    await("the server stops", stopServer()::isDone);

    assertTrue(client.isClosedByServer());
  }

  @Test
  void aCrowdGetsALargeValueWithinTheMemoryForClients() {
    startWithClientMemory(8 * MIB);
    List<TestClient> crowd = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      crowd.add(blocked(FOR_EVER));
    }
    crowd.forEach(TestClient::readInBackground);
    String value = "v".repeat(MIB / 2);

    ask("SET", "p", value);

    crowd.forEach(client -> assertTrue(client.reply().endsWith(value + "]]]")));
  }

  @Test
  void onlyKeysThatTheUserMayReadWakeItAlsoAfterAChangeOfRights() {
    run("ACL SETUSER u on nopass +@all ~p1 ~p2");
    TestClient client = connect();
    client.ask("AUTH u any");
    beginWait(client, FOR_EVER.split(" "));
    run("SET p3 secret");
    run("ACL SETUSER u resetkeys ~p1");
    run("SET p2 secret");
    assertFalse(client.hasReply());

    run("MSET p1 a p2 secret");

    assertEquals("set p1 a", changes(client.reply()));
  }

  @ParameterizedTest
  @CsvSource({"-synod|changes", "-synod|watch", "-@blocking", "resetkeys", "db=1"})
  void theLossOfARightEndsTheWait(String rule) {
    run("ACL SETUSER u on nopass +@all ~*");
    TestClient client = connect();
    client.ask("AUTH u any");
    beginWait(client, "SYNOD", "CHANGES", "p", "FROM", "$", "BLOCK", "0");

    run("ACL SETUSER u " + rule);

    assertBegins("-NOPERM", client.reply());
    assertBegins("-NOPERM", client.ask("SYNOD CHANGES p FROM $"));
  }

  @ParameterizedTest
  @CsvSource({
    "p FROM, -ERR wrong number",
    "p SINCE 1, -ERR SYNOD CHANGES [PREFIX]",
    "p FROM 1 BLOCK, -ERR SYNOD CHANGES [PREFIX]",
    "PREFIX p FROM 1 MARKS 1, -ERR SYNOD CHANGES [PREFIX]",
    "p FROM x, -ERR value is not an integer",
    "p FROM 1e+15, -ERR the version or token was rounded",
    "p FROM $ COUNT 0, -ERR COUNT must be positive",
    "p FROM $ BLOCK -1, -ERR timeout is negative",
    "p FROM -1, -TOOOLD",
  })
  void aMistakeGetsAClearError(String arguments, String error) {
    assertBegins(error, run("SYNOD CHANGES " + arguments));
  }

  @Test
  void transactionsScriptsAndSessionsRefuseIt() {
    TestClient client = connect();
    client.ask("SYNOD SESSION OPEN");
    String request = "SYNOD CHANGES p FROM $";

    assertTrue(client.ask("SYNOD DO 1 " + request).endsWith("commands that change the store"));
    assertTrue(client.ask("SYNOD DO 2 SYNOD CALL 5 " + request).endsWith("it may block"));
    assertBegins("-ERR", ask("EVAL", "return redis.call('synod','changes','p','from','$')", "0"));
    client.ask("MULTI");
    assertTrue(client.ask(request).endsWith("not allowed inside a transaction"));
  }
}
