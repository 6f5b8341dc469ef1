package synod.benchmarks.jraft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workspace;

/** Five processes of {@link MapServer}. */
public final class JRaftStore implements Store {
  private static final int CONNECTIONS = 4;

  private final List<String> addresses;
  private final Cluster cluster;

  public JRaftStore(Workspace workspace) throws IOException {
    addresses = workspace.newPorts(Cluster.SIZE).stream().map(p -> "127.0.0.1:" + p).toList();
    List<ProcessBuilder> servers = new ArrayList<>();
    for (String address : addresses) {
      servers.add(workspace.java("jraft", MapServer.class, address, String.join(",", addresses)));
    }
    cluster = new Cluster(workspace.newDirectory("jraft"), servers, Placement.LOOPBACK);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public boolean alwaysUsesLeader() {
    return true;
  }

  @Override
  public Driver connect(int clients, List<Integer> servers) throws Exception {
    return new JRaftDriver(addresses, Math.min(clients, CONNECTIONS)).atLeader();
  }
}
