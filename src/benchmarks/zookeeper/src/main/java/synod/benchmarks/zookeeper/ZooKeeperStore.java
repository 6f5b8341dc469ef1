package synod.benchmarks.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workspace;

/** The servers have the times of ZooKeeper's sample configuration, and otherwise its defaults. */
public final class ZooKeeperStore implements Store {
  private static final int SESSIONS = 20;

  private final List<Integer> ports;
  private final Cluster cluster;

  public ZooKeeperStore(Workspace workspace) throws IOException {
    Path directory = workspace.newDirectory("zookeeper");
    ports = workspace.newPorts(Cluster.SIZE);
    List<String> shared =
        new ArrayList<>(
            List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "clientPortAddress=127.0.0.1",
                "admin.enableServer=false"));
    for (int id = 0; id < Cluster.SIZE; id++) {
      List<Integer> own = workspace.newPorts(2);
      shared.add("server." + id + "=127.0.0.1:" + own.get(0) + ":" + own.get(1));
    }
    List<ProcessBuilder> servers = new ArrayList<>();
    for (int id = 0; id < Cluster.SIZE; id++) {
      Path data = Files.createDirectory(directory.resolve("data-" + id));
      Files.writeString(data.resolve("myid"), Integer.toString(id));
      List<String> lines = new ArrayList<>(shared);
      lines.add("dataDir=" + data);
      lines.add("clientPort=" + ports.get(id));
      Path configuration = Files.write(data.resolve("zoo.cfg"), lines);
      servers.add(workspace.java("zookeeper", QuorumPeerMain.class, configuration.toString()));
    }
    cluster = new Cluster(directory, servers, Placement.LOOPBACK);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  public int port(int server) {
    return ports.get(server);
  }

  @Override
  public Driver connect(int clients, List<Integer> servers) throws Exception {
    return new ZooKeeperDriver(
        ports.stream()
            .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .toList(),
        servers,
        Math.min(clients, SESSIONS));
  }
}
