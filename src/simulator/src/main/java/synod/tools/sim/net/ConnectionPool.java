package synod.tools.sim.net;

import java.util.Map;
import java.util.TreeMap;
import synod.paxos.ReplicaId;
import synod.tools.sim.world.SimulatedReplica;

/** The connections of one client: at most one to each replica. */
public final class ConnectionPool {
  private final ClientNetwork network;
  private final Map<ReplicaId, RedisConnection> open = new TreeMap<>();

  public ConnectionPool(ClientNetwork network) {
    this.network = network;
  }

  /** The replica must run. */
  public RedisConnection to(SimulatedReplica replica) {
    RedisConnection last = open.get(replica.self());
    if (last == null || !last.isOpen()) {
      last = network.connect(replica);
      open.put(replica.self(), last);
    }
    return last;
  }
}
