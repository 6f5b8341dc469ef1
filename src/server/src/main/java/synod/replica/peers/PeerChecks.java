package synod.replica.peers;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.diagnostics.ClockRateText;
import synod.diagnostics.Status;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.ClusterId;
import synod.paxos.acceptor.admission.StartingState;
import synod.paxos.acceptor.admission.StateComparison;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.replica.platform.ReplicaStorage;
import synod.ring.ClockRates;
import synod.store.KvStateMachine;
import synod.transport.Clock;

/**
 * Checks that this replica and its peers have one history. It connects {@link ClusterId}, {@link
 * StartingState} and {@link StateComparison} to the storage and the clock, compares the {@link
 * ClockRates}, and tells an operator what they find.
 */
public final class PeerChecks implements ClusterId.Host, StateComparison.Host, StartingState.Host {
  private static final Logger LOG = LoggerFactory.getLogger(PeerChecks.class);

  /** A replica with an empty disk hears the leader of its cluster within this time. */
  private static final long LEADER_HEARD_MS = 2_000;

  private final ReplicaId self;
  private final Clock clock;
  private final ReplicaStorage storage;
  private final KvStateMachine machine;
  private final Membership membership;
  private final ClusterId cluster;
  private final StateComparison comparison;
  private final StartingState start;
  private final ClockRates rates = new ClockRates();
  private volatile Runnable rebuildRoles = () -> {};

  /** The findings that were logged last. Only {@link #report} uses this field and the next two. */
  private Map<ReplicaId, String> toldRefusals = Map.of();

  private List<ReplicaId> toldDiffering = List.of();
  private boolean toldApart;

  public PeerChecks(ReplicaId self, ReplicaStorage storage, Membership membership, Clock clock) {
    this.clock = clock;
    this.self = self;
    this.storage = storage;
    this.machine = storage.machine();
    this.membership = membership;
    this.cluster = new ClusterId(storage.disk().clusterId(), this);
    this.comparison = new StateComparison(self, storage.disk().divergence(), this);
    this.start = new StartingState(storage.journal().incarnation(), this);
    // The last process may have ended between its first slot and the write of the id.
    applied(1);
    comparison.divergence().ifPresent(found -> LOG.error("{}", describe(found)));
  }

  public void connectRoles(Runnable rebuild) {
    rebuildRoles = rebuild;
  }

  public long clusterId() {
    return cluster.number();
  }

  /**
   * Offers the hash of slot 1 as the cluster id once that slot is applied. The first slot differs
   * between clusters.
   */
  public void applied(long slot) {
    if (slot == 1) {
      machine.summary(1).ifPresent(first -> cluster.firstSlotApplied(first.chain()));
    }
  }

  // ---------------------------------------------------------------- messages

  /** See {@link StateComparison#maySend} and {@link StartingState#maySend}. */
  public boolean maySend(Envelope<?> envelope) {
    return comparison.maySend(envelope) && start.maySend(envelope);
  }

  /** See {@link StateComparison#withChecksum}. */
  public Envelope<?> withChecksum(Envelope<?> envelope) {
    return comparison.withChecksum(envelope);
  }

  /**
   * Checks a message from a link, and may send a reply through {@code replies}. Returns the message
   * to deliver to its role, or empty if it is refused.
   */
  public Optional<Envelope<?>> hear(Envelope<?> envelope, Network replies) {
    long now = clock.nowMs();
    if (wouldReplaceEarlierCluster(envelope)) {
      return Optional.empty();
    }
    if (!cluster.hear(envelope, now)) {
      if (cluster.showsMistakenBootstrap(envelope)) {
        comparison.stop(new Divergence(1, List.of(envelope.from())));
      }
      cluster.answer(envelope).ifPresent(replies::send);
      return Optional.empty();
    }
    Optional<Envelope<?>> heard = comparison.hear(envelope, now);
    if (heard.isPresent()) {
      compareClocks(envelope.from(), heard.get().message());
      heard = start.hear(envelope, now) ? heard : Optional.empty();
    }
    start.question(envelope).ifPresent(replies::send);
    return heard;
  }

  /**
   * New disks create a cluster by trusting each other, which this one must neither give nor get.
   */
  private boolean wouldReplaceEarlierCluster(Envelope<?> envelope) {
    return envelope.cluster() == 0
        && cluster.number() == 0
        && storage.disk().awaitsEarlierCluster()
        && (envelope.message() instanceof Message.Hello
            || envelope.message() instanceof Message.Met);
  }

  private void compareClocks(ReplicaId from, Message message) {
    if (message instanceof Message.Ping || message instanceof Message.Pong) {
      rates.hear(from, message, elapsed());
    }
  }

  /** The clock of the roles, whose readings the pings carry. */
  private long elapsed() {
    return storage.clock().source().elapsed();
  }

  /** Whether a role may receive this message of another replica. */
  public boolean admits(Envelope<?> envelope) {
    return cluster.admits(envelope) && comparison.admits(envelope);
  }

  // ---------------------------------------------------------------- the replica

  @Override
  public Epoch epoch() {
    return membership.epoch();
  }

  @Override
  public DiskStatus diskStatus() {
    return storage.journal().diskStatus();
  }

  @Override
  public void store(long id) {
    LOG.info("the cluster id is {}", text(id));
    storage.disk().storeClusterId(id);
  }

  @Override
  public void join(long id, Runnable stored) {
    LOG.warn(
        "the cluster id is {}, and that cluster has changed its members: this replica has none of"
            + " its data, so it only learns. 'member replace {}' lets it vote on this disk",
        text(id),
        self);
    membership.becomeNewcomer();
    rebuildRoles.run();
    storage.disk().storeJoined(id, stored);
  }

  @Override
  public int level() {
    return machine.level();
  }

  @Override
  public long applied() {
    return machine.applied();
  }

  @Override
  public OptionalLong checksum(long slot) {
    return machine
        .summary(slot)
        .map(state -> OptionalLong.of(state.checksum()))
        .orElse(OptionalLong.empty());
  }

  @Override
  public void stop(Divergence found) {
    comparison.stop(found);
  }

  @Override
  public void diverged(Divergence divergence) {
    LOG.error("{}", describe(divergence));
    storage.disk().storeDivergence(divergence);
  }

  // ---------------------------------------------------------------- for the operator

  public StateComparison.Verdict verdict(ReplicaId other) {
    return comparison.verdict(other, clock.nowMs());
  }

  /** Whether the local state is not that of the cluster, so that no client may see it. */
  public boolean isDiverged() {
    return comparison.divergence().isPresent();
  }

  public Status.Comparison status() {
    String why = comparison.divergence().map(this::describe).orElse("");
    return new Status.Comparison(why, comparison.differing(clock.nowMs()));
  }

  /** See {@link Status#clockRate}. */
  public String clockRate() {
    return ClockRateText.of(rates.apart(elapsed()));
  }

  /**
   * Returns whether this replica has bootstrapped a second cluster by mistake. Only different
   * clusters differ in the first slot.
   */
  private static boolean isMistakenBootstrap(Divergence divergence) {
    return divergence.slot() == 1;
  }

  private String describeMistakenBootstrap() {
    return "it has begun a cluster alone on an empty disk, and an older cluster has it as a member,"
        + " so it does not serve: 'repair "
        + self
        + "' in a console whose file lists that cluster gives it the state of the others";
  }

  private String describe(Divergence divergence) {
    if (isMistakenBootstrap(divergence)) {
      return describeMistakenBootstrap();
    }
    return String.format(
        Locale.ROOT,
        "at slot %d its state differs from that of the majority (%s), so it neither serves nor votes:"
            + " 'repair %s' in the console replaces the state",
        divergence.slot(),
        ReplicaId.join(" ", divergence.from()),
        self);
  }

  /**
   * Returns the replicas of other clusters that send messages to this one, each with a text that
   * tells an operator why it is refused.
   */
  public Map<ReplicaId, String> refusals() {
    long own = cluster.number();
    Map<ReplicaId, String> refusals = new TreeMap<>();
    for (ClusterId.ForeignReplica foreign : cluster.foreignReplicas(clock.nowMs())) {
      if (comparison.divergence().filter(PeerChecks::isMistakenBootstrap).isPresent()) {
        refusals.put(
            foreign.replica(), "this replica has the wrong data: " + describeMistakenBootstrap());
      } else if (own != 0) {
        refusals.put(foreign.replica(), ofAnotherCluster(foreign, own));
      } else if (foreign.last() - foreign.since() >= LEADER_HEARD_MS) {
        refusals.put(foreign.replica(), withoutLeader(foreign));
      }
    }
    return refusals;
  }

  private static String ofAnotherCluster(ClusterId.ForeignReplica foreign, long own) {
    return String.format(
        Locale.ROOT,
        "its data directory is of the cluster %s, this one of %s: stop the replica that has the"
            + " wrong data, move its directory aside, and start it with 'join'",
        text(foreign.cluster()),
        text(own));
  }

  private static String withoutLeader(ClusterId.ForeignReplica foreign) {
    return String.format(
        Locale.ROOT,
        "it has the data of the cluster %s, which has no leader, and this replica has none. If"
            + " disks were lost, that may be the last copy: start the other members, or see"
            + " 'recover'. If that was a trial: stop replica %s, move its data directory aside, type"
            + " 'synod bootstrap %2$s', and start it again",
        text(foreign.cluster()),
        foreign.replica());
  }

  /** Logs what has changed since the last call. One thread at a time may call it. */
  public void report() {
    Map<ReplicaId, String> refusals = refusals();
    refusals.forEach((replica, why) -> {
      if (!why.equals(toldRefusals.get(replica))) {
        LOG.error("replica {} is refused: {}", replica, why);
      }
    });
    toldRefusals = refusals;
    List<ReplicaId> differing = comparison.differing(clock.nowMs());
    if (!toldDiffering.containsAll(differing) && !isDiverged()) {
      LOG.error(
          "the state of replica {} differs from this one: 'status' says which is wrong",
          ReplicaId.join(" ", differing));
    }
    toldDiffering = differing;
    reportClocks();
  }

  private void reportClocks() {
    SortedMap<ReplicaId, Double> apart = rates.apart(elapsed());
    if (!apart.isEmpty() && !toldApart) {
      LOG.warn("{}", ClockRateText.of(apart));
    } else if (apart.isEmpty() && toldApart) {
      LOG.info("the monotonic clocks of the replicas no longer differ in rate");
    }
    toldApart = !apart.isEmpty();
  }

  private static String text(long id) {
    return String.format(Locale.ROOT, "%016x", id);
  }
}
