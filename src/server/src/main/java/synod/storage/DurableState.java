package synod.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.From;
import synod.storage.files.FailureLatch;
import synod.storage.files.FailureLatch.BackgroundThread;
import synod.storage.files.Job;
import synod.storage.files.Progress;
import synod.storage.log.Log;
import synod.storage.snapshots.DiskSnapshots;
import synod.storage.snapshots.Heap;
import synod.storage.snapshots.SnapshotFile;
import synod.storage.snapshots.SnapshotSchedule;
import synod.store.KvStateMachine;
import synod.store.SnapshotLoader;
import synod.store.StateRepair;
import synod.store.encoding.MalformedException;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * The state in memory, with its snapshots on disk. {@link SnapshotSchedule} tells when it makes a
 * new one.
 */
final class DurableState implements KvStateMachine.Storage {
  /**
   * A file that an operator creates in the data directory. The next start then counts the checksums
   * of the state anew: those of a snapshot that disagree with its records, and those that the log
   * makes wrong again. The file is deleted when the next snapshot is durable.
   */
  static final String RECOUNT = "recount";

  /** A shorter log is applied in less time than a snapshot takes. */
  private static final long QUICK_LOG_BYTES = 4 << 20;

  /** To apply a byte of the log again takes about so many times as long as to write one here. */
  private static final int REPLAY_FACTOR = 6;

  /** A larger state takes longer than people wait for a stop. */
  private static final long MAX_AT_STOP = 512L << 20;

  private static final int STOP_SECONDS = 10;

  private final DiskSnapshots snapshots;
  private final BackgroundThread background;
  private volatile Tables tables;
  private final AtomicLong bytesSinceSnapshot = new AtomicLong();

  /** The log that the newest snapshot lacks. It also counts on if no snapshot could be made. */
  private final AtomicLong truncatableBytes = new AtomicLong();

  private final AtomicLong operationsSinceSnapshot = new AtomicLong();
  private volatile SnapshotSchedule schedule = new SnapshotSchedule(0, 0);
  private volatile Optional<Log> log = Optional.empty();
  private volatile IntConsumer levelFollower = level -> {};
  private final Path recount;
  private final Progress progress;

  /** The state of the received snapshot. Only the thread that applies slots uses the field. */
  private Optional<CompletableFuture<Tables>> loading = Optional.empty();

  /** The time of the log when the last snapshot was due. */
  private volatile long dueAt;

  private volatile LongSupplier time = () -> 0;
  private volatile Supplier<SnapshotSchedule.Turn> turn = () -> SnapshotSchedule.Turn.ALONE;

  /** {@code warn} receives messages for the operator. */
  record Reports(Consumer<String> warn, Progress progress) {}

  private DurableState(
      Path data, BackgroundThread background, FailureLatch latch, Reports reports) {
    this.progress = reports.progress();
    Optional<SnapshotFile> newest = SnapshotFile.newestIn(SnapshotFile.directory(data));
    this.recount = data.resolve(RECOUNT);
    this.tables = newest.map(file -> load(file, data.resolve(RECOUNT))).orElseGet(Tables::new);
    this.dueAt = StateSummary.read(tables).time();
    this.background = background;
    this.snapshots =
        new DiskSnapshots(
            data,
            background,
            latch,
            new DiskSnapshots.Source(this::tables, this::markLog, reports.warn(), progress));
  }

  /** Loads the newest snapshot. */
  static DurableState open(
      Path data, BackgroundThread background, FailureLatch latch, Reports reports) {
    return new DurableState(data, background, latch, reports);
  }

  private Tables load(SnapshotFile newest, Path recount) {
    SnapshotLoader loaded = records(newest, "starts, and loads its snapshot", () -> false);
    Tables tables = loaded.tables();
    Optional<String> flaw = loaded.flaw();
    if (flaw.isEmpty()) {
      return tables;
    }
    if (!Files.exists(recount)) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "cannot open the state: %s is whole, but %s. If"
                  + " other replicas start, move this data directory aside and start on an empty"
                  + " one. If none starts, create an empty file %s at each replica and start them"
                  + " again: they count the checksums anew, and lose nothing",
              newest.path(),
              flaw.get(),
              recount));
    }
    StateRepair.recount(tables);
    return tables;
  }

  private SnapshotLoader records(SnapshotFile newest, String what, Job job) {
    Heap.requireRoomForSnapshot(newest.name().bytes());
    try (Progress.Task task = progress.begin(what, newest.name().bytes())) {
      return newest.records(From.CACHE, task.of(job));
    } catch (MalformedException e) {
      throw new StoreException(
          "cannot open the state: "
              + newest.path()
              + " is damaged"
              + DurableFiles.REPLACE_DIRECTORY,
          e);
    }
  }

  @Override
  public long heap() {
    return Heap.BYTES;
  }

  @Override
  public boolean hasHeapFor(long bytes) {
    return Heap.hasRoomFor(bytes);
  }

  @Override
  public Optional<Batch> batch(long slot) {
    return log.flatMap(opened -> opened.accepted(slot)).map(Acceptance::batch);
  }

  /** Whether the operator has asked to count the checksums anew. */
  boolean isToCountAnew() {
    return Files.exists(recount);
  }

  /** The follower hears the level of the state whenever a snapshot here may have reached it. */
  void followLevel(IntConsumer follower) {
    levelFollower = follower;
    snapshots.newest().ifPresent(loaded -> tellLevel());
  }

  private void tellLevel() {
    levelFollower.accept(StateSummary.read(tables).level());
  }

  /** Connects the state machine, by whose time and members the replicas take turns. */
  void follow(KvStateMachine machine, DataDirectory.Owner owner) {
    time = machine::time;
    turn =
        () -> {
          List<ReplicaId> all = machine.epoch().map(Epoch::ids).orElse(owner.members().replicas());
          return new SnapshotSchedule.Turn(
              all.indexOf(owner.replica()), all.size(), machine.time(), tables.footprint());
        };
  }

  /** Connects the log, which may release the slots that a snapshot has. */
  void attach(Log opened, SnapshotSchedule when) {
    schedule = when;
    snapshots.newest().ifPresent(newest -> opened.onSnapshot(newest.slot()));
    log = Optional.of(opened);
    if (isToCountAnew()) {
      snapshots.make();
    }
    onLogGrowth(opened.bytesAbove(snapshots.newest().map(Snapshot::slot).orElse(0L)));
  }

  /** The disk has so many free bytes now. */
  void onFreeSpace(long bytes) {
    schedule = schedule.withFree(bytes);
  }

  void onLogGrowth(long bytes) {
    truncatableBytes.addAndGet(bytes);
    var growth =
        new SnapshotSchedule.Growth(
            bytesSinceSnapshot.addAndGet(bytes),
            operationsSinceSnapshot.get(),
            time.getAsLong() - dueAt);
    long state = snapshots.newest().map(Snapshot::bytes).orElse(0L);
    boolean isBusy = snapshots.isMaking() || snapshots.incoming().isPresent();
    if (!isBusy && (schedule.isDue(state, growth) || schedule.isDueEarly(state, growth, turn))) {
      restartGrowth(time.getAsLong());
      snapshots.makeAtLeisure();
    }
  }

  private void restartGrowth(long now) {
    dueAt = now;
    bytesSinceSnapshot.set(0);
    operationsSinceSnapshot.set(0);
  }

  /**
   * Releases the log that a snapshot has, also what peers that are behind could still ask for, and
   * makes the next snapshot early. Call this again and again while space is short: deletes make the
   * log grow too.
   */
  void makeRoom() {
    long covered = snapshots.newest().map(Snapshot::slot).orElse(0L);
    log.ifPresent(attached -> attached.truncate(Math.min(covered, attached.applied())));
    log.ifPresent(Log::releaseSegments);
    if (truncatableBytes.get() > SnapshotSchedule.MIN_LOG_BYTES) {
      snapshots.make();
    }
  }

  /**
   * Makes a snapshot if the next process would need more time to apply the log again. A stop must
   * not take long, so the snapshot is given up after some seconds.
   */
  void shortenNextStart() {
    long again = truncatableBytes.get();
    long state = snapshots.newest().map(Snapshot::bytes).orElse(0L);
    boolean pays = again > QUICK_LOG_BYTES && again * REPLAY_FACTOR > state;
    if (pays && state < MAX_AT_STOP && background.isUsable()) {
      CountDownLatch ended = new CountDownLatch(1);
      snapshots.make((path, summary) -> ended.countDown(), why -> ended.countDown());
      try {
        ended.await(STOP_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** The bytes of the files that the next snapshot replaces. */
  long reclaimableBytes() {
    return truncatableBytes.get() + snapshots.newest().map(Snapshot::bytes).orElse(0L);
  }

  /** The log grows while a snapshot is written, and the snapshot lacks that part. */
  private LongConsumer markLog() {
    long covered = truncatableBytes.get();
    return slot -> onSnapshot(slot, covered);
  }

  private void onSnapshot(long slot, long coveredBytes) {
    truncatableBytes.addAndGet(-coveredBytes);
    tellLevel();
    DurableFiles.delete(recount);
    log.ifPresent(attached -> attached.onSnapshot(slot));
  }

  void keepLogAfter(long slot) {
    log.ifPresent(attached -> attached.onBackup(slot));
  }

  /** Runs the task on the thread of the snapshots, after those that wait there. */
  void runInBackground(Runnable task) {
    snapshots.hurry(task);
  }

  /** Returns when the tasks that wait now have run. For tests and tools, not for a role. */
  void await() {
    background.await();
  }

  @Override
  public Tables tables() {
    return tables;
  }

  @Override
  public DiskSnapshots snapshots() {
    return snapshots;
  }

  /**
   * The snapshot was verified when it arrived. A snapshot of the old state that is being written
   * keeps the old keys, but it ends first, since it has the same thread.
   */
  @Override
  public boolean load() {
    if (loading.isEmpty()) {
      SnapshotFile received = snapshots.sound();
      CompletableFuture<Tables> loaded = new CompletableFuture<>();
      loading = Optional.of(loaded);
      tables = tables.withoutKeys();
      snapshots.hurry(() -> {
        Heap.awaitRoomFor(received.name().bytes(), background::isClosed);
        loaded.complete(records(received, "loads a snapshot", background::isClosed).tables());
      });
    }
    return loading.orElseThrow().isDone();
  }

  @Override
  public void install() {
    while (!load()) {
      // Only tests and tools wait here. This throws if the disk has failed meanwhile.
      background.await();
      snapshots.stage();
    }
    tables = loading.orElseThrow().join();
    loading = Optional.empty();
    snapshots.abandon();
    restartGrowth(StateSummary.read(tables).time());
    background.run(this::tellLevel);
  }

  @Override
  public void applied(long operations) {
    operationsSinceSnapshot.addAndGet(operations);
  }
}
