package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings;

/** A client that writes everything before it reads still receives the last reply. */
@Tag("full")
final class LastReplyTest extends ServerFixture {

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 16 * MIB, 16 * 1024, 64);
  }

  @Test
  void refusesARequestOfTooManyArgumentsAndKeepsTheConnection() throws IOException {
    String[] arguments = new String[500_001];
    Arrays.fill(arguments, "k");
    arguments[0] = "DEL";
    try (RawClient client = new RawClient(server)) {
      client.call("SET", "k", "1").call(arguments).call("GET", "k");

      assertEquals("+OK", client.reply());
      assertEquals(
          "-ERR request of 500001 arguments, at most 16384 are taken (clients.max-arguments)",
          client.reply());
      assertEquals("1", client.reply());
    }
  }

  @Test
  void refusesAHugeValueAndKeepsTheConnection() throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.call("SET", "k", "x".repeat(40 * MIB)).call("GET", "k");

      assertEquals(
          "-ERR argument of 41943040 bytes, at most 1048576 are stored (clients.max-value)",
          client.reply());
      assertEquals("nil", client.reply());
    }
  }

  /** A close with unread input would reset the connection, and the client would lose the reply. */
  @ParameterizedTest
  @ValueSource(
      strings = {"*x\r\n", "*1\r\n$-5\r\n", "*1\r\n$999999999999\r\n", "PUT / HTTP/1.1\r\n"})
  void aClientThatKeepsWritingReadsTheError(String broken) throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.send(broken).send("SET k 1\r\n" + "x".repeat(20 * MIB)).send("more");

      String error = client.reply();
      assertTrue(error.startsWith("-ERR Protocol error: "), error);
      assertTrue(client.isClosedByServer());
      assertEquals(0, replica.status().keys());
    }
  }

  @Test
  void aClientThatKeepsWritingReadsTheReplyToQuit() throws IOException {
    try (RawClient client = new RawClient(server)) {
      client.call("QUIT").call("SET", "k", "x".repeat(MIB)).call("SET", "k", "x".repeat(MIB));

      assertEquals("+OK", client.reply());
      assertTrue(client.isClosedByServer());
      assertEquals(0, replica.status().keys());
    }
  }

  @Test
  void closesConnectionsThatTheClientLeavesOpen() throws IOException {
    try (RawClient silent = new RawClient(server);
        RawClient other = new RawClient(server)) {
      assertEquals("+OK", silent.call("QUIT").reply());
      assertTrue(silent.isClosedByServer());

      awaitUntil(
          "only one connection is open",
          () -> other.call("INFO", "clients").reply().contains("connected_clients:1\r"));
      awaitUntil("the server has closed its socket", () -> !takesBytes(silent));
    }
  }

  private static boolean takesBytes(RawClient client) {
    try {
      client.send("x");
      return true;
    } catch (IOException reset) {
      return false;
    }
  }
}
