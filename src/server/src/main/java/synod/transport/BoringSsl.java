package synod.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.system.CLibrary;
import synod.tls.PemFiles;

/**
 * Makes the engines for clients with netty-tcnative, whose handshakes cost a fraction of the JDK's.
 * That library is optional: an application that embeds a replica need not have it.
 *
 * <p>It does not serve clients that show a certificate. By default BoringSSL refuses some kinds of
 * their keys that the JDK accepts, and no trial can know those keys.
 */
final class BoringSsl {
  private static final Logger LOG = LoggerFactory.getLogger(BoringSsl.class);

  /** Each needs a trial: Netty lets BoringSSL use an Ed25519 key only with the first. */
  private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  private BoringSsl() {}

  /** Empty if the library is missing, or fails a trial handshake with this key. Logs the result. */
  static Optional<Supplier<SSLEngine>> servers(PemFiles.Loaded files) {
    try {
      requireLibrary();
      SslContext context = context(files);
      Supplier<SSLEngine> servers = () -> context.newEngine(ByteBufAllocator.DEFAULT);
      for (String protocol : PROTOCOLS) {
        requireHandshake(files, servers.get(), protocol);
      }
      LOG.info("uses BoringSSL for the TLS of clients");
      return Optional.of(servers);
    } catch (SSLException | RuntimeException | LinkageError e) {
      LOG.info("uses the JDK for the TLS of clients, and not BoringSSL: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private static void requireLibrary() throws SSLException {
    if (!CLibrary.isGlibc()) {
      throw new SSLException("it needs Linux with glibc");
    }
    if (!OpenSsl.isAvailable()) {
      throw new SSLException("netty-tcnative does not load: " + OpenSsl.unavailabilityCause());
    }
    if (!OpenSsl.versionString().equals("BoringSSL")) {
      throw new SSLException("netty-tcnative has " + OpenSsl.versionString());
    }
  }

  /** The collector frees the context after a renewal, when its last connection has closed. */
  private static SslContext context(PemFiles.Loaded files) throws SSLException {
    SslContext context =
        SslContextBuilder.forServer(new OpenSslCachingX509KeyManagerFactory(files.keys()))
            .sslProvider(SslProvider.OPENSSL)
            .trustManager(files.trust())
            .protocols(PROTOCOLS)
            .build();
    // Clients resume with tickets, so the server keeps nothing for those that have left.
    OpenSslSessionContext sessions = (OpenSslSessionContext) context.sessionContext();
    sessions.setSessionCacheEnabled(false);
    sessions.setTicketKeys();
    return context;
  }

  private static void requireHandshake(PemFiles.Loaded files, SSLEngine server, String protocol)
      throws SSLException {
    try {
      SSLEngine client = files.context().createSSLEngine();
      client.setUseClientMode(true);
      client.setEnabledProtocols(new String[] {protocol});
      Optional<String> failure = TrialHandshake.failure(client, server);
      if (failure.isPresent()) {
        throw new SSLException("a trial with " + protocol + " has failed: " + failure.get());
      }
    } finally {
      ReferenceCountUtil.release(server);
    }
  }
}
