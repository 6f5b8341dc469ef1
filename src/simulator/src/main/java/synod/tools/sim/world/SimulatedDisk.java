package synod.tools.sim.world;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.replica.platform.Disk;
import synod.storage.files.Syncs;
import synod.tools.sim.script.Knob;
import synod.tools.sim.world.Storage.Identity;

/** What a process does on its {@link Storage} beside the journal, and the thread for that. */
final class SimulatedDisk implements Disk {
  /** So long a write of the identity takes, in microseconds. A process may end meanwhile. */
  private static final long WRITE = 20_000;

  /** Too little for commands that add data, and enough for all others. */
  private static final long SHORT_SPACE = 48 << 20;

  private final SimulatedReplica replica;
  private final World world;
  private final Storage storage;
  private final SimulatedThread thread;
  private final SplittableRandom random;
  private Syncs syncs = Syncs.NONE;
  private long delayMicros;

  /** The last slot that a sync in the background has covered. */
  private long learned;

  SimulatedDisk(SimulatedReplica replica, Storage storage, Scheduler scheduler) {
    this.replica = replica;
    this.world = replica.world();
    this.storage = storage;
    this.thread = new SimulatedThread(scheduler, replica::diskHangs, () -> 0);
    this.random = replica.newRandom();
  }

  @Override
  public void run(Runnable task) {
    thread.addForDisk(drawSync(), task);
  }

  /** Follows the disk's queue and its mean latency, since no role waits for this sync. */
  @Override
  public void syncLearned() {
    long applied = replica.state().applied();
    if (applied != learned && !replica.diskHangs()) {
      learned = applied;
      synced(replica.meanSync() + delayMicros + replica.diskRate().queuedMicros());
    }
  }

  @Override
  public void delaySyncs(Duration delay) {
    delayMicros = delay.toNanos() / 1_000;
  }

  /** Returns the time of the next sync of the log. */
  long drawSync() {
    return replica.drawSync() + delayMicros;
  }

  void synced(long micros) {
    syncs = syncs.plus(1_000 * micros);
  }

  @Override
  public Syncs syncs() {
    return syncs;
  }

  @Override
  public long free() {
    boolean isShort = !world.isCalm() && random.nextInt(100) < world.settings().get(Knob.REFUSED);
    return isShort || replica.isDiskShort() ? SHORT_SPACE : Long.MAX_VALUE;
  }

  @Override
  public long clusterId() {
    return storage.identity().clusterId();
  }

  @Override
  public void storeClusterId(long id) {
    UnaryOperator<Identity> withId = old -> new Identity(id, old.joins(), old.divergence());
    if (id == Identity.OLD.clusterId()) {
      // After a crash, a real replica gets its id from slot 1 again. This id does not come from it.
      storage.store(withId.apply(storage.identity()));
    } else {
      write(withId, () -> {});
    }
  }

  @Override
  public void storeJoined(long id, Runnable stored) {
    write(old -> new Identity(id, true, old.divergence()), stored);
  }

  @Override
  public Optional<Divergence> divergence() {
    return storage.identity().divergence();
  }

  @Override
  public void storeDivergence(Divergence divergence) {
    world.publish(observer -> observer.diverged(replica));
    write(old -> new Identity(old.clusterId(), old.joins(), Optional.of(divergence)), () -> {});
  }

  private void write(UnaryOperator<Identity> change, Runnable then) {
    thread.addForDisk(
        WRITE,
        () -> {
          storage.store(change.apply(storage.identity()));
          then.run();
        });
  }
}
