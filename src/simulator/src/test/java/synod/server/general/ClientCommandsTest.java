package synod.server.general;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

final class ClientCommandsTest extends SimulatedFixture {
  private static final String LIBRARY =
      """
      #!lua name=jobs
      redis.register_function('pop', function() return redis.call('lpop', 'a') end)
      redis.register_function{
        function_name='Look', callback=function() return 7 end, flags={'no-writes'}}
      """;

  /** Sends requests, and returns the last reply. */
  private static String say(TestClient client, String requests) {
    String reply = "";
    for (String request : requests.split("; ", -1)) {
      reply = client.call(request.split(" ", -1)).reply();
    }
    return reply;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SUBSCRIBE news                    | [subscribe, news, :1]
          PSUBSCRIBE n*; PUNSUBSCRIBE       | [punsubscribe, n*, :0]
          WATCH a; MULTI; GET a; TIME; DISCARD | +OK
          WATCH a; MULTI; GET a; EXEC       | [1]
          XREAD BLOCK 1 STREAMS s 0         | nil array
          EVAL_RO return(7) 0               | :7
          CONFIG SET timeout 0              | +OK
          """)
  void aPauseOfWritesLetsAllElsePass(String requests, String reply) {
    TestClient client = connect();
    say(client, "SET a 1; CLIENT PAUSE 600000 WRITE");

    assertEquals(reply, say(client, requests));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MULTI; GET a; LPOP a | EXEC
          PING                 | BLPOP a 0
          PING                 | FCALL pop 0
          PING                 | EVAL redis.call('lpop','a') 0
          """)
  void aPauseOfWritesHoldsEachFormOfThem(String before, String write) {
    TestClient operator = connect();
    TestClient client = connect();
    client.call("FUNCTION", "LOAD", LIBRARY).reply();
    say(client, "RPUSH a job; " + before);
    say(operator, "CLIENT PAUSE 600000 WRITE");
    client.call(write.split(" ", -1));
    assertEquals(":1", say(operator, "LLEN a"));

    say(operator, "CLIENT UNPAUSE");

    client.reply();
    assertEquals(":0", say(operator, "LLEN a"));
  }

  @Test
  void aPauseOfWritesLetsScriptsPassThatCannotWrite() {
    String script = "#!lua flags=no-writes\nreturn 7";
    TestClient client = connect();
    client.call("FUNCTION", "LOAD", LIBRARY).reply();
    say(client, "CLIENT PAUSE 600000 WRITE");

    String hash = client.call("SCRIPT", "LOAD", script).reply();

    assertEquals(":7", client.call("eval", script, "0").reply());
    assertEquals(":7", say(client, "EVALSHA " + hash + " 0"));
    assertEquals(":7", say(client, "FCALL lOOK 0"));
    assertEquals("[:7, :7]", say(client, "MULTI; FCALL look 0; EVALSHA " + hash + " 0; EXEC"));
    assertEquals("+OK", say(client, "SCRIPT FLUSH"));
  }

  private static long field(TestClient client, String name) {
    return Long.parseLong(say(client, "INFO").replaceAll("(?s).*\n" + name + ":(\\d+).*", "$1"));
  }

  @Test
  void subscriptionsAreConfirmedWhileRepliesAreOff() {
    TestClient client = connect();
    client.call("CLIENT", "REPLY", "OFF").call("SUBSCRIBE", "a").call("PING");
    client.call("UNSUBSCRIBE").call("GET", "a").call("CLIENT", "REPLY", "ON");

    List<String> replies = new ArrayList<>();
    for (String got = client.reply(); !got.equals("+OK"); got = client.reply()) {
      replies.add(got);
    }

    assertEquals(List.of("[subscribe, a, :1]", "[unsubscribe, a, :0]"), replies);
  }

  @Test
  void aClientHasLeftAfterItsQuitAlthoughItKeepsItsSocket() {
    TestClient leaving = connect();
    TestClient other = connect();
    assertEquals("+OK", say(leaving, "CLIENT SETNAME leaving; SUBSCRIBE news; QUIT"));
    assertTrue(leaving.isClosedByServer());

    assertFalse(say(other, "CLIENT LIST").contains("leaving"));
    assertEquals(1, field(other, "connected_clients"));
    assertEquals(0, field(other, "pubsub_channels"));
  }

  @Test
  void infoCountsChangesScriptsAndTheKeysThatClientsWaitFor() {
    TestClient worker = connect();
    TestClient client = connect();
    say(client, "MSET b 1 c 1; GET a; SCRIPT LOAD return(1); EVAL return(2) 0");
    assertEquals(2, field(client, "rdb_changes_since_last_save"));
    assertEquals(2, field(client, "number_of_cached_scripts"));

    beginWait(worker, "BLPOP", "urgent", "other", "0");
    assertEquals(2, field(client, "total_blocking_keys"));
    say(client, "RPUSH urgent job");
    worker.reply();
    assertEquals(0, field(client, "total_blocking_keys"));
  }
}
