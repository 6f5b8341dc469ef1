package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import synod.client.resp.RespReader;
import synod.client.resp.RespWriter;
import synod.tls.CertificateFileException;
import synod.tls.Ciphers;
import synod.tls.PemFiles;

/**
 * The credentials and TLS settings of a client.
 *
 * @param certificates the directory with {@code ca.pem}, for a cluster whose clients use TLS. If it
 *     has {@code client.pem} and {@code client.key} as well, the client presents that certificate
 * @param user the name to log in with
 * @param password empty to use the replicas without logging in
 * @param isEncrypted whether the client uses TLS. With certificates it always does; without them it
 *     trusts the certificate authorities that the JVM trusts
 */
public record Access(
    Optional<Path> certificates, String user, String password, boolean isEncrypted) {
  /** No login and no TLS. */
  public static final Access OPEN = new Access(Optional.empty(), "default", "");

  private static final int HANDSHAKE_MS = 10_000;
  private static final int LINGER_SECONDS = 1;
  private static final int MAX_LINE = 1024;

  public Access {
    isEncrypted |= certificates.isPresent();
  }

  /** Uses TLS if there are certificates. */
  public Access(Optional<Path> certificates, String user, String password) {
    this(certificates, user, password, false);
  }

  /**
   * Reads {@code SYNOD_TLS} (the certificate directory), {@code SYNOD_USER} and {@code
   * SYNOD_PASSWORD}. A leading byte order mark and trailing line breaks are ignored.
   */
  public static Access of(Map<String, String> environment) {
    return new Access(
        value(environment, "SYNOD_TLS").filter(s -> !s.isEmpty()).map(Path::of),
        value(environment, "SYNOD_USER").orElse(OPEN.user),
        value(environment, "SYNOD_PASSWORD").orElse(""));
  }

  private static Optional<String> value(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name))
        .map(text -> text.replaceAll("^\\x{FEFF}|[\\r\\n]+$", ""));
  }

  /**
   * Returns a copy that uses TLS with the certificates in this directory. The client verifies the
   * host name in each replica's certificate.
   */
  public Access withCertificates(Path directory) {
    return new Access(Optional.of(directory), user, password);
  }

  public Access withLogin(String name, String itsPassword) {
    return new Access(certificates, name, itsPassword, isEncrypted);
  }

  /**
   * Performs the TLS handshake if TLS is on, and logs in if there is a password.
   *
   * @param host the name by which the client knows the replica
   * @return the socket to use from now on; closing it also closes {@code socket}
   * @throws IOException if the connection fails, or the replica refuses the client
   */
  public Socket admit(Socket socket, String host) throws IOException {
    int timeout = socket.getSoTimeout();
    socket.setSoTimeout(HANDSHAKE_MS);
    Socket admitted = isEncrypted ? encrypt(socket, host) : socket;
    if (!password.isEmpty()) {
      logIn(admitted);
    }
    admitted.setSoTimeout(timeout);
    return admitted;
  }

  private Socket encrypt(Socket socket, String host) throws IOException {
    try {
      SSLSocketFactory factory =
          certificates
              .map(directory -> PemFiles.ofClient(directory).load().getSocketFactory())
              .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
      SSLSocket encrypted = (SSLSocket) factory.createSocket(socket, host, socket.getPort(), true);
      SSLParameters parameters = Ciphers.restrict(encrypted.getSSLParameters());
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      encrypted.setSSLParameters(parameters);
      // Otherwise close() waits for a thread that cannot write any more.
      encrypted.setSoLinger(true, LINGER_SECONDS);
      encrypted.startHandshake();
      return encrypted;
    } catch (CertificateFileException e) {
      throw new RefusedException(e.getMessage(), e, true);
    } catch (SSLException e) {
      boolean isBroken = e.getCause() instanceof IOException;
      throw new RefusedException("no TLS with it: " + e.getMessage(), e, !isBroken);
    }
  }

  /** The TLS handshake or the login failed. */
  public static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    private final boolean isPermanent;

    RefusedException(String message, @Nullable Throwable cause, boolean isPermanent) {
      super(message, cause);
      this.isPermanent = isPermanent;
    }

    /** False if the replica may only be busy, or has just stopped. */
    boolean isPermanent() {
      return isPermanent;
    }
  }

  private void logIn(Socket socket) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    RespWriter.write(
        Stream.of("AUTH", user, password).map(word -> word.getBytes(UTF_8)).toList(), request);
    socket.getOutputStream().write(request.toByteArray());
    RespReader.Header reply = new RespReader(socket.getInputStream(), MAX_LINE).header();
    String line = (reply.type() + reply.text()).stripTrailing();
    if (!line.equals("+OK")) {
      String error = line.replaceFirst("^-", "");
      boolean isPermanent =
          List.of(ErrorCode.WRONGPASS, ErrorCode.DENIED, ErrorCode.ERR)
              .contains(ErrorCode.of(error));
      throw new RefusedException("it refuses the user " + user + ": " + error, null, isPermanent);
    }
  }

  /** Omits the password, so that it does not end up in logs. */
  @Override
  public String toString() {
    return "user " + user + certificates.map(directory -> " with " + directory).orElse("");
  }
}
