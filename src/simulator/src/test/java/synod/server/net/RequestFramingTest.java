package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.SimulatedFixture;
import synod.server.TestClient;

final class RequestFramingTest extends SimulatedFixture {

  @Test
  void readsARequestByteByByte() {
    TestClient client = connect();
    frame("SET", "k", "v\r\nw").chars().forEach(each -> client.send(Character.toString(each)));

    assertEquals("+OK", client.reply());
    assertEquals("v\r\nw", client.call("get", "k").reply());
  }

  @Test
  void storesAValueOfTheMaximumSize() {
    TestClient client = connect();
    String value = "\r\n\0x".repeat(MIB / 4);

    assertEquals("+OK", client.call("SET", "k", value).reply());
    assertEquals(value, client.call("GET", "k").reply());
  }

  @Test
  void refusesALargerValueAndKeepsTheConnection() {
    TestClient client = connect();
    client.call("SET", "k", "x".repeat(MIB + 1));

    assertEquals(
        "-ERR argument of 1048577 bytes, at most 1048576 are stored (clients.max-value)",
        client.reply());
    assertEquals("nil", client.call("GET", "k").reply());
  }

  @Test
  void refusesARequestOfTooManyBytesAndKeepsTheConnection() {
    TestClient client = connect();
    String value = "x".repeat(MIB);

    client.call("MSET", "a", value, "b", value, "c", value, "d", value);

    assertEquals(
        "-ERR request of more than 4194304 bytes, send it in parts (links.max-message)",
        client.reply());
    assertEquals(":0", client.call("DBSIZE").reply());
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "DEL", "EXISTS", "MGET"})
  void refusesAKeyThatIsTooLong(String command) {
    TestClient client = connect();
    client.call(command, "k".repeat(65)).call(command, "k".repeat(64)).call("PING");

    assertEquals("-ERR key of 65 bytes, at most 64 are taken (clients.max-key)", client.reply());
    client.reply();
    assertEquals("+PONG", client.reply());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*1\\r\\n$-1\\r\\n | invalid bulk length",
        "*2147483648\\r\\n | invalid multibulk length",
        "*9999999999999999999\\r\\n | invalid multibulk length",
        "*1\\r\\n*1\\r\\n | expected '$', got '*'",
        "*1\\r\\nPING\\r\\n | expected '$', got 'P'",
        "*1\\r\\n\\r\\n | expected '$'",
        "*1\\r\\n$-10\\r\\n | invalid bulk length",
        "*1\\r\\n$x\\r\\n | invalid bulk length",
        "*\\r\\n | invalid multibulk length",
        "*1 \\r\\n | invalid multibulk length",
        "*-\\r\\n | invalid multibulk length",
        "$4\\r\\nPING\\r\\n | expected '*', got '$'",
        "*x\\r\\n | ''",
        "*11111111111111111111111111111111 | ''",
        "*1\\r\\n$4\\r\\nPINGxx | ''",
        "PING \"x\\r\\n | unbalanced quotes in request",
        "+OK\\r\\n | expected '*'",
        "Host: localhost\\r\\n | this is no web server",
      })
  void answersAMalformedFrameWithAnErrorAndClosesOnlyThatConnection(String bytes, String why) {
    TestClient broken = connect();
    TestClient other = connect();
    broken.call("PING").send(bytes.replace("\\r\\n", "\r\n"));

    assertEquals("+PONG", broken.reply());
    String error = broken.reply();
    assertTrue(error.startsWith("-ERR Protocol error: " + why), error);
    assertTrue(broken.isClosedByServer());
    assertEquals("+PONG", other.call("PING").reply());
  }

  @Test
  void ignoresRequestsBehindAMalformedFrame() {
    tap.hold();
    TestClient client = connect();
    client.call("SET", "a", "1").send("*x\r\n");
    assertHeld(1);
    client.call("SET", "b", "1");
    tap.releaseAll();

    assertEquals("+OK", client.reply());
    assertTrue(client.reply().startsWith("-ERR Protocol error"));
    assertTrue(client.isClosedByServer());
    assertEquals(1, replica.status().keys());
  }

  @Test
  void acceptsTypedLines() {
    TestClient client = connect();
    client.send("\nset a \"b\\n\\x41 c\"\r\n  get   a\nPI").send("NG\n*1\r\n$4\r\nPING\r\n");

    assertEquals("+OK", client.reply());
    assertEquals("b\nA c", client.reply());
    assertEquals("+PONG", client.reply());
    assertEquals("+PONG", client.reply());
  }

  @Test
  void ignoresEmptyRequests() {
    TestClient client = connect();
    assertEquals("+PONG", client.send("*0\r\n*-1\r\n*-10\r\n\r\n\n").call("PING").reply());
  }

  @Test
  void answersQuitBeforeItCloses() {
    TestClient client = connect();
    client.send(frame("QUIT") + frame("SET", "k", "v"));

    assertEquals("+OK", client.reply());
    assertTrue(client.isClosedByServer());
    assertEquals(0, replica.status().keys());
  }
}
