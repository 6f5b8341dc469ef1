package synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.Waits;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Access;
import synod.server.call.ServerSettings.Encryption;
import synod.tls.PemFiles;
import synod.tools.certificates.Certificates;
import synod.transport.OddCertificates;

/** A server with TLS, and clients that trust it and have a certificate. */
public abstract class TlsFixture extends ServerFixture {
  private static Path certificates = Path.of("");

  private final SSLContext clients = PemFiles.ofClient(certificates).load();

  /** The key of the server, and whether it asks for the certificate of a client. */
  public enum Setup {
    ECDSA(1),
    ED25519(2),
    RSA(3),
    MUTUAL(1);

    private final int replica;

    Setup(int replica) {
      this.replica = replica;
    }
  }

  @BeforeAll
  static void issueCertificates(@TempDir Path directory) throws Exception {
    certificates = Certificates.in(directory, 1);
    new OddCertificates(directory).issue("replica-2", "-signer", "authority", "-keyalg", "Ed25519");
    new OddCertificates(directory)
        .issue("replica-3", "-signer", "authority", "-keyalg", "RSA", "-keysize", "2048");
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 16 * MIB, 64, 4096);
  }

  public void restartWith(Setup setup) {
    restartWith(setup, Optional.empty());
  }

  void restartWith(Setup setup, Optional<String> password) {
    PemFiles files = PemFiles.ofReplica(certificates, setup.replica);
    Encryption encryption = new Encryption(files, setup == Setup.MUTUAL);
    Access access = new Access(false, password, Optional.empty(), Optional.of(encryption));
    server.close();
    server =
        Server.open(
            ExampleSettings.of(limits(), ExampleSettings.DEFAULTS.monitoring(), access),
            loop,
            replica);
  }

  public Socket plain() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
    socket.setSoTimeout((int) Waits.TIMEOUT.toMillis());
    return socket;
  }

  public SSLSocket encrypt(Socket plain) throws IOException {
    return encrypt(plain, true);
  }

  /** Unless it {@code closesPlain}, the result ends its output with a close_notify alone. */
  SSLSocket encrypt(Socket plain, boolean closesPlain) throws IOException {
    return (SSLSocket)
        clients.getSocketFactory().createSocket(plain, "127.0.0.1", server.port(), closesPlain);
  }

  /** The first message of a handshake. The server does the same work each time that it gets it. */
  byte[] hello() throws IOException {
    SSLEngine engine = clients.createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    return Arrays.copyOf(hello.array(), hello.position());
  }

  public static String ask(Socket socket, String request) throws IOException {
    socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
    return new ReplyText(socket.getInputStream()).next();
  }

  /** A number in {@code INFO}. */
  static long count(Socket socket, String field) throws IOException {
    return ask(socket, "INFO")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
        .findAny()
        .orElseThrow();
  }
}
