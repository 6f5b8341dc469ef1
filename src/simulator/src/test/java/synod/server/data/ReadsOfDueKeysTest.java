package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/** Keys have become due at the leader, and no slot has ended them yet. */
final class ReadsOfDueKeysTest extends SimulatedFixture {
  private TestClient client;

  @BeforeEach
  void setKeys() {
    client = connect();
    replies("SET due v PX 1000; XADD stream 1-1 f v; PEXPIRE stream 1000");
    replies("HSET hash due v stays v; HPEXPIRE hash 1000 FIELDS 1 due; SET stays v PX 9000");
  }

  private String replies(String pipeline) {
    client.send(pipeline.replace("; ", "\r\n") + "\r\n");
    List<String> replies = new ArrayList<>();
    for (int i = pipeline.split("; ", -1).length; i > 0; i--) {
      replies.add(client.reply());
    }
    return String.join(" ", replies);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET stays; PTTL stays; HGET hash stays; GET none | v :7000 v nil            | 0
          WATCH stays                                      | +OK                      | 0
          GET due                                          | nil                      | 1
          GET stays; GET due; PING; HLEN hash; DBSIZE      | v nil +PONG :1 :2        | 1
          GET due; SET due new; GET due                    | nil +OK new              | 2
          WATCH hash; MULTI; HLEN hash; EXEC               | +OK +OK +QUEUED [:1]     | 2
          WATCH due; MULTI; SET due new; EXEC              | +OK +OK +QUEUED [+OK]    | 3
          XREAD BLOCK 1 STREAMS stream 0                   | nil array                | 1
          BLPOP due 0.001                                  | nil array                | 1
          CLUSTER COUNTKEYSINSLOT 0; SYNOD READY           | :0 +OK                   | 1
          """)
  void onlyAReadThatMeetsOneTakesASlot(String pipeline, String replies, int slots) {
    leap(2000);
    long before = loggedCommands();

    assertEquals(replies, replies(pipeline).replaceAll(":69\\d\\d", ":7000"));
    assertEquals(slots, loggedCommands() - before);
  }

  @Test
  void anExplanationCountsFromTheLeadersTime() {
    leap(2000);

    assertTrue(replies("SYNOD EXPLAIN KEY stays").matches("(?s).*left, (7000|69\\d\\d),.*"));
    assertTrue(replies("SYNOD EXPLAIN KEY due").startsWith("[version, 0"));
  }

  @Test
  void aSlowReadRunsAgainIfItMeetsOneAtItsEnd() {
    replies("EVAL \"for i = 1, 9000 do redis.call('set', 'a' .. i, i) end\" 0");
    replies("EVAL \"for i = 1, 9000 do redis.call('set', 'b' .. i, i) end\" 0");
    replies("EVAL \"for i = 1, 9000 do redis.call('set', 'c' .. i, i) end\" 0");
    leap(2000);

    assertEquals("[stays] v", replies("KEYS s*; GET stays"));
  }

  @Test
  void aReadThatGetsNoSlotFailsInItsPlace() {
    leap(2000);
    tap.hold();
    client.send("GET due\r\nPING\r\n");
    assertHeld(1);
    tap.releaseOldest();
    assertHeld(1);
    tap.endWith(NotDone.of(Cause.NO_QUORUM));
    tap.releaseAll();

    assertTrue(client.reply().startsWith("-BUSY no quorum"));
    assertEquals("+PONG", client.reply());
  }
}
