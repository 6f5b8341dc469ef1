package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.fixtures.Waits.awaitUntil;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("full")
final class TlsHandshakesTest extends TlsFixture {
  private static final int CLIENTS = 20;

  /** The first byte of a record. */
  private static final int ALERT = 21;

  private static final int HANDSHAKE = 22;

  private final CompletableFuture<Void> workerGoesOn = new CompletableFuture<>();

  @AfterEach
  void releaseWorker() {
    workerGoesOn.complete(null);
  }

  private void holdWorker() {
    server.tls().orElseThrow().worker().execute(workerGoesOn::join);
  }

  @Test
  void theHandshakeOfAClientThatGivesUpIsDroppedAndTheOthersWait() throws IOException {
    restartWith(Setup.ECDSA);
    try (SSLSocket operator = encrypt(plain())) {
      assertEquals(0, count(operator, "guard_tls_queue"));
      holdWorker();
      List<Socket> patient = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        patient.add(greeting());
        greeting().close();
      }

      awaitUntil("all are dropped", () -> count(operator, "guard_tls_queue") == CLIENTS);
      awaitUntil("they are freed", () -> count(operator, "connected_clients") == CLIENTS + 1);

      releaseWorker();
      for (Socket socket : patient) {
        try (socket) {
          assertEquals(HANDSHAKE, socket.getInputStream().read());
        }
      }
      assertEquals(CLIENTS, count(operator, "guard_tls_queue"));
    }
  }

  private Socket greeting() throws IOException {
    Socket socket = plain();
    socket.getOutputStream().write(hello());
    return socket;
  }

  /** A resumed handshake has no certificate, so the server sends much less. */
  @ParameterizedTest
  @CsvSource({
    "ECDSA,   TLSv1.3", "ECDSA,   TLSv1.2",
    "ED25519, TLSv1.3", "ED25519, TLSv1.2",
    "MUTUAL,  TLSv1.3", "MUTUAL,  TLSv1.2"
  })
  void aClientResumesItsSession(Setup setup, String protocol) throws IOException {
    restartWith(setup);

    long full = bytesOfAHandshake(protocol);
    long resumed = bytesOfAHandshake(protocol);

    assertTrue(resumed < full - 300, resumed + " bytes after " + full);
  }

  private long bytesOfAHandshake(String protocol) throws IOException {
    try (Counting plain = new Counting(server.port());
        SSLSocket socket = encrypt(plain)) {
      socket.setEnabledProtocols(new String[] {protocol});
      socket.startHandshake();
      long bytes = plain.received;
      String large = "x".repeat(50_000);
      assertEquals(large, ask(socket, "ECHO " + large));
      return bytes;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHelloMayComeInSeveralRecords(Setup setup) throws IOException {
    restartWith(setup);
    byte[] hello = hello();
    try (Socket socket = plain()) {
      socket.setTcpNoDelay(true);

      for (int from = 5; from < hello.length; from += 100) {
        byte[] piece = Arrays.copyOfRange(hello, from, Math.min(from + 100, hello.length));
        socket.getOutputStream().write(new byte[] {HANDSHAKE, 3, 3, 0, (byte) piece.length});
        socket.getOutputStream().write(piece);
      }

      assertEquals(HANDSHAKE, socket.getInputStream().read());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aWrongHelloGetsAnAlertAndNoPlaintext(Setup setup) throws IOException {
    restartWith(setup);
    try (Socket wrongMessage = plain();
        Socket noRecord = plain()) {
      wrongMessage.getOutputStream().write(new byte[] {HANDSHAKE, 3, 3, 0, 4, 1, 0, 0, 0});
      noRecord.getOutputStream().write("\026PING\r\n".getBytes(UTF_8));

      byte[] alert = wrongMessage.getInputStream().readAllBytes();
      assertEquals(List.of(ALERT, 7), List.of((int) alert[0], alert.length));
      assertTrue(noRecord.getInputStream().readAllBytes().length <= alert.length);
    }
  }

  @Test
  @Tag("limits")
  void aClientThatStopsInItsHandshakeIsClosed() throws IOException {
    restartWith(Setup.ECDSA);
    try (SSLSocket operator = encrypt(plain());
        Socket afterHello = greeting();
        Socket inHello = plain()) {
      operator.startHandshake();
      inHello.getOutputStream().write(hello(), 0, 50);

      assertEquals(HANDSHAKE, afterHello.getInputStream().readAllBytes()[0]);
      assertEquals(-1, inHello.getInputStream().read());
      assertEquals(2, count(operator, "guard_login"));
    }
  }

  /** Thousands of handshakes before it can take longer than a client has for its login. */
  @Test
  @Tag("limits")
  void theWaitForAHandshakeIsNoPartOfTheTimeForALogin() throws IOException {
    restartWith(Setup.ECDSA, Optional.of("secret"));
    holdWorker();
    try (Socket patient = greeting();
        Socket silent = plain()) {
      assertEquals(-1, silent.getInputStream().read());

      releaseWorker();

      assertEquals(HANDSHAKE, patient.getInputStream().read());
    }
  }

  private static final class Counting extends Socket {
    long received;

    Counting(int port) throws IOException {
      super(InetAddress.getLoopbackAddress(), port);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          int read = super.read(bytes, offset, length);
          received += Math.max(0, read);
          return read;
        }
      };
    }
  }
}
