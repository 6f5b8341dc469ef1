package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** Which requests of a connection reach the replica before the first one has its answer. */
final class RidingReadsTest extends SimulatedFixture {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          GET a; INCR a; GET a; INCR a; GET a                 | 5 | nil :1 1 :2 2
          HGET h f; HSET h f 1; EXPIRE h 9; HGET h f; DEL h   | 5 | nil :1 :1 1 :1
          INCR a; GET a; PING; SELECT 1; GET a; INCR a; GET a | 5 | :1 1 +PONG +OK nil :1 1
          GET a; MULTI; INCR a; EXEC; GET a; MULTI; INCR a; EXEC | 4 \
            | nil +OK +QUEUED [:1] 1 +OK +QUEUED [:2]
          GET a; MULTI; INCR a; DISCARD; UNWATCH; INCR a      | 2 | nil +OK +QUEUED +OK +OK :1
          GET a; EVAL "return redis.call('incr','a')" 0; GET a; DEL a | 4 | nil :1 1 :1
          INCR a; EVAL_RO "return redis.call('get','a')" 0; INCR a    | 3 | :1 1 :2
          INCR a; DBSIZE; KEYS *; OBJECT REFCOUNT a; DEL a    | 5 | :1 :1 [a] :1 :1
          GET a; EXEC; INCR a                                 | 1 | nil - :1
          GET a; INCR; INCR a                                 | 2 | nil - :1
          GET a; SYNOD STALE GET b; INCR a                    | 1 | nil [ :1
          RPUSH q x; LLEN q; BLPOP q 0; RPUSH q y             | 2 | :1 :1 [ :1
          GET a; WATCH a; MULTI; INCR a; EXEC                 | 1 | nil +OK +OK +QUEUED [:1]
          MULTI; SELECT 1; INCR a; EXEC; GET a                | 1 | +OK +QUEUED +QUEUED [ 1
          """)
  void startsAtOnce(String pipeline, int requests, String replies) {
    TestClient client = connect();
    tap.hold();
    client.send(pipeline.replace("; ", "\r\n") + "\r\n");
    assertHeld(requests);
    tap.releaseAll();

    for (String expected : replies.split(" ", -1)) {
      String reply = client.reply();
      boolean isOnlyTheType = expected.equals("-") || expected.equals("[");
      assertEquals(expected, isOnlyTheType ? reply.substring(0, 1) : reply);
    }
  }

  @Test
  void aReadRidesOnANumberedCommand() {
    TestClient client = connect();
    client.call("SYNOD", "SESSION", "OPEN").reply();
    tap.hold();
    client.send("GET a\r\nSYNOD DO 1 INCR a\r\n");
    assertHeld(2);
    tap.releaseNewest();

    assertEquals(List.of("nil", ":1"), replies(client, 2));
  }

  @Test
  void aWriteWaitsForReadsWithLargeReplies() {
    startWithClientMemory(64 * MIB);
    TestClient client = connect();
    client.call("SET", "k", "x".repeat(MIB)).reply();
    tap.hold();
    client.send("GET k\r\n".repeat(30) + "DEL k\r\n");
    assertHeld(30);
    tap.releaseAll();

    assertTrue(replies(client, 30).stream().allMatch(value -> value.length() == MIB));
    assertEquals(":1", client.reply());
  }

  @Test
  void readsOfAValueThatIsBeingMadeRideToo() {
    TestClient client = connect();
    tap.hold();
    client.send("SETRANGE k 500000 x\r\n" + "GET k\r\n".repeat(30) + "DEL k\r\n");
    assertHeld(32);
    tap.releaseAll();

    assertEquals(":500001", client.reply());
    assertTrue(replies(client, 30).stream().allMatch(value -> value.length() == 500_001));
    assertEquals(":1", client.reply());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          RENAME a b
          SETRANGE b 1000000 x
          EVAL "redis.call('set','b',('x'):rep(1000000))" 0
          MULTI; RENAME a b; EXEC
          MULTI; EVAL "redis.call('rename','a','b')" 0; EXEC
          """)
  void allReadsRideAfterAWriteOfUnknownSize(String write) {
    TestClient client = connect();
    tap.hold();
    client.send(write.replace("; ", "\r\n") + "\r\n" + "GET b\r\nAPPEND b y\r\n".repeat(20));

    assertHeld(1 + 40);
  }

  /** The read looks small until the rename is applied. Its client must not lose the items. */
  @Test
  void aLargeListCanBeTakenByRenameReadAndDelete() {
    TestClient client = connect();
    String fill = "for i = 1, 100 do redis.call('rpush', 'jobs', ('x'):rep(200000)) end";
    for (int i = 0; i < 5; i++) {
      client.call("EVAL", fill, "0").reply();
    }
    tap.hold();
    client.send("RENAME jobs taken\r\nLPOS taken y\r\nLLEN taken\r\nDEL taken\r\n");
    assertHeld(4);
    tap.releaseAll();

    assertEquals(List.of("+OK", "nil", ":500", ":1"), replies(client, 4));
  }

  @Test
  void aWriteAlsoOvertakesTheReadsOfAClientWithACache() {
    TestClient client = connect();
    client.call("HELLO", "3").reply();
    client.call("CLIENT", "TRACKING", "ON").reply();
    tap.hold();
    client.send("GET k\r\nSET k 1\r\n");
    assertHeld(2);
    tap.releaseAll();

    assertEquals("nil +OK push[invalidate, [k]]", String.join(" ", replies(client, 3)));
  }

  @Test
  void aRidingReadCountsOnceAsAHitOrAMiss() {
    TestClient client = connect();
    tap.hold();
    client.send("GET a\r\nINCR a\r\nGET a\r\nGET a\r\nDEL a\r\n");
    assertHeld(5);
    tap.releaseAll();
    replies(client, 5);

    String info = client.call("INFO", "stats").reply();
    assertTrue(info.contains("keyspace_hits:2\r") && info.contains("keyspace_misses:1\r"), info);
  }

  private static List<String> replies(TestClient client, int count) {
    List<String> replies = new ArrayList<>();
    while (replies.size() < count) {
      replies.add(client.reply());
    }
    return replies;
  }
}
