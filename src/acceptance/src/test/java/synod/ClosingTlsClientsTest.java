package synod;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.fixtures.Waits;
import synod.server.ExampleSettings;
import synod.server.ReplyText;
import synod.server.Server;
import synod.server.ServerFixture;
import synod.server.call.ServerSettings.Access;
import synod.server.call.ServerSettings.Encryption;
import synod.tls.PemFiles;
import synod.tools.certificates.Certificates;

/** The server finds the end of the handshake, the requests and the end of the input at once. */
@Tag("full")
final class ClosingTlsClientsTest extends ServerFixture {
  private static final int WRITES = 1500;

  private PemFiles ofClient = PemFiles.ofClient(Path.of(""));

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void requestsBehindTheHandshakeRun(boolean isMutual, boolean resets, @TempDir Path directory)
      throws IOException {
    restartWithTls(Certificates.in(directory, 1), isMutual);

    try (Delaying plain = new Delaying(server.port())) {
      encrypt(plain).getOutputStream().write("INCR n\r\n".repeat(WRITES).getBytes(UTF_8));
      plain.setSoLinger(resets, 0);
      loop.await(plain::sendAndClose);
    }

    try (SSLSocket reader = encrypt(new Socket(InetAddress.getLoopbackAddress(), server.port()))) {
      boolean mayLose = isMutual && resets;
      Waits.awaitUntil(
          "all writes, or a count of their loss",
          () ->
              ask(reader, "GET n").equals("" + WRITES)
                  || (mayLose && ask(reader, "INFO stats").contains("guard_handshake:1")));
      Waits.awaitUntil("it is freed", () -> ask(reader, "CLIENT LIST").lines().count() == 1);
    }
  }

  private void restartWithTls(Path certificates, boolean isMutual) {
    Encryption encryption = new Encryption(PemFiles.ofReplica(certificates, 1), isMutual);
    Access access = new Access(false, Optional.empty(), Optional.empty(), Optional.of(encryption));
    ofClient = PemFiles.ofClient(certificates);
    server.close();
    server =
        Server.open(
            ExampleSettings.of(limits(), ExampleSettings.DEFAULTS.monitoring(), access),
            loop,
            replica);
  }

  private SSLSocket encrypt(Socket plain) throws IOException {
    return (SSLSocket)
        ofClient.load().getSocketFactory().createSocket(plain, "127.0.0.1", server.port(), true);
  }

  private static String ask(Socket socket, String request) throws IOException {
    socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
    return new ReplyText(socket.getInputStream()).next();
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
