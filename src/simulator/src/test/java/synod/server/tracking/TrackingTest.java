package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.tracking.CacheDialogue.message;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.TestClient;
import synod.store.log.Command;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.Knob;

/** The messages for client-side caches, and their order among the replies. */
final class TrackingTest extends TrackingFixture {
  private static final Command NOTHING = Command.Call.of("ping");
  private static final String SCRIPT = "EVAL \"return redis.call('get', KEYS[1])\" 1 k";

  @Test
  void aKeyThatExpiresIsInvalidated() {
    ask(cache, "SET k v PX 100; CLIENT TRACKING ON; GET k");
    pass(200);
    assertEquals(message("k"), cache.reply());
  }

  @Test
  void aKeyThatIsEvictedIsInvalidatedAlsoForTheWriteThatHasCausedIt() {
    ask(cache, "SYNOD CACHE ADD 0 SIZE 1; CLIENT TRACKING ON BCAST NOLOOP; SET k v");
    assertEquals(List.of(message("k")), received(cache));
  }

  @Test
  void flushingEndsTheCacheAndNamesItsKeys() {
    ask(cache, "CLIENT TRACKING ON; GET k");
    ask(writer, "FLUSHALL; SET k v");
    assertEquals(List.of(ALL, message("k")), received(cache));
  }

  @Test
  void aSnapshotEndsTheCache() {
    startAnew(threeReplicas().with(Knob.RETAIN, 3));
    connectBoth();
    ask(cache, "CLIENT TRACKING ON; GET k");
    TestClient elsewhere = connect(machine(1), Line.FAST);
    world.network().isolate(machine.self());
    while (machine(1).disk().truncated() <= machine.state().applied()) {
      elsewhere.ask("INCR k");
    }

    world.network().heal();

    assertEquals(ALL, cache.reply());
    assertInvalidated("k");
  }

  @Test
  void aServerThatStopsEndsTheCache() {
    ask(cache, "CLIENT TRACKING ON; GET k");
    stopServer();
    assertEquals(List.of(ALL, message("k")), List.of(cache.reply(), cache.reply()));
    assertTrue(cache.isClosedByServer());
  }

  @Test
  void aServerThatStopsEndsTheCachesThatRedirect() {
    String id = ask(cache, "CLIENT ID").substring(1);
    List<TestClient> readers = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      readers.add(connect());
      ask(readers.get(i), "CLIENT TRACKING ON REDIRECT " + id + "; GET k" + i);
      expected.add(message("k" + i));
    }
    stopServer();

    List<String> messages = new ArrayList<>();
    while (!messages.containsAll(expected)) {
      messages.add(cache.reply());
    }
    assertEquals(ALL, messages.get(0));
    for (TestClient reader : readers) {
      reader.close();
    }
  }

  @Test
  void cachingConcernsTheNextCommandOfAPipeline() {
    ask(cache, "CLIENT TRACKING ON OPTIN; GET a; CLIENT CACHING YES; GET b; GET c");
    ask(writer, "MSET a 1 b 1 c 1");
    assertInvalidated("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ON", "ON BCAST", "ON NOLOOP"})
  void theMessageFollowsALateReplyWithTheOldValue(String mode) {
    ask(cache, "SET k old; CLIENT TRACKING " + mode + "; GET k; WATCH k; MULTI; GET k");
    tap.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "k", "new"));
    assertEquals("[old]", lateReply("EXEC"));
    assertInvalidated("k");
  }

  @Test
  void theMessageOfAFlushFollowsALateReplyOfAScript() {
    ask(cache, "SET k old; CLIENT TRACKING ON");
    tap.surroundNextWrite(own -> NOTHING, Command.Call.of("flushall"));
    assertEquals("old", lateReply(SCRIPT));
    assertEquals(List.of(ALL, message("k")), received(cache));
  }

  @Test
  void aLateReplyDelaysNoMessageAboutOtherKeys() {
    ask(cache, "CLIENT TRACKING ON; GET other");
    tap.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "other", "new"));
    assertEquals(message("other"), lateReply(SCRIPT));
  }

  @Test
  void aReadBehindALateReplyFollowsTheMessagesThatWaitedForIt() {
    ask(cache, "CLIENT TRACKING ON; GET k");
    tap.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "k", "new"));
    cache.send("DEL k\r\n");
    assertHeld(1);
    tap.hold();
    cache.send("GET other\r\n");
    assertHeld(2);
    tap.releaseNewest();
    tap.releaseAll();

    assertEquals(":0", cache.reply());
    assertEquals(message("k"), cache.reply());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ON", "ON BCAST", "ON NOLOOP"})
  void theMessageFollowsAReadThatAWriteHasOvertaken(String mode) {
    ask(cache, "SET k old; CLIENT TRACKING " + mode);
    tap.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "k", "new"));
    tap.hold();
    cache.send("GET k\r\nDEL other\r\n");
    tap.releaseAll();

    List<String> all = received(cache);
    assertEquals(List.of("old", message("k"), ":0"), all.subList(all.size() - 3, all.size()));
  }

  @Test
  void aFlushInvalidatesAnOvertakenReadBeforeTheNextReply() {
    ask(cache, "SET k old; CLIENT TRACKING ON");
    tap.surroundNextWrite(own -> NOTHING, Command.Call.of("flushall"));
    tap.hold();
    cache.send("GET k\r\nDEL other\r\n");
    tap.releaseAll();

    assertEquals(List.of(ALL, "old", message("k"), ":0", ALL), received(cache));
  }

  @Test
  void aReadDoesNotOvertakeAMessageThatALaterWriteHolds() {
    ask(cache, "CLIENT TRACKING ON; GET a");
    cache.send("MSET a 1 b 1\r\nGET b\r\nSET a 2\r\n");

    assertEquals(List.of(message("a"), "+OK", "1", "+OK"), received(cache));
  }

  @Test
  void aChangeThatAnOvertakenReadShowsInvalidatesNothing() {
    ask(cache, "CLIENT TRACKING ON");
    cache.send("SET k 1\r\nGET k\r\nSET other 1\r\n");

    assertEquals(List.of("+OK", "1", "+OK"), received(cache));
  }

  @Test
  void noLoopDoesNotHideTheSameCommandOfAnotherClient() {
    ask(cache, "CLIENT TRACKING ON NOLOOP; GET k");
    tap.surroundNextWrite(own -> own, NOTHING);
    assertEquals(":0", lateReply("SETNX k v"));
    assertInvalidated("k");
  }

  private String lateReply(String request) {
    cache.send(request + "\r\n");
    assertHeld(1);
    ask(writer, "PING");
    tap.releaseAll();
    return cache.reply();
  }

  @Test
  void noLoopKeepsTrackingAKeyThatTheClientHasWritten() {
    ask(cache, "CLIENT TRACKING ON NOLOOP; GET k; SET k mine");
    assertInvalidated();
    ask(writer, "SET k yours");
    assertInvalidated("k");
  }

  @Test
  void theOldAnswerOfARepeatIsInvalidated() {
    ask(cache, "SET k old; SYNOD SESSION OPEN; SYNOD DO 1 " + SCRIPT + "; SET k new");
    assertEquals("old", ask(cache, "CLIENT TRACKING ON; SYNOD DO 1 " + SCRIPT));
    assertInvalidated("k");
  }

  @Test
  void broadcastsNameOnlyKeysThatTheUserMayRead() {
    ask(writer, "ACL SETUSER ann on nopass +@all ~ann:* %W~inbox");
    ask(cache, "AUTH ann any; CLIENT TRACKING ON BCAST");
    ask(writer, "MSET secret 1 inbox 1 ann:1 1");
    assertInvalidated("ann:1");

    ask(writer, "ACL SETUSER ann resetkeys; SET ann:1 2");
    assertEquals(ALL, cache.reply());
    assertInvalidated();
  }

  @Test
  void anotherLoginEndsTheCacheOfBroadcasts() {
    ask(cache, "ACL SETUSER ann on nopass +@all; CLIENT TRACKING ON BCAST; AUTH ann any");
    assertEquals(List.of(ALL), received(cache));
  }

  @Test
  void redirectsToNoOtherUser() {
    String id = ask(writer, "ACL SETUSER ann on nopass +@all; CLIENT ID").substring(1);
    assertEquals(
        "-NOPERM REDIRECT needs a connection of the same user",
        ask(cache, "AUTH ann any; CLIENT TRACKING ON REDIRECT " + id));
  }

  @Test
  void redirectsToNoConnectionOfAnotherReplica() {
    startAnew(threeReplicas());
    connect(machine(2), Line.FAST).ask("PING");
    String id = connect(machine(3), Line.FAST).ask("CLIENT ID").substring(1);

    String refusal = connect(machine(2), Line.FAST).ask("CLIENT TRACKING ON REDIRECT " + id);

    assertTrue(refusal.startsWith("-ERR ") && refusal.contains("one of replica 3"), refusal);
  }

  @Test
  void tellsAtOnceThatARedirectIsBroken() {
    String id = ask(writer, "CLIENT ID").substring(1);
    ask(cache, "CLIENT TRACKING ON BCAST REDIRECT " + id);
    writer.close();
    assertEquals("push[tracking-redir-broken, :" + id + "]", cache.reply());
    assertTrue(ask(cache, "CLIENT INFO").matches("(?s).* flags=tRB .* redir=" + id + " .*"));
    assertTrue(ask(cache, "CLIENT TRACKINGINFO").contains("broken_redirect"));
  }
}
