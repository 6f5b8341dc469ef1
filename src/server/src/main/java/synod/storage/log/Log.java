package synod.storage.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import synod.base.Invariant;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;
import synod.storage.files.FailureLatch;
import synod.storage.files.FailureLatch.BackgroundThread;
import synod.storage.files.Syncs;
import synod.storage.log.RecordGroup.BatchLocation;

/**
 * The log on disk. Records gather in memory until {@link #sync}, which writes and syncs all of them
 * together. Methods that write records never wait for the disk. Methods that sync or read batches
 * do.
 *
 * <ol>
 *   <li>A crash leaves a whole {@link RecordGroup} or none of it, and never a group without those
 *       before it. So a process finds the log as it was at one moment.
 *   <li>An accepted slot is not an applied one. {@link LogState#applied} tells which slots are
 *       applied. For these a learned batch goes before an accepted one.
 *   <li>A segment is released when a snapshot has all of its slots, they are truncated, and the log
 *       on disk says so.
 * </ol>
 */
public final class Log implements Journal, AutoCloseable {
  /** Unsynced bytes beyond which the log {@link #isFull}. */
  public static final int MAX_UNSYNCED = 32 << 20;

  /** Unsynced bytes beyond which learned batches do not wait for the next sync of the acceptor. */
  private static final int BACKGROUND_SYNC = 256 << 10;

  /**
   * A sync releases one full segment at most. A snapshot frees as much log as the state is large,
   * and the acceptor would be silent for a second for each GiB that it deletes at once.
   */
  private static final int RELEASED_PER_SYNC = 8 << 20;

  private final Context context;
  private final Segments segments;
  private final BackgroundSync background;
  private final SyncSplitter parts = new SyncSplitter(System::nanoTime);
  private final Object disk = new Object();
  private final SlotIndex accepted;
  private final SlotIndex learned;
  private volatile LogState state;
  private volatile long backedUp = Long.MAX_VALUE;
  private volatile Syncs syncs = Syncs.NONE;
  private volatile long syncDelayNanos;
  private LogState stateOnDisk;
  private RecordGroup unsynced = new RecordGroup();
  private RecordGroup spare = new RecordGroup();
  private long groups;
  private long snapshotSlot;
  private boolean hasUnsyncedLearned;
  private volatile boolean hasUnreleased;

  /** The slot of the last change of the members that this process has written. */
  private long endOfEpoch;

  /**
   * What a log needs beside its files.
   *
   * @param sync false for experiments only
   * @param onWritten receives the number of bytes of each write
   */
  public record Context(
      LogBounds bounds,
      IncarnationHistory history,
      boolean sync,
      FailureLatch latch,
      BackgroundThread background,
      LongConsumer onWritten) {}

  /** What {@link LogReader} has found on disk. */
  record Content(
      Segments segments,
      LogState state,
      long groups,
      TreeMap<Long, BatchLocation> accepted,
      TreeMap<Long, BatchLocation> learned) {}

  private Log(Content content, Context context) {
    this.context = context;
    this.background = new BackgroundSync(context.background(), this::sync);
    this.segments = content.segments();
    this.accepted = new SlotIndex(content.accepted());
    this.learned = new SlotIndex(content.learned());
    this.state = content.state();
    this.stateOnDisk = content.state();
    this.groups = content.groups();
  }

  public static Log open(Path directory, LogReader.Start start, Context context) {
    long secret = context.history().latest().directory();
    return new Log(LogReader.read(directory, start, secret), context);
  }

  // ---------------------------------------------------------------- writing

  @Override
  public synchronized void promise(Ballot ballot) {
    context.latch().check();
    state = state.promise(ballot);
  }

  @Override
  public synchronized void makeBallot(Ballot ballot) {
    context.latch().check();
    state = state.makeBallot(ballot);
  }

  @Override
  public synchronized void accept(Acceptance acceptance) {
    context.latch().check();
    accepted.put(acceptance.slot(), unsynced.accept(acceptance));
    state = state.accept(acceptance.slot());
    endOfEpoch = acceptance.batch().endsEpoch() ? acceptance.slot() : endOfEpoch;
  }

  @Override
  public synchronized void learn(long slot, Batch batch) {
    context.latch().check();
    learned.put(slot, unsynced.learn(slot, batch));
    hasUnsyncedLearned = true;
    endOfEpoch = batch.endsEpoch() ? slot : endOfEpoch;
    if (unsynced.size() > BACKGROUND_SYNC) {
      background.request();
    }
  }

  @Override
  public synchronized void apply(long slot) {
    context.latch().check();
    Invariant.check(slot == state.applied() + 1, "%s is applied after %s", slot, state.applied());
    Invariant.check(location(slot).isPresent(), "%s is applied, and not in the log", slot);
    state = state.apply(slot);
    if (slot == endOfEpoch) {
      // The next start must know the members, also at a replica whose acceptor never syncs.
      background.request();
    }
  }

  private Optional<BatchLocation> location(long slot) {
    return learned.get(slot).or(() -> accepted.get(slot));
  }

  @Override
  public synchronized void install(long slot) {
    context.latch().check();
    Invariant.check(slot > state.applied(), "a state of slot %s after %s", slot, state.applied());
    state = state.apply(slot);
    dropBatches(slot);
  }

  @Override
  public synchronized void truncate(long slot) {
    context.latch().check();
    Invariant.check(slot <= state.applied(), "I8: %s truncated of %s", slot, state.applied());
    if (slot > state.truncated()) {
      dropBatches(slot);
    }
  }

  private void dropBatches(long slot) {
    accepted.truncate(slot);
    learned.truncate(slot);
    state = state.truncate(slot);
  }

  @Override
  public synchronized void meet(ReplicaId replica, Incarnation incarnation) {
    context.latch().check();
    state = state.meet(replica, incarnation);
  }

  @Override
  public synchronized void forgetMet() {
    context.latch().check();
    state = state.forgetMet();
  }

  @Override
  public synchronized void enter(int epoch, Map<ReplicaId, Incarnation> listed) {
    context.latch().check();
    state = state.enter(epoch, listed);
  }

  @Override
  public int epoch() {
    return state.epoch();
  }

  /** A crash before the last step leaves the old status. The records before it do no harm. */
  @Override
  public void setDiskStatus(DiskStatus next) {
    DiskStatus now = context.bounds().status();
    if (now.isBounded() && next.is(DiskStatus.Kind.VOTING)) {
      raiseTo(now);
    }
    sync();
    context.latch().run(() -> context.bounds().setStatus(next));
  }

  /** Earlier incarnations may have promised and accepted anything within the bounds. */
  private synchronized void raiseTo(DiskStatus bounds) {
    Ballot promise = LogState.higher(state.promised(), bounds.promised());
    state = state.promise(promise).makeBallot(LogState.higher(state.own(), promise));
    truncate(Math.max(state.truncated(), bounds.slot()));
  }

  // ---------------------------------------------------------------- the disk

  @Override
  public void sync() {
    synchronized (disk) {
      context.latch().write(this::writeGroup);
      release();
    }
  }

  /** Starts a sync if learned batches or old segments wait for one. Returns at once. */
  public synchronized void syncLearned() {
    if (hasUnsyncedLearned || hasUnreleased) {
      background.request();
    }
  }

  /** How long the background sync has been running; zero if there is none. */
  public Duration waitsForDisk() {
    return background.running();
  }

  private void writeGroup() {
    RecordGroup group;
    LogState now;
    synchronized (this) {
      hasUnsyncedLearned = false;
      state = state.withOldest(oldestNeeded());
      if (unsynced.isEmpty() && state.equals(stateOnDisk)) {
        return;
      }
      group = unsynced;
      unsynced = spare;
      now = state;
    }
    long began = System.nanoTime();
    context.bounds().reserve(LogState.higher(now.promised(), now.own()), now.highest());
    int bytes =
        segments.append(
            group, groups + 1, now, context.sync() ? Optional.of(parts) : Optional.empty());
    if (context.sync()) {
      segments.sync();
    }
    delaySync();
    countSync(System.nanoTime() - began);
    groups++;
    stateOnDisk = now;
    group.clear();
    spare = group;
    context.bounds().synced(now.position(groups));
    context.onWritten().accept(bytes);
  }

  /** Makes each further sync take so much longer, as a fault on purpose. Any thread may call it. */
  public void delaySyncs(Duration delay) {
    syncDelayNanos = delay.toNanos();
  }

  private void delaySync() {
    long left = syncDelayNanos;
    if (left > 0) {
      long end = System.nanoTime() + left;
      while (left > 0) {
        LockSupport.parkNanos(left);
        left = end - System.nanoTime();
      }
    }
  }

  private void countSync(long nanos) {
    Syncs before = syncs;
    syncs = before.plus(nanos);
  }

  /** Counts the syncs of all threads. Any thread may call it. */
  public Syncs syncs() {
    return syncs;
  }

  private void release() {
    context
        .latch()
        .run(() -> hasUnreleased = segments.releaseBefore(stateOnDisk.oldest(), RELEASED_PER_SYNC));
  }

  private synchronized long oldestNeeded() {
    return segments.oldestNeeded(Math.min(snapshotSlot, state.truncated()));
  }

  /** Releases as much as a sync does, and may sync for that. Without a leader no slot does. */
  public void releaseSegments() {
    synchronized (disk) {
      if (oldestNeeded() > stateOnDisk.oldest()) {
        sync();
      } else {
        release();
      }
    }
  }

  /** How far the log has come on disk. */
  public LogState.Position position() {
    synchronized (disk) {
      return stateOnDisk.position(groups);
    }
  }

  /** The bytes of the segments that hold slots above this one. */
  public long bytesAbove(long slot) {
    synchronized (disk) {
      return segments.bytesAbove(slot);
    }
  }

  /** A snapshot on disk has the state at this slot. */
  public synchronized void onSnapshot(long slot) {
    snapshotSlot = Math.max(snapshotSlot, slot);
  }

  /** The backup directory has the slots up to this one. */
  public void onBackup(long slot) {
    backedUp = slot;
  }

  // ---------------------------------------------------------------- reading

  @Override
  public long backedUp() {
    return backedUp;
  }

  @Override
  public Ballot promised() {
    return state.promised();
  }

  @Override
  public Ballot ownBallot() {
    return state.own();
  }

  @Override
  public long applied() {
    return state.applied();
  }

  @Override
  public long truncated() {
    return state.truncated();
  }

  @Override
  public long highest() {
    return state.highest();
  }

  @Override
  public Optional<Incarnation> met(ReplicaId replica) {
    return Optional.ofNullable(state.met().get(replica));
  }

  @Override
  public IncarnationHistory incarnations() {
    return context.history();
  }

  @Override
  public DiskStatus diskStatus() {
    return context.bounds().status();
  }

  @Override
  public synchronized boolean isFull() {
    return unsynced.size() > MAX_UNSYNCED;
  }

  @Override
  public long partialSyncs() {
    return parts.slowParts();
  }

  @Override
  public synchronized boolean isAccepted(long slot, Ballot ballot) {
    return accepted.get(slot).filter(location -> location.ballot().equals(ballot)).isPresent();
  }

  @Override
  public Optional<Acceptance> accepted(long slot) {
    return accepted(slot, 0).stream().filter(found -> found.slot() == slot).findFirst();
  }

  @Override
  public List<Acceptance> accepted(long from, int bytes) {
    TreeMap<Long, BatchLocation> page = new TreeMap<>();
    synchronized (this) {
      long room = bytes;
      OptionalLong next = accepted.ceiling(from);
      while (next.isPresent()) {
        long slot = next.getAsLong();
        BatchLocation location = accepted.get(slot).orElseThrow();
        room -= location.size() + Acceptance.OVERHEAD;
        if (!page.isEmpty() && room < 0) {
          break;
        }
        page.put(slot, location);
        next = accepted.ceiling(slot + 1);
      }
    }
    List<Acceptance> found = context.latch().call(() -> read(page));
    // The whole page may have been truncated meanwhile, and its segments released.
    return found.isEmpty() && !page.isEmpty() ? accepted(page.lastKey() + 1, bytes) : found;
  }

  private static List<Acceptance> read(Map<Long, BatchLocation> page) {
    List<Acceptance> found = new ArrayList<>();
    page.forEach((slot, location) ->
        location
            .read()
            .ifPresent(batch -> found.add(new Acceptance(slot, location.ballot(), batch))));
    return found;
  }

  @Override
  public List<Batch> applied(long from, int bytes) {
    List<BatchLocation> page = new ArrayList<>();
    synchronized (this) {
      long room = bytes;
      for (long slot = from; slot > state.truncated() && slot <= state.applied(); slot++) {
        BatchLocation location = location(slot).orElseThrow();
        room -= location.size();
        if (!page.isEmpty() && room < 0) {
          break;
        }
        page.add(location);
      }
    }
    // The caller derives slots from positions in the list. So the list ends at the first batch that
    // was truncated meanwhile.
    return context
        .latch()
        .call(() ->
            page.stream()
                .map(BatchLocation::read)
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList());
  }

  /** Syncs the remaining records, unless something has failed before. */
  @Override
  public void close() {
    try {
      if (context.latch().isOpen()) {
        sync();
      }
    } finally {
      context.latch().close();
      synchronized (disk) {
        segments.close();
      }
    }
  }
}
