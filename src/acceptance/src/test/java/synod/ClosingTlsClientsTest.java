package synod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.fixtures.Waits;
import synod.server.TlsFixture;

/** The server finds the end of the handshake, the requests and the end of the input at once. */
@Tag("full")
final class ClosingTlsClientsTest extends TlsFixture {
  private static final int WRITES = 1500;

  @ParameterizedTest
  @CsvSource({
    "ECDSA,   false", "ECDSA,   true",
    "ED25519, false", "ED25519, true",
    "MUTUAL,  false", "MUTUAL,  true"
  })
  void requestsBehindTheHandshakeRun(Setup setup, boolean resets) throws IOException {
    restartWith(setup);

    try (Delaying plain = new Delaying(server.port())) {
      encrypt(plain).getOutputStream().write("INCR n\r\n".repeat(WRITES).getBytes(UTF_8));
      plain.setSoLinger(resets, 0);
      loop.await(plain::sendAndClose);
    }

    try (SSLSocket reader = encrypt(plain())) {
      boolean mayLose = setup == Setup.MUTUAL && resets;
      Waits.awaitUntil(
          "all writes, or a count of their loss",
          () ->
              ask(reader, "GET n").equals("" + WRITES)
                  || (mayLose && ask(reader, "INFO stats").contains("guard_handshake:1")));
      Waits.awaitUntil("it is freed", () -> ask(reader, "CLIENT LIST").lines().count() == 1);
    }
  }

  /** Keeps all that follows the client's hello. */
  private static final class Delaying extends Socket {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final OutputStream wire;
    private boolean hasGreeted;

    Delaying(int port) throws IOException {
      super(InetAddress.getLoopbackAddress(), port);
      setTcpNoDelay(true);
      wire = super.getOutputStream();
    }

    @Override
    public OutputStream getOutputStream() {
      return new OutputStream() {
        @Override
        public void write(int oneByte) {
          kept.write(oneByte);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          (hasGreeted ? kept : wire).write(bytes, offset, length);
          hasGreeted = true;
        }
      };
    }

    void sendAndClose() {
      try {
        kept.writeTo(wire);
        close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
