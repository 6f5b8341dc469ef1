package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A {@code close_notify} is a half-close, whether the client also closes its side of TCP or not.
 */
@Tag("full")
final class TlsHalfCloseTest extends TlsFixture {
  static Stream<Arguments> clients() {
    return Stream.of(Setup.ECDSA, Setup.MUTUAL)
        .flatMap(setup ->
            Stream.of("TLSv1.2", "TLSv1.3")
                .flatMap(protocol ->
                    Stream.of(false, true).map(fin -> Arguments.of(setup, protocol, fin))));
  }

  @ParameterizedTest
  @MethodSource("clients")
  void theRepliesStillCome(Setup setup, String protocol, boolean sendsFin) throws IOException {
    restartWith(setup);
    try (SSLSocket operator = encrypt(plain());
        Socket plain = plain()) {
      ask(operator, "RPUSH jobs job");
      ask(operator, "SETRANGE large 499999 x");
      SSLSocket worker = connect(plain, protocol, sendsFin);

      loop.await(() -> sendAndEnd(worker, "LPOP jobs\r\nGET large\r\n"));

      ReplyText replies = new ReplyText(worker.getInputStream());
      assertEquals("job", replies.next());
      assertEquals(500_000, replies.next().length());
      assertEquals(-1, worker.getInputStream().read());
      assertEquals(-1, plain.getInputStream().read());
    }
  }

  @ParameterizedTest
  @MethodSource("clients")
  void aBlockedClientHasLeft(Setup setup, String protocol, boolean sendsFin) throws IOException {
    restartWith(setup);
    try (SSLSocket operator = encrypt(plain());
        Socket plain = plain()) {
      SSLSocket worker = connect(plain, protocol, sendsFin);
      worker.getOutputStream().write("BLPOP jobs 0\r\nSET done 1\r\n".getBytes(UTF_8));
      awaitUntil("it blocks", () -> count(operator, "blocked_clients") == 1);

      worker.shutdownOutput();

      awaitUntil("it is freed", () -> count(operator, "connected_clients") == 1);
      assertEquals("nil array", new ReplyText(worker.getInputStream()).next());
      assertEquals(":1", ask(operator, "RPUSH jobs job"));
      assertEquals("job", ask(operator, "LPOP jobs"));
      assertEquals(":0", ask(operator, "EXISTS done"));
      assertEquals(1, count(operator, "guard_blocked"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"ECDSA", "MUTUAL"})
  void aRenegotiationEndsTheConnection(Setup setup) throws IOException {
    restartWith(setup);
    try (Socket plain = plain()) {
      SSLSocket client = connect(plain, "TLSv1.2", true);
      assertEquals("+PONG", ask(client, "PING"));

      assertThrows(
          IOException.class,
          () -> {
            client.startHandshake();
            ask(client, "PING");
          });
    }
  }

  private SSLSocket connect(Socket plain, String protocol, boolean sendsFin) throws IOException {
    SSLSocket socket = encrypt(plain, sendsFin);
    socket.setEnabledProtocols(new String[] {protocol});
    socket.startHandshake();
    return socket;
  }

  private static void sendAndEnd(SSLSocket socket, String requests) {
    try {
      socket.getOutputStream().write(requests.getBytes(UTF_8));
      socket.shutdownOutput();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
