package synod.process;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLSocketFactory;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import synod.fixtures.FreePorts;
import synod.tls.PemFiles;
import synod.tools.certificates.Certificates;

/** Three replicas as processes, whose clients need TLS and a password. */
final class TlsCluster implements ClientPorts, AutoCloseable {
  private static final String PASSWORD = "only-for-operators";
  private static final int TIMEOUT_MS = 30_000;

  private final List<Integer> ports = FreePorts.find(3 * Processes.THREE.size());
  private final SSLSocketFactory sockets;
  private final List<ReplicaProcess> replicas;

  /** Makes the certificates in their directory, and starts the replicas without waiting. */
  TlsCluster(Path directory, Path certificates) {
    Certificates.in(certificates, Processes.THREE.size());
    sockets = PemFiles.ofClient(certificates).load().getSocketFactory();
    Path conf = directory.resolve("synod.conf");
    Processes.write(
        conf,
        String.join(
            "\n",
            Processes.THREE.stream().map(this::member).collect(joining(", ", "replicas = [", "]")),
            "tls.certificates = \"" + certificates + "\"",
            "clients.requirepass = \"" + PASSWORD + "\""));
    replicas =
        Processes.THREE.stream()
            .map(id -> ReplicaProcess.start(conf, id, directory.resolve("data-" + id)))
            .toList();
  }

  private String member(int id) {
    return String.format(
        Locale.ROOT,
        "{ id = %d, host = 127.0.0.1, artery-port = %d, link-port = %d, client-port = %d }",
        id,
        ports.get(3 * id - 3),
        ports.get(3 * id - 2),
        clientPort(id));
  }

  int clientPort(int id) {
    return ports.get(3 * id - 1);
  }

  String url(int id) {
    return "rediss://:" + PASSWORD + "@127.0.0.1:" + clientPort(id);
  }

  void kill(int id) {
    replicas.get(id - 1).kill();
  }

  @Override
  @SuppressWarnings("deprecation") // The newer options of Jedis take no socket factory.
  public Jedis connect(int id) {
    var config =
        DefaultJedisClientConfig.builder()
            .serverDefaultProtocol()
            .timeoutMillis(TIMEOUT_MS)
            .ssl(true)
            .sslSocketFactory(sockets)
            .password(PASSWORD);
    return new Jedis("127.0.0.1", clientPort(id), config.build());
  }

  @Override
  public String lastLines() {
    return replicas.stream().map(ReplicaProcess::lastLines).collect(joining("\n"));
  }

  @Override
  public void close() {
    replicas.forEach(ReplicaProcess::kill);
  }
}
