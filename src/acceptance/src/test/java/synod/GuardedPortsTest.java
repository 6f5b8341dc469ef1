package synod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.client.Access;
import synod.client.ClientSettings;
import synod.client.SynodClient;
import synod.config.BadSettings;
import synod.fixtures.FreePorts;
import synod.fixtures.Waits;
import synod.process.Await;
import synod.tls.PemFiles;
import synod.tools.certificates.Certificates;
import synod.transport.PeerPort;

/**
 * Three replicas that ask everybody for a certificate. Without one, nothing gets further than the
 * handshake, at any port.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class GuardedPortsTest {
  private static final int TIMEOUT_MS = (int) Waits.TIMEOUT.toMillis();
  private static final byte[] WORDS = "SYNOD STATUS\r\n".getBytes(UTF_8);

  private static final int END = -1;
  private static final int TLS_ALERT = 21;

  /** The ports of a replica. */
  private enum Port {
    ARTERY(0),
    LINK(1),
    CLIENT(2);

    private final int index;

    Port(int index) {
      this.index = index;
    }
  }

  private final List<Integer> ports = FreePorts.find(9);
  private final List<Synod> replicas = new ArrayList<>();
  private Path certificates = Path.of("");
  private Path strangers = Path.of("");

  @BeforeAll
  void start(@TempDir Path directory) throws BadSettings, IOException {
    certificates = Certificates.in(directory.resolve("certificates"), 3);
    strangers = Certificates.in(directory.resolve("strangers"), 1);
    Path file = directory.resolve("synod.conf");
    Files.writeString(
        file,
        IntStream.range(0, 3)
                .mapToObj(i ->
                    String.format(
                        Locale.ROOT,
                        "{ id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d,"
                            + " client-port = %d }",
                        i + 1,
                        port(i, Port.ARTERY),
                        port(i, Port.LINK),
                        port(i, Port.CLIENT)))
                .collect(Collectors.joining("\n", "replicas = [\n", "\n]\n"))
            + "tls { certificates = certificates, clients = mutual }\nstore.data = data\n");
    for (int id = 1; id <= 3; id++) {
      replicas.add(Synod.start(file, id));
    }
  }

  @AfterAll
  void stop() {
    replicas.forEach(Synod::close);
  }

  private int port(int replica, Port port) {
    return ports.get(3 * replica + port.index);
  }

  private SynodClient client(Access access) {
    return SynodClient.connect(
        ClientSettings.of(List.of("127.0.0.1:" + port(0, Port.CLIENT))).withAccess(access));
  }

  @Test
  void newCertificatesAreTakenOverByRunningReplicas() throws IOException {
    BigInteger before = serialNumber();

    Certificates.in(certificates, 3);

    Await.until("a new certificate", () -> !serialNumber().equals(before), before::toString);
    clientsWithACertificateAreServed();
  }

  private BigInteger serialNumber() {
    try (Socket plain = connect(Port.CLIENT);
        SSLSocket socket = encrypt(plain, PemFiles.ofClient(certificates))) {
      socket.startHandshake();
      Certificate shown = socket.getSession().getPeerCertificates()[0];
      return ((X509Certificate) shown).getSerialNumber();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void clientsWithACertificateAreServed() {
    try (SynodClient client = client(Access.OPEN.withCertificates(certificates))) {
      client.put("a", "1").join();
      assertEquals(2, client.increment("a", 1).join());
    }
  }

  @Test
  void aJavaClientLearnsThatItLacksTlsOrACertificate(@TempDir Path trusted) throws IOException {
    Files.copy(certificates.resolve("ca.pem"), trusted.resolve("ca.pem"));
    try (SynodClient plain = client(Access.OPEN);
        SynodClient unknown = client(Access.OPEN.withCertificates(trusted))) {
      var withoutTls = plain.lock("l", Waits.TIMEOUT).acquire();
      var withoutCertificate = unknown.lock("l", Waits.TIMEOUT).acquire();

      assertFailsWith("this port speaks TLS", withoutTls);
      assertFailsWith("certificate", withoutCertificate);
    }
  }

  private static void assertFailsWith(String cause, Future<?> request) {
    String text =
        assertThrows(ExecutionException.class, () -> request.get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
            .getMessage();
    assertTrue(text.contains(cause), text);
  }

  @ParameterizedTest
  @EnumSource
  void withoutTlsNothingIsSaid(Port port) throws IOException {
    try (Socket socket = connect(port)) {
      socket.getOutputStream().write(WORDS);
      int first = socket.getInputStream().read();
      boolean isRefused = first == END || first == TLS_ALERT || first == '-';
      assertTrue(isRefused, () -> "the port answers: " + (char) first);
    }
  }

  @ParameterizedTest
  @EnumSource
  void withoutACertificateNothingIsSaid(Port port) throws IOException {
    assertRefused(port, new PemFiles(certificates.resolve("ca.pem"), Optional.empty()));
  }

  @ParameterizedTest
  @EnumSource
  void theCertificateOfAnotherAuthorityIsRefused(Port port) throws IOException {
    PemFiles forged =
        new PemFiles(certificates.resolve("ca.pem"), PemFiles.ofReplica(strangers, 1).identity());
    assertRefused(port, forged);
  }

  @ParameterizedTest
  @EnumSource(names = {"ARTERY", "LINK"})
  void aClientIsNoReplica(Port port) throws IOException {
    assertRefused(port, PemFiles.ofClient(certificates));
  }

  /** The bytes that the other tests send are right: a replica that sends them stays connected. */
  @ParameterizedTest
  @EnumSource(names = {"ARTERY", "LINK"})
  void aReplicaIsAdmitted(Port port) throws IOException {
    try (Socket plain = connect(port);
        SSLSocket socket = encrypt(plain, PemFiles.ofReplica(certificates, 2))) {
      socket.getOutputStream().write(firstBytes(port));
      socket.setSoTimeout(1500);
      try {
        assertNotEquals(END, socket.getInputStream().read());
      } catch (SocketTimeoutException open) {
        // Artery says nothing either.
      }
    }
  }

  private static byte[] firstBytes(Port port) {
    return switch (port) {
      case ARTERY -> "AKKA\1".getBytes(UTF_8);
      case LINK -> PeerPort.greeting("synod", 3);
      case CLIENT -> WORDS;
    };
  }

  /** In TLS 1.3 a server judges the certificate of a client after the client's handshake. */
  private void assertRefused(Port port, PemFiles files) throws IOException {
    try (Socket plain = connect(port);
        SSLSocket socket = encrypt(plain, files)) {
      int answer;
      try {
        socket.startHandshake();
        socket.getOutputStream().write(firstBytes(port));
        answer = socket.getInputStream().read();
      } catch (SSLException | SocketException refused) {
        answer = END;
      }
      assertEquals(END, answer);
    }
  }

  private static SSLSocket encrypt(Socket plain, PemFiles files) throws IOException {
    return (SSLSocket)
        files.load().getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
  }

  private Socket connect(Port port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(0, port));
    socket.setSoTimeout(TIMEOUT_MS);
    return socket;
  }
}
