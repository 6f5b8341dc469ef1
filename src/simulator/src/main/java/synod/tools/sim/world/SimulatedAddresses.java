package synod.tools.sim.world;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.remote.AkkaCluster;

/**
 * Where the replicas look for each other. The network finds a machine by its id, so one address
 * stands for the real one of each replica. Nothing listens at any other.
 */
public final class SimulatedAddresses {
  /** The address that {@link Epoch#of} gives each member. */
  static final Address REAL = new Address("", 0, 0, 0);

  /** What an operator types: the real address, or one with this part wrong. */
  public enum Typed {
    REAL,
    HOST,
    ARTERY,
    LINK,
    CLIENT;

    Address address() {
      return switch (this) {
        case REAL -> SimulatedAddresses.REAL;
        case HOST -> new Address("elsewhere", 0, 0, 0);
        case ARTERY -> new Address("", 1, 0, 0);
        case LINK -> new Address("", 0, 1, 0);
        case CLIENT -> new Address("", 0, 0, 1);
      };
    }
  }

  private final World world;
  private final Map<ReplicaId, Map<ReplicaId, Address>> askedAt = new TreeMap<>();

  SimulatedAddresses(World world) {
    this.world = world;
  }

  /** See {@link synod.gateway.MemberView#askAt}. */
  void askAt(ReplicaId asker, Map<ReplicaId, Address> addresses) {
    askedAt.put(asker, new TreeMap<>(addresses));
  }

  /** Whether the message arrives at the address that its sender has for its receiver. */
  boolean leadToReceiver(Envelope<?> envelope) {
    if (envelope.from().equals(envelope.to())) {
      return true;
    }
    Address used = used(envelope).orElse(REAL);
    return AkkaCluster.carries(envelope.message())
        ? used.host().equals(REAL.host()) && used.arteryPort() == REAL.arteryPort()
        : used.hasSameLink(REAL);
  }

  /** Empty for a replica that is no member: it is answered at the address in its greeting. */
  private Optional<Address> used(Envelope<?> envelope) {
    if (envelope.message() instanceof Message.AskDisk) {
      return Optional.ofNullable(askedAt.get(envelope.from())).map(all -> all.get(envelope.to()));
    }
    return world.replica(envelope.from()).epoch().member(envelope.to()).map(Epoch.Member::address);
  }

  /** Whether the other replicas find this member at the address that the epoch has for it. */
  public static boolean isRight(Epoch epoch, ReplicaId id) {
    return epoch
        .member(id)
        .map(Epoch.Member::address)
        .filter(at -> at.hasSameLink(REAL) && at.arteryPort() == REAL.arteryPort())
        .isPresent();
  }
}
