package synod.tools.sim.world;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Epoch.Address;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.tools.sim.script.WorldSettings;

/**
 * Where the replicas look for each other. Each listens at {@link WorldSettings#addressOf} its id,
 * and nothing listens at any other address.
 */
public final class SimulatedAddresses {
  /** What an operator types: the real address, or one with this part wrong. */
  public enum Typed {
    REAL,
    HOST,
    ARTERY,
    LINK,
    CLIENT;

    Address addressOf(ReplicaId id) {
      Address real = WorldSettings.addressOf(id);
      return new Address(
          this == HOST ? "elsewhere" + id : real.host(),
          real.arteryPort() + (this == ARTERY ? 1 : 0),
          real.linkPort() + (this == LINK ? 1 : 0),
          real.clientPort() + (this == CLIENT ? 1 : 0));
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
  boolean leadToReceiver(Envelope<?> envelope, SimulatedNetwork.Path path) {
    Address real = WorldSettings.addressOf(envelope.to());
    Address used = used(envelope).orElse(real);
    return path == SimulatedNetwork.Path.RING
        ? used.host().equals(real.host()) && used.arteryPort() == real.arteryPort()
        : used.hasSameLink(real);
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
    Address real = WorldSettings.addressOf(id);
    return epoch
        .member(id)
        .map(Epoch.Member::address)
        .filter(at -> at.hasSameLink(real) && at.arteryPort() == real.arteryPort())
        .isPresent();
  }
}
