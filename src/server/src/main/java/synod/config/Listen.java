package synod.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import synod.paxos.ReplicaId;

/**
 * Where a replica opens its ports. Only its own process needs to know this: a router or a container
 * may show the ports to others at other addresses.
 *
 * @param host for the other replicas; 0.0.0.0 or :: for all addresses of the machine
 * @param clientHost for the client port and the sentinel port
 */
public record Listen(String host, String clientHost, int arteryPort, int linkPort, int clientPort) {
  /** Where a process on the same machine reaches the client port. */
  public String localClientHost() {
    if (!HostAddress.isWildcard(clientHost)) {
      return clientHost;
    }
    return clientHost.contains(":") ? "::1" : "127.0.0.1";
  }

  /**
   * A warning if a name leads to loopback, as Debian's line {@code 127.0.1.1 NAME} in {@code
   * /etc/hosts} does. Looks up the names, so it makes sense only on the replica's machine.
   */
  public Optional<String> loopbackWarning(ReplicaId self) {
    return loopbackWarning(self, host, "listen.host")
        .or(() -> loopbackWarning(self, clientHost, "listen.client-host"));
  }

  private static Optional<String> loopbackWarning(ReplicaId self, String name, String key) {
    return loopbackOf(name)
        .map(address ->
            String.format(
                Locale.ROOT,
                "replica %s listens on loopback, where no other machine reaches it: %s is %s"
                    + " here (see /etc/hosts). Set %s = 0.0.0.0, or to an address of this"
                    + " machine",
                self,
                name,
                address.getHostAddress(),
                key));
  }

  private static Optional<InetAddress> loopbackOf(String name) {
    try {
      return HostAddress.isLoopback(name)
          ? Optional.empty()
          : Optional.of(InetAddress.getByName(name)).filter(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException e) {
      return Optional.empty(); // opening the port reports it
    }
  }
}
