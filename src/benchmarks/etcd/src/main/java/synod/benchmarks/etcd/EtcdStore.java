package synod.benchmarks.etcd;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.maintenance.StatusResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workspace;

/** The servers have etcd's defaults, except for a larger quota: etcd keeps old versions. */
public final class EtcdStore implements Store {
  /** Each of them balances its requests over its servers. */
  private static final int CONNECTIONS = 4;

  private final List<String> urls;
  private final Cluster cluster;

  public EtcdStore(Workspace workspace) throws IOException {
    urls = newUrls(workspace);
    List<String> peers = newUrls(workspace);
    String members =
        IntStream.range(0, Cluster.SIZE)
            .mapToObj(id -> id + "=" + peers.get(id))
            .collect(Collectors.joining(","));
    List<ProcessBuilder> servers = new ArrayList<>();
    for (int id = 0; id < Cluster.SIZE; id++) {
      servers.add(
          new ProcessBuilder(
              "etcd",
              "--name=" + id,
              "--listen-client-urls=" + urls.get(id),
              "--advertise-client-urls=" + urls.get(id),
              "--listen-peer-urls=" + peers.get(id),
              "--initial-advertise-peer-urls=" + peers.get(id),
              "--initial-cluster=" + members,
              "--quota-backend-bytes=" + (8L << 30),
              "--logger=zap",
              "--log-level=warn"));
    }
    cluster = new Cluster(workspace.newDirectory("etcd"), servers, Placement.LOOPBACK);
  }

  private static List<String> newUrls(Workspace workspace) throws IOException {
    return workspace.newPorts(Cluster.SIZE).stream().map(p -> "http://127.0.0.1:" + p).toList();
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public Driver connect(int clients, List<Integer> servers) {
    return new EtcdDriver(
        urls,
        Stream.generate(() -> newClient(servers)).limit(Math.min(clients, CONNECTIONS)).toList());
  }

  /** etcd closes a connection that pings while it waits for its turn. */
  private Client newClient(List<Integer> servers) {
    return Client.builder()
        .endpoints(servers.stream().map(urls::get).toArray(String[]::new))
        .keepaliveWithoutCalls(false)
        .build();
  }

  /** A get is linearizable by default. */
  private record EtcdDriver(List<String> urls, List<Client> connections) implements Driver {
    private KV keys(int client) {
      return connections.get(client % connections.size()).getKVClient();
    }

    @Override
    public CompletableFuture<?> put(int client, byte[] key, byte[] value) {
      return keys(client).put(ByteSequence.from(key), ByteSequence.from(value));
    }

    @Override
    public CompletableFuture<byte[]> get(int client, byte[] key) {
      return keys(client)
          .get(ByteSequence.from(key))
          .thenApply(found -> found.getKvs().get(0).getValue().getBytes());
    }

    @Override
    public int leader() throws Exception {
      for (int server = 0; server < urls.size(); server++) {
        StatusResponse status =
            connections
                .get(0)
                .getMaintenanceClient()
                .statusMember(urls.get(server))
                .get(3, SECONDS);
        if (status.getLeader() == status.getHeader().getMemberId()) {
          return server;
        }
      }
      throw new IOException("no server leads");
    }

    @Override
    public void close() {
      connections.forEach(Client::close);
    }
  }
}
