package synod.replica.remote;

import akka.actor.setup.Setup;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import scala.Option;
import synod.config.Settings;
import synod.transport.Tls;

/**
 * Encrypts Akka remoting with the certificates of the links. Both ends show a certificate that
 * names the host of a replica, so a client's certificate opens no connection.
 *
 * @param settings has the present members, which change while the ActorSystem runs
 */
public record ArteryTls(Tls tls, Supplier<Settings> settings) implements SSLEngineProvider {

  /**
   * Returns the setup that gives a replica's ActorSystem its TLS engines. Akka ignores it if there
   * is no TLS.
   */
  public static Setup setup(Supplier<Settings> settings, Optional<Tls> tls) {
    return SSLEngineProviderSetup.create(system -> new ArteryTls(tls.orElseThrow(), settings));
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    return tls.fromReplica();
  }

  /**
   * Creates the engine for an outgoing connection. It strips the brackets that Akka puts around an
   * IPv6 address.
   */
  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    return tls.toReplica(host.replaceAll("^\\[(.*)]$", "$1"), port);
  }

  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return verify(session);
  }

  /**
   * Verifies the peer of a TLS session. Despite the name, Akka 2.8.5 calls this for incoming
   * connections.
   */
  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return verify(session);
  }

  private Option<Throwable> verify(SSLSession session) {
    return settings.get().replicas().stream().anyMatch(member -> Tls.isFrom(session, member.host()))
        ? Option.empty()
        : Option.apply(new SSLException("the certificate names no replica"));
  }
}
