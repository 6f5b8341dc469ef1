package synod.tools.sim.world;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.paxos.flow.Link;
import synod.replica.platform.Links;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.transport.Packets;

/** The ends of one process in the {@link SimulatedNetwork}. */
final class SimulatedLinks implements Links {
  private final SimulatedReplica replica;
  private final World world;
  private final Map<ReplicaId, SimulatedConnection> connections = new TreeMap<>();
  private final Set<ReplicaId> ended = new TreeSet<>();

  /** The number of the message that is on its way to a mailbox; 0 if none is. */
  private long arriving;

  SimulatedLinks(SimulatedReplica replica) {
    this.replica = replica;
    this.world = replica.world();
  }

  @Override
  public void send(Envelope<?> envelope) {
    if (world.settings().is(Knob.BANDWIDTH)) {
      world.network().send(envelope, connectionTo(envelope.to()));
    } else {
      world.network().send(envelope, SimulatedNetwork.Path.LINK);
    }
  }

  /** Connects if necessary. Returns empty if the peer is dead or cut off. */
  private Optional<SimulatedConnection> connectionTo(ReplicaId peer) {
    SimulatedConnection known = connections.get(peer);
    if (known != null && known.check()) {
      return Optional.of(known);
    }
    connections.remove(peer);
    if (!world.has(peer) || world.network().isCut(replica.self(), peer)) {
      return Optional.empty();
    }
    Optional<SimulatedConnection> opened =
        replica
            .process()
            .flatMap(own ->
                world.replica(peer).process().map(other -> new SimulatedConnection(own, other)));
    opened.ifPresent(connection -> connections.put(peer, connection));
    return opened;
  }

  @Override
  public Optional<Link> linkTo(ReplicaId peer) {
    return Optional.ofNullable(connections.get(peer)).map(SimulatedConnection::link);
  }

  @Override
  public Packets packetsTo(ReplicaId peer) {
    SimulatedConnection connection = connections.get(peer);
    return connection == null ? Packets.NONE : connection.packets();
  }

  @Override
  public boolean isUnanswered(ReplicaId peer) {
    return connections.containsKey(peer) && world.network().isCut(replica.self(), peer);
  }

  @Override
  public void mark() {
    connections.values().removeIf(connection -> !connection.check());
    connections.values().forEach(connection -> connection.link().mark());
  }

  @Override
  public void reset(ReplicaId peer) {
    Optional.ofNullable(connections.remove(peer)).ifPresent(SimulatedConnection::close);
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
