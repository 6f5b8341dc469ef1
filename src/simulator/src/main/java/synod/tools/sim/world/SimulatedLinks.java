package synod.tools.sim.world;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.replica.platform.Links;
import synod.tools.sim.script.WorldSettings;

/** The ends of one process in the {@link SimulatedNetwork}. */
final class SimulatedLinks implements Links {
  private final SimulatedReplica replica;
  private final World world;
  private final Set<ReplicaId> ended = new TreeSet<>();

  /** The number of the message that is on its way to a mailbox; 0 if none is. */
  private long arriving;

  SimulatedLinks(SimulatedReplica replica) {
    this.replica = replica;
    this.world = replica.world();
  }

  @Override
  public void send(Envelope<?> envelope) {
    world.network().send(envelope, SimulatedNetwork.Path.LINK);
  }

  @Override
  public void sendToElector(Envelope<Message.ToElector> envelope) {
    world.network().send(envelope, SimulatedNetwork.Path.RING);
  }

  /** Runs the step that passes a message to a mailbox. The replica may refuse it before. */
  void arrive(Envelope<?> envelope, long number, Runnable step) {
    ended.remove(envelope.from());
    arriving = number;
    step.run();
    if (arriving != 0) {
      arriving = 0;
      world.publish(observer -> observer.refused(envelope, number));
    }
  }

  /** An input reaches a mailbox. Returns the number of its message, or 0. */
  long numberOf(RoleInput<?> input) {
    if (!(input instanceof Envelope<?> envelope)) {
      return 0;
    } else if (envelope.from().equals(replica.self())) {
      return world.network().announce(envelope);
    }
    long number = arriving;
    arriving = 0;
    return number;
  }

  void refusedBy(ReplicaId peer) {
    ended.add(peer);
  }

  @Override
  public boolean hasEnded(ReplicaId peer) {
    return ended.contains(peer);
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId peer) {
    return List.of(WorldSettings.addressOf(peer));
  }

  @Override
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    world.addresses().askAt(replica.self(), addresses);
  }
}
