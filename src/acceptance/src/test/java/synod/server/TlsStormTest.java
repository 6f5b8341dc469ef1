package synod.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.fixtures.Waits;

/**
 * More clients connect at once than the server can serve within their timeout, and they retry. A
 * client is in when its hello is answered: whole handshakes would make the test slower than the
 * server.
 */
@Tag("full")
@Tag("limits")
final class TlsStormTest extends TlsFixture {
  private static final int CLIENTS = 1000;
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private final List<Attempt> waiting = new ArrayList<>();
  private int attempts;

  private record Attempt(SocketChannel socket, long since) {}

  @ParameterizedTest
  @EnumSource(names = {"ECDSA", "MUTUAL"})
  void allGetInAndFewHandshakesAreWasted(Setup setup) throws IOException {
    restartWith(setup);
    byte[] hello = hello();
    try (SSLSocket operator = encrypt(plain())) {
      operator.startHandshake();
      while (waiting.size() < CLIENTS) {
        connect(hello);
      }

      Waits.awaitUntil(() -> waiting.size() + " clients are not in", () -> poll(hello));

      Waits.awaitUntil("all are freed", () -> count(operator, "connected_clients") == 1);
      long handshakes = attempts - count(operator, "guard_tls_queue");
      assertTrue(handshakes < 2 * CLIENTS, handshakes + " handshakes for " + attempts);
      assertEquals(0, count(operator, "rejected_connections"));
    }
  }

  private void connect(byte[] hello) throws IOException {
    SocketChannel socket =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
    socket.write(ByteBuffer.wrap(hello));
    socket.configureBlocking(false);
    waiting.add(new Attempt(socket, System.nanoTime()));
    attempts++;
  }

  /** Returns whether all clients are in. */
  private boolean poll(byte[] hello) throws IOException {
    List<Attempt> open = List.copyOf(waiting);
    waiting.clear();
    for (Attempt attempt : open) {
      if (attempt.socket().read(ByteBuffer.allocate(1)) > 0) {
        attempt.socket().close();
      } else if (System.nanoTime() - attempt.since() > TIMEOUT.toNanos()) {
        attempt.socket().close();
        connect(hello);
      } else {
        waiting.add(attempt);
      }
    }
    return waiting.isEmpty();
  }
}
