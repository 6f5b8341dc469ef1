package synod.benchmarks.redis;

import java.time.Duration;
import java.util.concurrent.Callable;
import synod.benchmarks.Cluster;
import synod.benchmarks.Placement;
import synod.benchmarks.Workspace;
import synod.links.LinkQuality;
import synod.links.Network;

/** Five hosts, with a delay for each packet between two of them. This needs root. */
final class Zones implements Placement {
  private final Network network;

  Zones(Workspace workspace, Duration roundTrip) throws Exception {
    network = new Network(workspace.newDirectory("zones"), Cluster.SIZE);
    network.everywhere(new LinkQuality(roundTrip, 0, 0));
  }

  @Override
  public String host(int server) {
    return network.address(server + 1);
  }

  @Override
  public <T> T at(int server, Callable<T> action) throws Exception {
    return network.at(server + 1, action);
  }
}
