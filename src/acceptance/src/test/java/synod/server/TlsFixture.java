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

  /** The ways of a handshake through the server. */
  public enum Provider {
    /** Where that library loads. */
    BORING_SSL,
    /** As the fallback, for an Ed25519 key. */
    JDK,
    JDK_MUTUAL
  }

  @BeforeAll
  static void issueCertificates(@TempDir Path directory) throws Exception {
    certificates = Certificates.in(directory, 1);
    new OddCertificates(directory).issue("replica-2", "-signer", "authority", "-keyalg", "Ed25519");
  }

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.limits(64, MIB, 4 * MIB, 16 * MIB, 64, 4096);
  }

  public void restartWith(Provider provider) {
    PemFiles files = PemFiles.ofReplica(certificates, provider == Provider.JDK ? 2 : 1);
    Encryption encryption = new Encryption(files, provider == Provider.JDK_MUTUAL);
    Access access = new Access(false, Optional.empty(), Optional.empty(), Optional.of(encryption));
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
    return (SSLSocket)
        clients.getSocketFactory().createSocket(plain, "127.0.0.1", server.port(), true);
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
