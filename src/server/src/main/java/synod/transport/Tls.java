package synod.transport;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.tls.CertificateFileException;
import synod.tls.Ciphers;
import synod.tls.PemFiles;

/**
 * Encrypts the connections of one port. It reads the certificates again when their files change;
 * connections that are open go on with the old ones. It keeps the old certificates if the other end
 * would refuse the new ones: open connections would hide that until the next restart.
 *
 * <p>The costly part of a handshake runs on a thread of its own. Strangers who begin many
 * handshakes therefore do not delay the open connections. The client port and the links each have
 * such a thread, so a link never waits behind the handshakes of clients.
 *
 * <p>All engines are the JDK's. Netty's engine for BoringSSL has cheaper handshakes, but closes its
 * output at a client's {@code close_notify}, which loses the replies. It also ignores the security
 * settings of the JDK.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the task catches everything
public final class Tls implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Tls.class);
  private static final String[] NEWEST = {"TLSv1.3"};
  private static final int RELOAD_SECONDS = 5;
  private static final int TRIAL_DELAY_SECONDS = 60;

  /** The types of alternative names in a certificate: RFC 5280, 4.2.1.6. */
  private static final int DNS_NAME = 2;

  private static final int IP_ADDRESS = 7;

  private final PemFiles files;
  private final Check check;
  private final ScheduledThreadPoolExecutor thread;
  private volatile SSLContext context;
  private volatile Instant expires;
  private List<FileTime> used;
  private List<FileTime> seen;
  private List<FileTime> refused = List.of();

  /** Tells why the other end would refuse these certificates; empty if it would accept them. */
  private interface Check {
    Optional<String> refusal(SSLContext context);
  }

  private Tls(PemFiles files, SSLContext context, Check check) {
    this.files = files;
    this.check = check;
    this.context = context;
    this.expires = files.expires();
    this.used = timesOf(files);
    this.seen = used;
    this.thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread daemon = new Thread(task, "tls");
              daemon.setDaemon(true);
              return daemon;
            });
    thread.scheduleWithFixedDelay(this::reload, RELOAD_SECONDS, RELOAD_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Reads the certificates for the connections between replicas.
   *
   * @param host that of this replica
   * @param hasPeers whether there are other replicas, which have to accept the certificates
   * @throws CertificateFileException if they cannot be used, or a peer would refuse them
   */
  public static Tls forReplicas(PemFiles files, String host, BooleanSupplier hasPeers) {
    Check check =
        context -> hasPeers.getAsBoolean() ? refusalByPeer(context, host) : Optional.empty();
    SSLContext loaded = files.load();
    require(check, loaded, files);
    warn(files);
    return new Tls(files, loaded, check);
  }

  /**
   * Makes only the checks of {@link #forReplicas}.
   *
   * @throws CertificateFileException if a replica would not start with these files
   */
  public static void checkForReplicas(PemFiles files, String host, boolean hasPeers) {
    require(
        context -> hasPeers ? refusalByPeer(context, host) : Optional.empty(), files.load(), files);
  }

  /**
   * Reads the certificates for the client port. Clients may know other authorities and names than
   * the replica, so only a renewal has to pass the checks that these files pass.
   *
   * @throws CertificateFileException if they cannot be used
   */
  public static Tls forClients(PemFiles files, String host) {
    SSLContext loaded = files.load();
    RenewalCheck check = new RenewalCheck(loaded, host);
    warn(files);
    Tls tls = new Tls(files, loaded, check);
    // The trial must not delay the start, but has to come before these certificates expire.
    long halfLife = Duration.between(Instant.now(), tls.expires).toSeconds() / 2;
    tls.thread.schedule(
        check::firstPasses, Math.min(TRIAL_DELAY_SECONDS, halfLife), TimeUnit.SECONDS);
    return tls;
  }

  /** Refuses certificates that fail a trial handshake, provided that the first ones passed it. */
  private static final class RenewalCheck implements Check {
    private final SSLContext first;
    private final String host;
    private @Nullable Boolean firstPasses;

    RenewalCheck(SSLContext first, String host) {
      this.first = first;
      this.host = host;
    }

    synchronized boolean firstPasses() {
      if (firstPasses == null) {
        firstPasses = refusalByClient(first, host).isEmpty();
      }
      return firstPasses;
    }

    @Override
    public Optional<String> refusal(SSLContext next) {
      return firstPasses() ? refusalByClient(next, host) : Optional.empty();
    }
  }

  private static void require(Check check, SSLContext context, PemFiles files) {
    Optional<String> refusal = check.refusal(context);
    if (refusal.isPresent()) {
      Path file = files.identity().map(PemFiles.Identity::certificate).orElse(files.authorities());
      throw new CertificateFileException(file, refusal.get());
    }
  }

  /** A peer has the same authorities. It sees this replica as a server and as a client. */
  private static Optional<String> refusalByPeer(SSLContext context, String host) {
    SSLEngine server = fromReplica(context);
    return TrialHandshake.failure(toReplica(context, host, 0), server)
        .or(() ->
            Optional.of("it does not name the host")
                .filter(why -> !isFrom(server.getSession(), host)))
        .map(why ->
            "would be refused by the other replicas ("
                + why
                + "): it must come from an authority in ca.pem, name "
                + host
                + ", and allow both serverAuth and clientAuth");
  }

  private static Optional<String> refusalByClient(SSLContext context, String host) {
    return TrialHandshake.failure(toReplica(context, host, 0), fromClient(context))
        .map(why -> "would be refused by clients (" + why + ")");
  }

  private static void warn(PemFiles files) {
    files.warnings().forEach(warning -> LOG.warn("{}", warning));
  }

  // ---------------------------------------------------------------- connections

  /** For a connection to a replica. Its certificate must name the host. */
  public SSLEngine toReplica(String host, int port) {
    return toReplica(context, host, port);
  }

  private static SSLEngine toReplica(SSLContext context, String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = Ciphers.restrict(engine.getSSLParameters());
    parameters.setProtocols(NEWEST);
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** For a connection from a replica. */
  public SSLEngine fromReplica() {
    return fromReplica(context);
  }

  private static SSLEngine fromReplica(SSLContext context) {
    SSLEngine engine = fromClient(context);
    engine.setNeedClientAuth(true);
    engine.setEnabledProtocols(NEWEST);
    return engine;
  }

  /** For a connection from a client, which may be as old as TLS 1.2. */
  public SSLEngine fromClient() {
    return fromClient(context);
  }

  private static SSLEngine fromClient(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setSSLParameters(Ciphers.restrict(engine.getSSLParameters()));
    return engine;
  }

  /** For a connection from a client that has to show a certificate. */
  public SSLEngine fromKnownClient() {
    SSLEngine engine = fromClient(context);
    engine.setNeedClientAuth(true);
    return engine;
  }

  /** Runs the handshake of a connection. The caller adds the handler to its pipeline. */
  public SslHandler handler(SSLEngine engine) {
    return new SslHandler(engine, thread);
  }

  /** Runs the costly steps of handshakes, for a caller that builds its own handler. */
  public Executor worker() {
    return thread;
  }

  /** When the certificate in use, or one that it depends on, expires. */
  public Instant expires() {
    return expires;
  }

  /** Why a handshake has failed. The JDK calls an expiry a failed "validity check". */
  static String reason(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException) {
        return "its certificate has expired (" + cause.getMessage() + ")";
      }
    }
    return String.valueOf(failure.getMessage());
  }

  // ---------------------------------------------------------------- names

  /** Whether the certificate of the other end names the host. */
  static boolean isFrom(Channel channel, String host) {
    SslHandler handler = channel.pipeline().get(SslHandler.class);
    return handler != null && isFrom(handler.engine().getSession(), host);
  }

  /** Whether the certificate of the other end names the host. A client's certificate names none. */
  public static boolean isFrom(SSLSession session, String host) {
    try {
      return names((X509Certificate) session.getPeerCertificates()[0], host);
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  static boolean names(X509Certificate certificate, String host) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names != null
          && names.stream()
              .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
              .anyMatch(name -> covers(canonical(String.valueOf(name.get(1))), canonical(host)));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /** {@code *} stands for one label, the first: RFC 6125, 6.4.3. */
  private static boolean covers(String name, String host) {
    int dot = host.indexOf('.');
    boolean isWildcard = name.startsWith("*.") && dot > 0 && !NetUtil.isValidIpV4Address(host);
    return name.equals(host) || (isWildcard && name.substring(1).equals(host.substring(dot)));
  }

  private static String canonical(String host) {
    boolean isIpv6 = host.indexOf(':') >= 0;
    return isIpv6
        ? NetUtil.createInetAddressFromIpAddressString(host).getHostAddress()
        : host.toLowerCase(Locale.ROOT);
  }

  // ---------------------------------------------------------------- reload

  /**
   * Waits for a pass without a change, since somebody may be copying one file after the other.
   * Refused files are tried again: their owner or mode may be corrected, or their first day come.
   */
  synchronized void reload() {
    List<FileTime> now = timesOf(files);
    boolean areComplete = now.equals(seen);
    seen = now;
    if (!areComplete || now.equals(used)) {
      return;
    }
    try {
      SSLContext next = files.load();
      Instant end = files.expires();
      if (!now.equals(timesOf(files))) {
        // The files were replaced meanwhile, so the expiry may be that of other certificates.
        return;
      }
      require(check, next, files);
      expires = end;
      context = next;
      used = now;
      LOG.info("new connections use the new certificates: {}", files.all());
      warn(files);
    } catch (CertificateFileException e) {
      if (!now.equals(refused)) {
        LOG.error("keeps the old certificates, since {}", e.getMessage());
      }
      refused = now;
    }
  }

  private static List<FileTime> timesOf(PemFiles files) {
    return files.all().stream().map(Tls::timeOf).toList();
  }

  private static FileTime timeOf(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException e) {
      return FileTime.fromMillis(0);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
