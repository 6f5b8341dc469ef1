package synod.tools.sim.world;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.ClusterId;
import synod.paxos.acceptor.admission.StartingState;
import synod.paxos.acceptor.admission.StateComparison;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.store.tables.StateSummary;
import synod.tools.sim.world.Storage.Identity;

/** The checks of one process that it has the history of its peers, on a simulated disk. */
public final class SimulatedPeerChecks
    implements ClusterId.Host, StateComparison.Host, StartingState.Host {
  /** So long a write of the identity takes, in microseconds. A process may end meanwhile. */
  private static final long WRITE = 20_000;

  private final SimulatedReplica replica;
  private final Storage storage;
  private final World world;
  private final ClusterId cluster;
  private final StateComparison comparison;
  private final StartingState start;

  SimulatedPeerChecks(SimulatedReplica replica, Storage storage, World world) {
    this.replica = replica;
    this.storage = storage;
    this.world = world;
    this.cluster = new ClusterId(storage.identity().clusterId(), this);
    this.comparison = new StateComparison(replica.self(), storage.identity().divergence(), this);
    this.start = new StartingState(storage.disk().incarnation(), this);
  }

  public long clusterId() {
    return cluster.number();
  }

  public boolean isDiverged() {
    return comparison.divergence().isPresent();
  }

  StateComparison.Verdict verdict(ReplicaId other) {
    return comparison.verdict(other, replica.clock());
  }

  void applied(long slot) {
    if (slot == 1) {
      replica.state().summary(1).ifPresent(first -> cluster.firstSlotApplied(first.chain()));
    }
  }

  boolean maySend(Envelope<?> envelope) {
    return comparison.maySend(envelope) && start.maySend(envelope);
  }

  Envelope<?> withChecksum(Envelope<?> envelope) {
    return comparison.withChecksum(envelope);
  }

  /** Returns the message as a role takes it; empty if no role may. */
  Optional<Envelope<?>> hear(Envelope<?> envelope) {
    long now = replica.clock();
    if (!cluster.hear(envelope, now)) {
      return Optional.empty();
    }
    start.question(envelope).ifPresent(world.network()::send);
    return comparison.hear(envelope, now).filter(plain -> start.hear(plain, now));
  }

  @Override
  public Epoch epoch() {
    return replica.epoch();
  }

  @Override
  public DiskStatus diskStatus() {
    return replica.disk().diskStatus();
  }

  @Override
  public void store(long id) {
    UnaryOperator<Identity> withId = old -> new Identity(id, old.joins(), old.divergence());
    if (id == Identity.OLD.clusterId()) {
      // After a crash, a real replica gets its id from slot 1 again. This id does not come from it.
      storage.store(withId.apply(storage.identity()));
    } else {
      write(withId, () -> {});
    }
  }

  @Override
  public void join(long id, Runnable stored) {
    world.log(() -> replica.self() + " hears of a later epoch, and becomes a newcomer");
    replica.becomeNewcomer();
    write(old -> new Identity(id, true, old.divergence()), stored);
  }

  @Override
  public int level() {
    return replica.level();
  }

  @Override
  public long applied() {
    return storage.state().applied();
  }

  @Override
  public OptionalLong checksum(long slot) {
    return replica.state().summary(slot).stream().mapToLong(StateSummary::checksum).findFirst();
  }

  @Override
  public void stop(Divergence found) {
    comparison.stop(found);
  }

  @Override
  public void diverged(Divergence divergence) {
    world.log(() -> replica.self() + " stops: " + divergence);
    world.publish(observer -> observer.diverged(replica));
    write(old -> new Identity(old.clusterId(), old.joins(), Optional.of(divergence)), () -> {});
  }

  private void write(UnaryOperator<Identity> change, Runnable then) {
    world
        .timeline()
        .in(
            WRITE,
            () -> {
              if (replica.isUp() && replica.checks() == this) {
                storage.store(change.apply(storage.identity()));
                then.run();
              }
            });
  }
}
