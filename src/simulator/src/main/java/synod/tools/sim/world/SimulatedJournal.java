package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.StoreException;
import synod.memory.ForwardingJournal;
import synod.memory.MemoryJournal;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;
import synod.storage.log.Log;

/**
 * The journal of a replica on a disk that can fail. A power cut loses the last of the writes that
 * were not synced. The disk also remembers by itself what was synced, so that {@link
 * synod.tools.sim.checks.Invariants} need not trust the journal.
 */
public final class SimulatedJournal extends ForwardingJournal {
  /** How the next write or sync fails. */
  enum Trouble {
    NONE,
    CUT_AT_WRITE,
    CUT_BEFORE_SYNC,
    CUT_AFTER_SYNC,
    FAIL_WRITE,
    /** The sync reports a failure, and may have worked. */
    FAIL_SYNC,
    /** Writes fail until there is room again, also in the next process. */
    FULL;

    private boolean is(Trouble... any) {
      return List.of(any).contains(this);
    }
  }

  /** Ends the process in the middle of a step. An error, since supervision must not catch it. */
  static final class PowerCut extends Error {
    private static final long serialVersionUID = 1;

    PowerCut(String where) {
      super(where, null, false, false);
    }
  }

  /** The disk on which the journal lies. */
  interface Device {
    /** A power cut can no longer undo this acceptance. */
    void durable(Acceptance acceptance);

    Bottleneck diskRate();

    boolean diskHangs();
  }

  private final MemoryJournal journal;
  private final SplittableRandom random;
  private final Device device;
  private final List<Acceptance> unsynced = new ArrayList<>();
  private final TreeMap<Long, Ballot> synced = new TreeMap<>();
  private final TreeSet<Long> incarnations = new TreeSet<>();
  private Ballot syncedPromise;
  private Ballot syncedBallot = Ballot.NONE;
  private long partialSyncs;
  private long lastParts;
  private Trouble trouble = Trouble.NONE;

  SimulatedJournal(MemoryJournal journal, SplittableRandom random, Device device) {
    super(journal);
    this.journal = journal;
    this.random = random;
    this.device = device;
    this.syncedPromise = journal.promised();
    incarnations.add(journal.incarnation().number());
  }

  /** A copy as of now, to be put back later. */
  SimulatedJournal copy() {
    SimulatedJournal copy = new SimulatedJournal(journal.copy(), random, device);
    copy.synced.putAll(synced);
    copy.syncedBallot = syncedBallot;
    copy.incarnations.addAll(incarnations);
    return copy;
  }

  void failNext(Trouble next) {
    trouble = next;
  }

  // ---------------------------------------------------------------- what survives a power cut

  public boolean holdsPromise(Ballot ballot) {
    return !syncedPromise.isBelow(ballot);
  }

  public boolean holdsBallot(Ballot ballot) {
    return !syncedBallot.isBelow(ballot);
  }

  public boolean holdsAcceptance(long slot, Ballot ballot) {
    return slot <= truncated() || !synced.getOrDefault(slot, Ballot.NONE).isBelow(ballot);
  }

  /** The slots of this range that hold an acceptance below the ballot. */
  public List<Long> acceptedBelow(Ballot ballot, long from, long to) {
    return synced.subMap(from, to).entrySet().stream()
        .filter(slot -> slot.getValue().isBelow(ballot))
        .map(Map.Entry::getKey)
        .toList();
  }

  // ---------------------------------------------------------------- processes

  /** A new process opens the disk. No other process has its incarnation. */
  void reopen(long incarnation) {
    journal.reopen(incarnation);
    incarnations.add(incarnation);
  }

  /** The applied batches after the slot. A new process applies them to its snapshot. */
  List<Batch> after(long slot) {
    return journal.after(slot);
  }

  /** A snapshot of this slot is on disk. */
  void covered(long slot) {
    journal.covered(slot);
  }

  /** A new process has loaded a snapshot of a slot that the log does not reach. */
  void skipTo(long slot) {
    journal.install(slot);
    journal.sync();
    settle();
  }

  /** Whether that process wrote to this disk. An older copy lacks its writes. */
  boolean wasUsedBy(Incarnation that) {
    return that.directory() == incarnation().directory() && incarnations.contains(that.number());
  }

  /** Cuts the power. Some of the writes that were not synced survive, the first ones. */
  void crash() {
    journal.crash(random.nextInt(journal.unsynced() + 1));
    List<Acceptance> survivors =
        unsynced.stream().filter(a -> journal.accepted(a.slot()).equals(Optional.of(a))).toList();
    unsynced.clear();
    unsynced.addAll(survivors);
    settle();
    trouble = trouble == Trouble.FULL ? Trouble.FULL : Trouble.NONE;
  }

  /**
   * Loses so many of the last slots, and perhaps the promise. The journal notices it when it is
   * opened, as a checksum would show, and asks to be repaired.
   */
  void damage(int slots) {
    long round = Math.max(journal.promised().round(), journal.ownBallot().round());
    Ballot highest = new Ballot(round, new ReplicaId(Integer.MAX_VALUE));
    long ceiling = journal.highest() + random.nextInt(4);
    journal.lose(slots, random.nextBoolean());
    journal.setDiskStatus(DiskStatus.repairing(highest, ceiling));
    settle();
  }

  // ---------------------------------------------------------------- writes and syncs

  private void beforeWrite() {
    switch (trouble) {
      case CUT_AT_WRITE -> throw new PowerCut("at a write");
      case FAIL_WRITE, FULL -> throw new StoreException("the write failed");
      default -> {}
    }
  }

  @Override
  public void sync() {
    if (trouble.is(Trouble.CUT_BEFORE_SYNC, Trouble.CUT_AT_WRITE)) {
      throw new PowerCut("before a sync");
    }
    boolean fails = trouble.is(Trouble.FAIL_SYNC, Trouble.FULL);
    if (!fails || random.nextBoolean()) {
      journal.sync();
      settle();
    }
    if (fails) {
      throw new StoreException("the sync failed");
    }
    if (trouble == Trouble.CUT_AFTER_SYNC) {
      throw new PowerCut("after a sync");
    }
  }

  private void settle() {
    syncedPromise = journal.promised();
    syncedBallot = journal.ownBallot();
    for (Acceptance acceptance : unsynced) {
      synced.put(acceptance.slot(), acceptance.ballot());
      device.durable(acceptance);
    }
    unsynced.clear();
  }

  @Override
  public void promise(Ballot ballot) {
    beforeWrite();
    journal.promise(ballot);
  }

  @Override
  public void accept(Acceptance acceptance) {
    beforeWrite();
    journal.accept(acceptance);
    device.diskRate().add(acceptance.batch().size());
    unsynced.add(acceptance);
  }

  @Override
  public void makeBallot(Ballot ballot) {
    beforeWrite();
    journal.makeBallot(ballot);
  }

  @Override
  public void learn(long slot, Batch batch) {
    beforeWrite();
    journal.learn(slot, batch);
    device.diskRate().add(batch.size());
  }

  /**
   * The log on a real disk reports a part after 1 MiB, and after a quarter of a second at least.
   */
  @Override
  public long partialSyncs() {
    Bottleneck disk = device.diskRate();
    long part =
        disk.rate() == 0 ? Long.MAX_VALUE : Math.max(250_000, (1L << 20) * 1_000_000 / disk.rate());
    long parts = disk.busyMicros() / part;
    if (parts > 0 && parts != lastParts && !device.diskHangs()) {
      partialSyncs++;
    }
    lastParts = parts;
    return partialSyncs;
  }

  @Override
  public boolean isFull() {
    return device.diskRate().queuedBytes() > Log.MAX_UNSYNCED;
  }

  @Override
  public void apply(long slot) {
    beforeWrite();
    journal.apply(slot);
  }

  @Override
  public void install(long slot) {
    beforeWrite();
    journal.install(slot);
  }

  @Override
  public void truncate(long slot) {
    beforeWrite();
    journal.truncate(slot);
  }

  @Override
  public void meet(ReplicaId replica, Incarnation incarnation) {
    beforeWrite();
    journal.meet(replica, incarnation);
  }

  @Override
  public void enter(int epoch, Map<ReplicaId, Incarnation> listed) {
    beforeWrite();
    journal.enter(epoch, listed);
  }

  @Override
  public int epoch() {
    return journal.epoch();
  }

  @Override
  public void forgetMet() {
    beforeWrite();
    journal.forgetMet();
  }

  @Override
  public void setDiskStatus(DiskStatus status) {
    beforeWrite();
    journal.setDiskStatus(status);
    settle();
  }
}
