package synod.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

/** Transactions and scripts of one client. */
final class TransactionCommandsTest extends SimulatedFixture {

  @Test
  void runsATransactionThatComesInOneWrite() {
    TestClient client = connect();
    client.send(
        frame("WATCH", "a")
            + frame("GET", "a")
            + frame("MULTI")
            + frame("SET", "a", "1")
            + frame("GET", "a")
            + frame("EXEC")
            + frame("GET", "a"));

    for (String reply : List.of("+OK", "nil", "+OK", "+QUEUED", "+QUEUED", "[+OK, 1]", "1")) {
      assertEquals(reply, client.reply());
    }
    assertEquals(2, loggedCommands(), "one for the missing key, one for EXEC");
  }

  @Test
  void anotherClientsChangeOfAWatchedKeyEndsATransaction() {
    TestClient client = connect();
    TestClient other = connect();
    client.call("WATCH", "a").reply();
    client.call("MULTI").reply();
    client.call("SET", "a", "1").reply();
    other.call("SET", "a", "2").reply();

    assertEquals("nil array", client.call("EXEC").reply());
    assertEquals("2", client.call("GET", "a").reply());
  }

  /** A client that pipelines has not seen the error, and must not write without its guard. */
  @Test
  void aWatchBeyondTheMemoryForClientsRefusesItsTransaction() {
    startWithClientMemory(4 * MIB);
    TestClient client = connect();
    String reply = "+OK";
    for (int i = 0; i < 6 && reply.equals("+OK"); i++) {
      reply = client.call("WATCH", "k".repeat(MIB - 1) + i).reply();
    }
    assertTrue(reply.startsWith("-ERR the watched keys take too much memory"), reply);

    for (String expected : List.of("-EXECABORT", "[+OK]")) {
      client.call("MULTI").reply();
      client.call("SET", "a", "1").reply();
      assertTrue(client.call("EXEC").reply().startsWith(expected));
    }
  }

  /** The script runs while its reply is written, between the replies to other requests. */
  @Test
  void aReadPastALimitLosesNoOtherReply() {
    TestClient client = connect();
    client.send(
        frame("SET", "a", "1")
            + frame("EVAL_RO", "for i = 1, 400000 do redis.log(1, 'x') end return 1", "0")
            + frame("GET", "a"));

    assertEquals("+OK", client.reply());
    assertTrue(client.reply().startsWith("-"));
    assertEquals("1", client.reply());
  }

  @Test
  void boundsTheMemoryOfQueuedCommands() {
    String large = "x".repeat(MIB - 1);
    TestClient client = connect();
    client.call("MULTI").reply();
    for (int i = 0; i < 3; i++) {
      assertEquals("+QUEUED", client.call("SET", "a", large).reply());
    }
    assertEquals("+QUEUED", client.call("SET", "a", "x").reply());
    assertTrue(
        client
            .call("SET", "a", large)
            .reply()
            .startsWith("-ERR a transaction counts as one request of more"));
    assertTrue(client.call("EXEC").reply().startsWith("-EXECABORT"));
    assertEquals("nil", client.call("GET", "a").reply());
  }
}
