package synod.tools.sim.checks;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.Invariant;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.tables.StateSummary;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * The invariants of a world that can have several clusters, and replicas with a wrong state.
 *
 * <ol>
 *   <li>I22: replicas with the same cluster id have the same history. A process without an id that
 *       has heard of a later epoch begins no history.
 *   <li>I23: only a replica with a wrong state stops for it. Afterwards it only pings, and judges
 *       disks.
 *   <li>I30: no replica takes a state that an operator has put on the disk of another.
 * </ol>
 */
public final class HistoryCheck implements Observer {
  /** The first slot of a restored state. No run reaches it. */
  public static final long FOREIGN_SLOT = 1L << 40;

  private final Map<Long, Map<Long, Long>> checksums = new TreeMap<>();
  private final Set<ReplicaId> warned = new TreeSet<>();
  private final Set<ReplicaId> wrong = new TreeSet<>();

  /** The last message of the world before each replica stopped. */
  private final Map<ReplicaId, Long> stoppedAfter = new TreeMap<>();

  private final World world;
  private long messages;
  private long firstCluster;

  public HistoryCheck(World world) {
    this.world = world;
  }

  /** This cluster has the right history. Any other was begun by mistake. */
  public void follow(long cluster) {
    firstCluster = cluster;
  }

  /** From now on the state of this replica may be wrong. */
  public void excuse(SimulatedReplica replica) {
    wrong.add(replica.self());
  }

  public boolean isExcused(SimulatedReplica replica) {
    return wrong.contains(replica.self());
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    if (!(event instanceof Event.Applied) || at.state().applied() == 0 || isExcused(at)) {
      return;
    }
    Invariant.check(
        at.state().applied() < FOREIGN_SLOT, "I30: %s has taken a foreign state", at.self());
    long cluster = at.clusterId();
    Invariant.check(
        checksums.containsKey(cluster) || !warned.contains(at.self()),
        "I22: %s has heard of a later epoch, and begins a history",
        at.self());
    StateSummary state = at.state().summary();
    Map<Long, Long> history = checksums.computeIfAbsent(cluster, id -> new TreeMap<>());
    Long before = history.putIfAbsent(state.applied(), state.checksum());
    Invariant.check(
        before == null || before == state.checksum(),
        "I22: %s has the id of a cluster, and another slot %s",
        at.self(),
        state.applied());
  }

  @Override
  public void sent(SimulatedReplica from, Envelope<?> envelope, long number) {
    messages = number;
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    arrives(envelope);
    boolean isLate = number > stoppedAfter.getOrDefault(envelope.from(), Long.MAX_VALUE);
    Message message = envelope.message();
    boolean isHarmless =
        message instanceof Message.Ping
            || message instanceof Message.Hello
            || message instanceof Message.Met;
    Invariant.check(
        !isLate || at.self().equals(envelope.from()) || isHarmless,
        "I23: its state is wrong, and it has sent %s",
        envelope);
  }

  @Override
  public void refused(Envelope<?> envelope, long number) {
    arrives(envelope);
  }

  private void arrives(Envelope<?> envelope) {
    if (envelope.cluster() != 0 && Epoch.numberIn(envelope.members()) > 0) {
      SimulatedReplica at = world.replica(envelope.to());
      if (at.isUp() && at.state().applied() == 0) {
        warned.add(at.self());
      }
    }
  }

  @Override
  public void diverged(SimulatedReplica at) {
    boolean isOfAnotherCluster = at.clusterId() != firstCluster;
    Invariant.check(
        isExcused(at) || isOfAnotherCluster, "I23: %s stops, and its state is right", at.self());
    stoppedAfter.put(at.self(), messages);
  }

  @Override
  public void processStarted(SimulatedReplica at) {
    warned.remove(at.self());
    if (!at.isDiverged()) {
      stoppedAfter.remove(at.self());
    }
  }

  @Override
  public void diskWiped(SimulatedReplica at) {
    wrong.remove(at.self());
  }
}
