package synod.config;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.function.Function;
import synod.paxos.Epoch;

/**
 * Reads the keys below {@code listen} and {@code announce}. Each falls back on the address at which
 * the other replicas find a replica.
 */
final class AddressReader {
  private static final int MAX_PORT = 65_535;
  private static final String HOST = "listen.host";
  private static final String CLIENT_HOST = "listen.client-host";

  /** What the top of the file says for all replicas. */
  private final Optional<String> hostOfAll;

  private final Optional<String> clientHostOfAll;

  AddressReader(ConfigKeys keys, Config file) {
    this.hostOfAll = host(keys, file, HOST, HostAddress::listenProblem);
    this.clientHostOfAll = host(keys, file, CLIENT_HOST, HostAddress::listenProblem);
    keys.show(HOST, hostOfAll.orElse("(none)"));
    keys.show(CLIENT_HOST, clientHostOfAll.orElse("(none)"));
  }

  Listen listen(ConfigKeys keys, Config replica, Epoch.Address at) {
    String host =
        host(keys, replica, HOST, HostAddress::listenProblem).or(() -> hostOfAll).orElse(at.host());
    String clientHost =
        host(keys, replica, CLIENT_HOST, HostAddress::listenProblem)
            .or(() -> clientHostOfAll)
            .orElse(host);
    keys.show(HOST, host);
    keys.show(CLIENT_HOST, clientHost);
    return new Listen(
        host,
        clientHost,
        keys.count("listen.artery-port", at.arteryPort(), 1, MAX_PORT),
        keys.count("listen.link-port", at.linkPort(), 1, MAX_PORT),
        keys.count("listen.client-port", at.clientPort(), 1, MAX_PORT));
  }

  static Epoch.Announced announced(ConfigKeys keys, Config replica, Epoch.Address at) {
    String host =
        host(keys, replica, "announce.host", HostAddress::clientProblem).orElse(at.host());
    keys.show("announce.host", host);
    return new Epoch.Announced(
        host,
        keys.count("announce.client-port", at.clientPort(), 1, MAX_PORT),
        keys.count("announce.sentinel-port", 0, 0, MAX_PORT));
  }

  private static Optional<String> host(
      ConfigKeys keys, Config config, String key, Function<String, Optional<String>> problem) {
    Optional<String> host =
        Optional.of(keys.text(key, "", "\\S+", "a host name or an address"))
            .filter(text -> !text.isEmpty())
            .map(HostAddress::canonical);
    host.flatMap(problem).ifPresent(allowed -> keys.refuse(key, config.getValue(key), allowed));
    return host;
  }
}
