package synod.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.client.Access;
import synod.tls.PemFiles;
import synod.tools.certificates.Authority;

/** Which cipher suites a client can connect with. */
@Tag("full")
final class CiphersTest {
  private static final String HOST = "127.0.0.1";
  private static final int RSA = 1;
  private static final int ECDSA = 2;

  private static Path made = Path.of("");

  @BeforeAll
  static void issue(@TempDir Path directory) throws Exception {
    made = directory;
    Authority.in(made).issue("replica-" + ECDSA, List.of(HOST));
    new OddCertificates(made)
        .issue("replica-" + RSA, "-signer", "authority", "-keyalg", "RSA", "-keysize", "2048");
  }

  @ParameterizedTest
  @CsvSource({RSA + ", RSA", ECDSA + ", ECDSA"})
  void onlyEcdheWithGcmOrChaCha20IsServed(int replica, String key) {
    List<String> expected =
        Stream.of("TLS_", "TLS_ECDHE_" + key + "_WITH_")
            .flatMap(start ->
                Stream.of(
                    start + "AES_128_GCM_SHA256",
                    start + "AES_256_GCM_SHA384",
                    start + "CHACHA20_POLY1305_SHA256"))
            .toList();
    PemFiles files = PemFiles.ofReplica(made, replica);

    try (Tls tls = Tls.forClients(files, HOST)) {
      assertEquals(expected, accepted(files, tls::fromClient));
      assertEquals(expected, accepted(files, tls::fromKnownClient));
      assertEquals(expected.subList(0, 3), accepted(files, tls::fromReplica));
    }
  }

  @Test
  void theOperatorCanRemoveSuitesButAddNone() throws Exception {
    assertEquals(
        "[TLS_AES_256_GCM_SHA384, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]",
        acceptedWith(
            "-Djdk.tls.server.cipherSuites=TLS_AES_256_GCM_SHA384,TLS_RSA_WITH_AES_128_GCM_SHA256,"
                + "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA"));
  }

  @Test
  void theOperatorCanRemoveAProtocol() throws Exception {
    assertEquals(
        "[TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256]",
        acceptedWith("-Djdk.tls.server.protocols=TLSv1.3"));
  }

  @Test
  void keysAreNotExchangedInAFiniteField() throws Exception {
    assertEquals("[]", acceptedWith("-Djdk.tls.namedGroups=ffdhe2048", disabling("SSLv3")));
  }

  @Test
  void theJavaClientOffersNoOtherSuite() throws Exception {
    ServerSocketFactory sockets = PemFiles.ofReplica(made, RSA).load().getServerSocketFactory();
    InetAddress host = InetAddress.getByName(HOST);
    try (SSLServerSocket server = (SSLServerSocket) sockets.createServerSocket(0, 1, host);
        Socket client = new Socket(host, server.getLocalPort());
        SSLSocket served = (SSLSocket) server.accept()) {
      served.setEnabledCipherSuites(new String[] {"TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256"});
      new Thread(served::getSession).start();

      Access access = Access.OPEN.withCertificates(made);

      assertThrows(Access.RefusedException.class, () -> access.admit(client, HOST));
    }
  }

  /** The option that replaces the list of the installed JDK. */
  private static String disabling(String algorithms) throws IOException {
    String text = "jdk.tls.disabledAlgorithms=" + algorithms;
    return "-Djava.security.properties=" + Files.writeString(made.resolve("security"), text);
  }

  /** The JDK reads its settings once, so they need a process of their own. */
  private static String acceptedWith(String... options) throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.command().addAll(List.of(options));
    java.command().addAll(List.of("-cp", System.getProperty("java.class.path")));
    java.command().addAll(List.of("-XX:TieredStopAtLevel=1", Child.class.getName(), "" + made));
    Process process = java.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.lines().reduce("", (earlier, last) -> last);
  }

  static final class Child {
    private Child() {}

    public static void main(String[] arguments) {
      PemFiles files = PemFiles.ofReplica(Path.of(arguments[0]), RSA);
      try (Tls tls = Tls.forClients(files, HOST)) {
        System.out.println(accepted(files, tls::fromClient));
      }
    }
  }

  private static List<String> accepted(PemFiles files, Supplier<SSLEngine> servers) {
    SSLContext clients = files.load();
    return Arrays.stream(clients.getSupportedSSLParameters().getCipherSuites())
        .filter(suite -> TrialHandshake.failure(offering(suite, clients), servers.get()).isEmpty())
        .sorted()
        .toList();
  }

  private static SSLEngine offering(String suite, SSLContext clients) {
    SSLEngine client = clients.createSSLEngine();
    client.setUseClientMode(true);
    client.setEnabledCipherSuites(new String[] {suite});
    return client;
  }
}
