package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A web page can make a browser on the same machine send requests to the server. */
final class WebPageTest extends SimulatedFixture {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET / HTTP/1.1\r\nhost: x",
        "POST / HTTP/1.1\r\nHost: x",
        "PUT / HTTP/1.1\r\nhost: x",
        "DELETE / HTTP/1.1\r\nhOsT: x",
        "PATCH / HTTP/1.1\r\nhost:x",
        "OPTIONS * HTTP/1.1\r\nhost: x",
        "HEAD /?q HTTP/1.0",
        "put / http/1.1\r\nhost: x",
        "SET /a HTTP/1.1\r\nhost: x",
        "DEL /a HTTP/1.1\r\nhost: x",
        "CONNECT a:1 HTTP/1.1",
        "PRI * HTTP/2.0",
        " PUT\t/ HTTP/1.1 ",
        "host: x",
        "HOST:x",
        "content-type: text/plain",
        "X-Any:"
      })
  void closesAnHttpConnectionAtItsFirstLine(String head) {
    for (String end : new String[] {"\r\n", "\n"}) {
      try (TestClient page = connect()) {
        page.send(head + end + end + "SET a 1" + end + "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n");

        assertEquals("-ERR Protocol error: this is no web server", page.reply());
        assertTrue(page.isClosedByServer());
      }
    }
    assertEquals(0, replica.status().keys());
  }

  /** A hostile site chooses the session ticket, so it can put commands into the handshake. */
  @Test
  void closesATlsConnectionAtItsHandshake() {
    try (TestClient page = connect()) {
      page.send("\u0016\u0003\u0001\u0002\u0000\u0001\u0000\r\nSET a 1\r\n");

      assertEquals("-ERR Protocol error: this port does not speak TLS", page.reply());
      assertTrue(page.isClosedByServer());
    }
    assertEquals(0, replica.status().keys());
  }

  @Test
  void warnsOfHttpOnce() {
    for (int i = 0; i < 3; i++) {
      closesAnHttpConnectionAtItsFirstLine("PUT / HTTP/1.1");
    }

    List<String> log = takeLog();
    assertEquals(1, log.size(), log::toString);
    assertTrue(log.get(0).contains("HTTP"), log::toString);
  }

  @Test
  void acceptsColonsAndSlashesInCommands() {
    TestClient client = connect();
    assertEquals("+OK", client.send("SET host: /\r\n").reply());
    assertEquals("/", client.send("GET host:\r\n").reply());
    assertEquals("+OK", client.call("SET", "/", "HTTP/1.1").reply());
    assertEquals(
        "-ERR unknown command 'host:', with args beginning with: 'x' ",
        client.call("host:", "x").reply());
  }
}
