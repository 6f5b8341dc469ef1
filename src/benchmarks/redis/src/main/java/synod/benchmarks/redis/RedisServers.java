package synod.benchmarks.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;

/** A primary of Redis or Valkey, and its replicas if there are any. */
public final class RedisServers implements Servers {
  private static final List<String> SYNC_ALWAYS =
      List.of("--appendonly", "yes", "--appendfsync", "always");

  private final List<Integer> ports;
  private final Placement network;
  private final Cluster cluster;

  private RedisServers(Workspace workspace, List<String> program, int count, Placement network)
      throws IOException {
    this.ports = workspace.newPorts(count);
    this.network = network;
    Path directory = workspace.newDirectory(program.get(0));
    List<ProcessBuilder> servers = new ArrayList<>();
    for (int id = 0; id < count; id++) {
      List<String> command = new ArrayList<>(program);
      Path data = Files.createDirectory(directory.resolve("data-" + id));
      command.addAll(List.of("--bind", network.host(id), "--port", ports.get(id).toString()));
      command.addAll(List.of("--dir", data.toString(), "--save", ""));
      if (!network.equals(Placement.LOOPBACK)) {
        command.addAll(List.of("--protected-mode", "no"));
      }
      if (id > 0) {
        command.addAll(List.of("--replicaof", network.host(0), ports.get(0).toString()));
      }
      servers.add(new ProcessBuilder(command));
    }
    cluster = new Cluster(directory, servers, network);
  }

  /** One Redis that writes nothing to its disk. */
  public static RedisServers redisInMemory(Workspace workspace) throws IOException {
    return new RedisServers(workspace, List.of("redis-server"), 1, Placement.LOOPBACK);
  }

  static RedisServers valkeyInMemory(Workspace workspace) throws IOException {
    return new RedisServers(workspace, List.of("valkey-server"), 1, Placement.LOOPBACK);
  }

  static RedisServers durableRedis(Workspace workspace) throws IOException {
    return new RedisServers(workspace, durable("redis-server"), 1, Placement.LOOPBACK);
  }

  static RedisServers durableValkey(Workspace workspace) throws IOException {
    return new RedisServers(workspace, durable("valkey-server"), 1, Placement.LOOPBACK);
  }

  static RedisServers durableValkeys(Workspace workspace, Placement network) throws IOException {
    return new RedisServers(workspace, durable("valkey-server"), Cluster.SIZE, network);
  }

  private static List<String> durable(String program) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(SYNC_ALWAYS);
    return command;
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public int port(int server) {
    return ports.get(server);
  }

  @Override
  public BlockingClient open(int server) throws Exception {
    return network.at(
        server,
        () -> new BlockingClient(network.host(server), port(server), SocketFactory.getDefault()));
  }

  @Override
  public int leader() {
    return 0;
  }

  @Override
  public void start() throws Exception {
    cluster.start();
    cluster.await(() -> call(0, "PING"));
    cluster.await(this::checkReplicas);
  }

  private long checkReplicas() throws Exception {
    long online =
        call(0, "INFO", "replication").lines().filter(l -> l.contains("state=online")).count();
    if (online < ports.size() - 1) {
      throw new IOException("only " + online + " replicas are online");
    }
    return online;
  }
}
