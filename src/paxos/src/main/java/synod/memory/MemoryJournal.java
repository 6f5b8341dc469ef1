package synod.memory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import synod.base.Invariant;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;

/**
 * A journal in memory. Like one on a disk it has writes that can be read and are not synced yet,
 * and {@link #crash} loses them. Safe for any thread.
 */
public final class MemoryJournal implements Journal {
  private final NavigableMap<Long, Acceptance> accepted = new TreeMap<>();
  private final NavigableMap<Long, Batch> learned = new TreeMap<>();

  /** The applied batches since the last snapshot, also those that the log has truncated. */
  private final NavigableMap<Long, Batch> replayed = new TreeMap<>();

  /** Undoes each write that is not synced, the last one first. */
  private final Deque<Runnable> unsynced = new ArrayDeque<>();

  private Ballot promised = Ballot.NONE;
  private Ballot own = Ballot.NONE;
  private final Map<ReplicaId, Incarnation> met = new TreeMap<>();
  private int epoch;
  private long applied;
  private long truncated;
  private long highest;
  private IncarnationHistory incarnations;
  private DiskStatus status;
  private boolean poisoned;
  private int syncs;

  /** The journal of a replica that votes. */
  public MemoryJournal() {
    this(new Incarnation(1, 1), DiskStatus.of(DiskStatus.Kind.VOTING));
  }

  /** The journal of a data directory in its first incarnation. */
  public MemoryJournal(Incarnation incarnation, DiskStatus status) {
    this(IncarnationHistory.of(incarnation), status);
  }

  public MemoryJournal(IncarnationHistory incarnations, DiskStatus status) {
    this.incarnations = incarnations;
    this.status = status;
  }

  /** An independent copy, in which every write is synced. */
  public synchronized MemoryJournal copy() {
    MemoryJournal copy = new MemoryJournal(incarnations, status);
    copy.accepted.putAll(accepted);
    copy.learned.putAll(learned);
    copy.replayed.putAll(replayed);
    copy.applied = applied;
    copy.promised = promised;
    copy.own = own;
    copy.met.putAll(met);
    copy.epoch = epoch;
    copy.truncated = truncated;
    copy.highest = highest;
    return copy;
  }

  /** Loses so many of the last slots, and the ballots too if asked to. */
  public synchronized void lose(int slots, boolean ballots) {
    for (int i = 0; i < slots && !accepted.isEmpty(); i++) {
      long lost = accepted.pollLastEntry().getKey();
      applied = Math.min(applied, lost - 1);
    }
    learned.tailMap(applied, false).clear();
    replayed.tailMap(applied, false).clear();
    highest = Math.max(truncated, accepted.isEmpty() ? 0 : accepted.lastKey());
    if (ballots) {
      promised = Ballot.NONE;
      own = Ballot.NONE;
    }
  }

  /**
   * A new process opens the journal.
   *
   * @param incarnation higher than that of the last process, and used by no other process, also not
   *     on a copy of this journal
   */
  public synchronized void reopen(long incarnation) {
    incarnations = incarnations.next(incarnation);
    if (status.is(DiskStatus.Kind.VOTING)) {
      status = DiskStatus.of(DiskStatus.Kind.RETURNING);
    }
  }

  /** Cuts the power: writes that were not synced are lost. Then the disk works again. */
  public synchronized void crash() {
    crash(0);
  }

  /** Cuts the power, but the first {@code survivors} writes that were not synced survive. */
  public synchronized void crash(int survivors) {
    while (unsynced.size() > survivors) {
      unsynced.pop().run();
    }
    unsynced.clear();
    poisoned = false;
  }

  /** How many writes are not synced. */
  public synchronized int unsynced() {
    return unsynced.size();
  }

  /** From now on every write and every sync fails. */
  public synchronized void poison() {
    poisoned = true;
  }

  /** How many syncs have succeeded. */
  public synchronized int syncs() {
    return syncs;
  }

  @Override
  public synchronized Ballot promised() {
    return promised;
  }

  @Override
  public synchronized Ballot ownBallot() {
    return own;
  }

  @Override
  public synchronized void promise(Ballot ballot) {
    Ballot before = promised;
    Invariant.check(!ballot.isBelow(before), "promised %s after %s", ballot, before);
    write(() -> promised = before);
    promised = ballot;
  }

  @Override
  public synchronized void makeBallot(Ballot ballot) {
    Ballot before = own;
    Invariant.check(!ballot.isBelow(before), "made %s after %s", ballot, before);
    write(() -> own = before);
    own = ballot;
  }

  @Override
  public synchronized void accept(Acceptance acceptance) {
    long slot = acceptance.slot();
    Optional<Acceptance> before = accepted(slot);
    long highestBefore = highest;
    write(() -> {
      before.ifPresentOrElse(a -> accepted.put(slot, a), () -> accepted.remove(slot));
      highest = highestBefore;
    });
    accepted.put(slot, acceptance);
    highest = Math.max(highest, slot);
  }

  @Override
  public synchronized void learn(long slot, Batch batch) {
    put(learned, slot, batch);
  }

  private <T> void put(Map<Long, T> slots, long slot, T value) {
    Optional<T> before = Optional.ofNullable(slots.get(slot));
    write(() -> before.ifPresentOrElse(old -> slots.put(slot, old), () -> slots.remove(slot)));
    slots.put(slot, value);
  }

  @Override
  public synchronized void apply(long slot) {
    Invariant.check(slot == applied + 1, "%s is applied after %s", slot, applied);
    Optional<Batch> batch = batch(slot);
    Invariant.check(batch.isPresent(), "%s is applied, and not in the log", slot);
    put(replayed, slot, batch.orElseThrow());
    long before = applied;
    write(() -> applied = before);
    applied = slot;
  }

  /** The chosen batch of the slot if it is known, and else the accepted one. */
  private Optional<Batch> batch(long slot) {
    return Optional.ofNullable(learned.get(slot))
        .or(() -> Optional.ofNullable(accepted.get(slot)).map(Acceptance::batch));
  }

  @Override
  public synchronized void install(long slot) {
    Invariant.check(slot > applied, "a state of slot %s after %s", slot, applied);
    refuseIfPoisoned();
    long before = applied;
    Runnable remember = forget(slot);
    applied = slot;
    write(() -> {
      remember.run();
      applied = before;
    });
  }

  @Override
  public synchronized void truncate(long slot) {
    Invariant.check(slot <= applied, "I8: %s truncated, and %s applied", slot, applied);
    refuseIfPoisoned();
    if (slot > truncated) {
      write(forget(slot));
    }
  }

  /** Truncates the log, and returns the action that undoes it. */
  private Runnable forget(long slot) {
    long before = truncated;
    long highestBefore = highest;
    SortedMap<Long, Acceptance> gone = new TreeMap<>(accepted.headMap(slot, true));
    SortedMap<Long, Batch> unlearned = new TreeMap<>(learned.headMap(slot, true));
    truncated = slot;
    highest = Math.max(highest, slot);
    accepted.headMap(slot, true).clear();
    learned.headMap(slot, true).clear();
    return () -> {
      truncated = before;
      highest = highestBefore;
      accepted.putAll(gone);
      learned.putAll(unlearned);
    };
  }

  /** A snapshot of this slot is on disk: no process has to apply the slots up to it again. */
  public synchronized void covered(long slot) {
    replayed.headMap(slot, true).clear();
  }

  /** The applied batches after the slot. A new process applies them to its snapshot. */
  public synchronized List<Batch> after(long slot) {
    return List.copyOf(replayed.tailMap(slot, false).values());
  }

  @Override
  public synchronized void meet(ReplicaId replica, Incarnation met) {
    Optional<Incarnation> before = met(replica);
    write(() ->
        before.ifPresentOrElse(
            earlier -> this.met.put(replica, earlier), () -> this.met.remove(replica)));
    this.met.put(replica, met);
  }

  @Override
  public synchronized void forgetMet() {
    Map<ReplicaId, Incarnation> before = new TreeMap<>(met);
    write(() -> met.putAll(before));
    met.clear();
  }

  @Override
  public synchronized void enter(int next, Map<ReplicaId, Incarnation> listed) {
    forgetMet();
    int before = epoch;
    write(() -> {
      epoch = before;
      met.clear();
    });
    epoch = next;
    met.putAll(listed);
  }

  @Override
  public synchronized int epoch() {
    return epoch;
  }

  @Override
  public synchronized void setDiskStatus(DiskStatus next) {
    if (next.is(DiskStatus.Kind.VOTING) && status.isBounded()) {
      promise(higher(promised, status.promised()));
      makeBallot(higher(own, promised));
      truncate(Math.max(truncated, status.slot()));
    }
    status = next;
    sync();
  }

  private static Ballot higher(Ballot a, Ballot b) {
    return a.isAbove(b) ? a : b;
  }

  @Override
  public synchronized long applied() {
    return applied;
  }

  @Override
  public synchronized List<Batch> applied(long from, int bytes) {
    List<Batch> page = new ArrayList<>();
    int room = bytes;
    for (long slot = from; slot > truncated && slot <= applied; slot++) {
      Batch batch = batch(slot).orElseThrow();
      room -= batch.size();
      if (!page.isEmpty() && room < 0) {
        break;
      }
      page.add(batch);
    }
    return page;
  }

  @Override
  public boolean isAccepted(long slot, Ballot ballot) {
    return accepted(slot).filter(held -> held.ballot().equals(ballot)).isPresent();
  }

  @Override
  public boolean isFull() {
    return false;
  }

  @Override
  public synchronized long truncated() {
    return truncated;
  }

  @Override
  public synchronized long highest() {
    return highest;
  }

  @Override
  public synchronized IncarnationHistory incarnations() {
    return incarnations;
  }

  @Override
  public synchronized DiskStatus diskStatus() {
    return status;
  }

  @Override
  public synchronized Optional<Incarnation> met(ReplicaId replica) {
    return Optional.ofNullable(met.get(replica));
  }

  @Override
  public synchronized void sync() {
    refuseIfPoisoned();
    unsynced.clear();
    syncs++;
  }

  @Override
  public synchronized Optional<Acceptance> accepted(long slot) {
    return Optional.ofNullable(accepted.get(slot));
  }

  @Override
  public synchronized List<Acceptance> accepted(long from, int bytes) {
    List<Acceptance> page = new ArrayList<>();
    int room = bytes;
    for (Acceptance acceptance : accepted.tailMap(from).values()) {
      room -= acceptance.size();
      if (!page.isEmpty() && room < 0) {
        break;
      }
      page.add(acceptance);
    }
    return page;
  }

  private void write(Runnable undo) {
    refuseIfPoisoned();
    unsynced.push(undo);
  }

  private void refuseIfPoisoned() {
    if (poisoned) {
      throw new StoreException("the journal is poisoned");
    }
  }
}
