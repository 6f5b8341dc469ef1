package synod.server.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.RawClient;
import synod.store.log.Command;

/** The messages for client-side caches, and their order among the replies. */
final class TrackingTest extends TrackingFixture {
  private static final Command NOTHING = Command.Call.of("ping");
  private static final String SCRIPT = "EVAL \"return redis.call('get', KEYS[1])\" 1 k";

  @Test
  void aKeyThatExpiresIsInvalidated() throws IOException {
    ask(cache, "SET k v PX 100; CLIENT TRACKING ON; GET k");
    replica.advance(200);
    assertEquals(message("k"), cache.reply());
  }

  @Test
  void aKeyThatIsEvictedIsInvalidatedAlsoForTheWriteThatHasCausedIt() throws IOException {
    ask(cache, "SYNOD CACHE ADD 0 SIZE 1; CLIENT TRACKING ON BCAST NOLOOP; SET k v");
    assertEquals(List.of(message("k")), received(cache));
  }

  @Test
  void flushingEndsTheCacheAndNamesItsKeys() throws IOException {
    ask(cache, "CLIENT TRACKING ON; GET k");
    ask(writer, "FLUSHALL; SET k v");
    assertEquals(List.of(ALL, message("k")), received(cache));
  }

  @Test
  void aSnapshotEndsTheCache() throws IOException {
    ask(cache, "CLIENT TRACKING ON; GET k");
    replica.skip("set", "k", "new");
    assertEquals(ALL, cache.reply());
    assertInvalidated("k");
  }

  @Test
  void aServerThatStopsEndsTheCache() throws IOException {
    ask(cache, "CLIENT TRACKING ON; GET k");
    server.close();
    assertEquals(List.of(ALL, message("k")), List.of(cache.reply(), cache.reply()));
    assertTrue(cache.isClosedByServer());
  }

  @Test
  void aServerThatStopsEndsTheCachesThatRedirect() throws IOException {
    String id = ask(cache, "CLIENT ID").substring(1);
    List<RawClient> readers = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      readers.add(new RawClient(server));
      ask(readers.get(i), "CLIENT TRACKING ON REDIRECT " + id + "; GET k" + i);
      expected.add(message("k" + i));
    }
    server.close();

    List<String> messages = new ArrayList<>();
    while (!messages.containsAll(expected)) {
      messages.add(cache.reply());
    }
    assertEquals(ALL, messages.get(0));
    for (RawClient reader : readers) {
      reader.close();
    }
  }

  @Test
  void cachingConcernsTheNextCommandOfAPipeline() throws IOException {
    ask(cache, "CLIENT TRACKING ON OPTIN; GET a; CLIENT CACHING YES; GET b; GET c");
    ask(writer, "MSET a 1 b 1 c 1");
    assertInvalidated("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ON", "ON BCAST", "ON NOLOOP"})
  void theMessageFollowsALateReplyWithTheOldValue(String mode) throws Exception {
    ask(cache, "SET k old; CLIENT TRACKING " + mode + "; GET k; WATCH k; MULTI; GET k");
    replica.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "k", "new"));
    assertEquals("[old]", lateReply("EXEC"));
    assertInvalidated("k");
  }

  @Test
  void theMessageOfAFlushFollowsALateReplyOfAScript() throws Exception {
    ask(cache, "SET k old; CLIENT TRACKING ON");
    replica.surroundNextWrite(own -> NOTHING, Command.Call.of("flushall"));
    assertEquals("old", lateReply(SCRIPT));
    assertEquals(List.of(ALL, message("k")), received(cache));
  }

  @Test
  void aLateReplyDelaysNoMessageAboutOtherKeys() throws Exception {
    ask(cache, "CLIENT TRACKING ON; GET other");
    replica.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "other", "new"));
    assertEquals(message("other"), lateReply(SCRIPT));
  }

  @Test
  void aReadBehindALateReplyFollowsTheMessagesThatWaitedForIt() throws Exception {
    ask(cache, "CLIENT TRACKING ON; GET k");
    replica.surroundNextWrite(own -> NOTHING, Command.Call.of("set", "k", "new"));
    cache.send("DEL k\r\n");
    replica.awaitHeld(1);
    replica.hold();
    cache.send("GET other\r\n");
    replica.awaitHeld(2);
    replica.releaseNewest();
    replica.releaseAll();

    assertEquals(":0", cache.reply());
    assertEquals(message("k"), cache.reply());
  }

  @Test
  void noLoopDoesNotHideTheSameCommandOfAnotherClient() throws Exception {
    ask(cache, "CLIENT TRACKING ON NOLOOP; GET k");
    replica.surroundNextWrite(own -> own, NOTHING);
    assertEquals(":0", lateReply("SETNX k v"));
    assertInvalidated("k");
  }

  private String lateReply(String request) throws Exception {
    cache.send(request + "\r\n");
    replica.awaitHeld(1);
    ask(writer, "PING");
    replica.releaseAll();
    return cache.reply();
  }

  @Test
  void noLoopKeepsTrackingAKeyThatTheClientHasWritten() throws IOException {
    ask(cache, "CLIENT TRACKING ON NOLOOP; GET k; SET k mine");
    assertInvalidated();
    ask(writer, "SET k yours");
    assertInvalidated("k");
  }

  @Test
  void theOldAnswerOfARepeatIsInvalidated() throws IOException {
    ask(cache, "SET k old; SYNOD SESSION OPEN; SYNOD DO 1 " + SCRIPT + "; SET k new");
    assertEquals("old", ask(cache, "CLIENT TRACKING ON; SYNOD DO 1 " + SCRIPT));
    assertInvalidated("k");
  }

  @Test
  void broadcastsNameOnlyKeysThatTheUserMayRead() throws IOException {
    ask(writer, "ACL SETUSER ann on nopass +@all ~ann:* %W~inbox");
    ask(cache, "AUTH ann any; CLIENT TRACKING ON BCAST");
    ask(writer, "MSET secret 1 inbox 1 ann:1 1");
    assertInvalidated("ann:1");

    ask(writer, "ACL SETUSER ann resetkeys; SET ann:1 2");
    assertEquals(ALL, cache.reply());
    assertInvalidated();
  }

  @Test
  void anotherLoginEndsTheCacheOfBroadcasts() throws IOException {
    ask(cache, "ACL SETUSER ann on nopass +@all; CLIENT TRACKING ON BCAST; AUTH ann any");
    assertEquals(List.of(ALL), received(cache));
  }

  @Test
  void redirectsToNoOtherUser() throws IOException {
    String id = ask(writer, "ACL SETUSER ann on nopass +@all; CLIENT ID").substring(1);
    assertEquals(
        "-NOPERM REDIRECT needs a connection of the same user",
        ask(cache, "AUTH ann any; CLIENT TRACKING ON REDIRECT " + id));
  }

  @Test
  void tellsAtOnceThatARedirectIsBroken() throws IOException {
    String id = ask(writer, "CLIENT ID").substring(1);
    ask(cache, "CLIENT TRACKING ON BCAST REDIRECT " + id);
    writer.close();
    assertEquals("push[tracking-redir-broken, :" + id + "]", cache.reply());
    assertTrue(ask(cache, "CLIENT INFO").matches("(?s).* flags=tRB .* redir=" + id + " .*"));
    assertTrue(ask(cache, "CLIENT TRACKINGINFO").contains("broken_redirect"));
  }
}
