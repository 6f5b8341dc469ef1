package synod.storage.snapshots;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.StoreException;
import synod.heap.HeapPlan;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.storage.files.DiskReserve;
import synod.storage.files.DurableFiles;
import synod.storage.files.FailureLatch;
import synod.storage.files.FailureLatch.BackgroundThread;
import synod.storage.files.Job;
import synod.storage.files.Progress;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.encoding.MalformedException;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * The snapshots of a replica on disk. The next process begins with the newest one. A background
 * thread makes and checks snapshots.
 *
 * <ol>
 *   <li>A snapshot is durable, and was read back and verified, before it gets its name.
 *   <li>An older snapshot stays while a peer reads it.
 *   <li>A snapshot that turns out to be damaged while a peer reads it is no longer offered, and a
 *       new one is made.
 *   <li>A routine snapshot is written at a {@link SnapshotPace}.
 * </ol>
 */
public final class DiskSnapshots implements Snapshots {
  /** A peer that was silent for this long does not read any more. */
  private static final long READ_TIMEOUT = TimeUnit.MINUTES.toNanos(1);

  /** Free bytes that a new snapshot must leave for the log. */
  private static final long FREE_FOR_LOG = 16 << 20;

  /** A snapshot does not rest while more bytes of changed leaves wait for it. */
  private static final long URGENT_BACKLOG = 8 << 20;

  private final Path directory;
  private final Path incomingDirectory;
  private final BackgroundThread background;
  private final FailureLatch latch;
  private final Source source;
  private final List<Kept> kept = new CopyOnWriteArrayList<>();
  private final AtomicBoolean making = new AtomicBoolean();
  private final Progress progress;

  /** Whether the snapshot of {@link #making} was asked for, and not only due. */
  private volatile boolean isAsked;

  /** The tasks of the background thread for which somebody waits. */
  private final AtomicInteger awaited = new AtomicInteger();

  private volatile Optional<IncomingSnapshot> incoming;
  private volatile Optional<Progress.Task> reception = Optional.empty();

  /** A snapshot on disk, and the progress of the peer that reads it. */
  private static final class Kept {
    private final SnapshotFile file;
    private final Instant writtenAt;
    private final Progress.Task sending;
    private SnapshotReader reader = SnapshotReader.checking();
    private long checked;
    private volatile Optional<Long> lastRead = Optional.empty();

    Kept(SnapshotFile file, Progress progress) {
      this.sending = progress.begin("sends a snapshot", file.name().bytes());
      this.file = file;
      this.writtenAt = DurableFiles.modified(file.path());
    }

    Snapshot name() {
      return file.name();
    }

    boolean isBeingRead() {
      return lastRead.filter(then -> System.nanoTime() - then < READ_TIMEOUT).isPresent();
    }

    /** Returns false if the piece is damaged. Follows only the peer that began last. */
    synchronized boolean check(long offset, Bytes piece) {
      sending.reach(offset + piece.size());
      if (offset + piece.size() >= name().bytes()) {
        sending.close();
      }
      if (offset == 0) {
        reader = SnapshotReader.checking();
        checked = 0;
      }
      if (offset == checked) {
        checked += piece.size();
        try {
          reader.accept(piece);
        } catch (MalformedException e) {
          return false;
        }
      }
      return true;
    }
  }

  /**
   * The state of which snapshots are made.
   *
   * @param markLog is called when a snapshot of the present state begins, or a received one is
   *     sound. Its result receives the slot of that snapshot once it is durable
   * @param warn receives the reason if a new snapshot was damaged or given up
   */
  public record Source(
      Supplier<Tables> state,
      Supplier<LongConsumer> markLog,
      Consumer<String> warn,
      Progress progress) {}

  /** Continues with the snapshots in the data directory. */
  public DiskSnapshots(Path data, BackgroundThread background, FailureLatch latch, Source source) {
    this.directory = SnapshotFile.directory(data);
    this.incomingDirectory = IncomingSnapshot.directory(data);
    this.background = background;
    this.latch = latch;
    this.source = source;
    this.progress = source.progress();
    DurableFiles.create(directory);
    DurableFiles.create(incomingDirectory);
    SnapshotFile.deleteDraft(directory);
    // The last process may have died between a renaming and its sync.
    DurableFiles.syncNames(directory);
    DurableFiles.list(directory).stream()
        .flatMap(path -> SnapshotFile.parse(path).stream())
        .forEach(file -> kept.add(new Kept(file, progress)));
    this.incoming = IncomingSnapshot.resume(incomingDirectory);
    incoming.ifPresent(this::checkIfComplete);
  }

  // ---------------------------------------------------------------- making

  private Optional<Kept> last() {
    Kept last = null;
    for (Kept one : kept) {
      last = last == null || one.name().slot() > last.name().slot() ? one : last;
    }
    return Optional.ofNullable(last);
  }

  private Optional<Kept> find(Snapshot snapshot) {
    return kept.stream().filter(one -> one.name().equals(snapshot)).findFirst();
  }

  @Override
  public Optional<Snapshot> newest() {
    return last().map(Kept::name);
  }

  /** When the newest snapshot was written. */
  public Optional<Instant> newestAt() {
    return last().map(one -> one.writtenAt);
  }

  @Override
  public boolean has(Snapshot snapshot) {
    return find(snapshot).isPresent();
  }

  /** Whether {@link #make()} would do nothing, since it has begun a snapshot already. */
  public boolean isMaking() {
    return making.get();
  }

  @Override
  public void make() {
    isAsked = true;
    makeAtLeisure();
  }

  /** Like {@link #make()}, at a pace that disturbs nobody. */
  public void makeAtLeisure() {
    if (!making.getAndSet(true)) {
      makeAtLeisure((path, summary) -> end(), why -> end());
    }
  }

  /** Like {@link #make(BiConsumer, Consumer)}, at that pace. */
  public void makeAtLeisure(BiConsumer<Path, StateSummary> done, Consumer<String> refused) {
    background.run(() -> makeNow(done, refused));
  }

  private void end() {
    isAsked = false;
    making.set(false);
  }

  /**
   * Makes a snapshot on the background thread, which also calls back. A disk without room is not a
   * failure: the log still has everything, and needs the room more.
   *
   * @param refused receives the reason if there is no snapshot
   */
  public void make(BiConsumer<Path, StateSummary> done, Consumer<String> refused) {
    hurry(() -> makeNow(done, refused));
  }

  /** Runs a task on the background thread. No snapshot rests until it has run. */
  public void hurry(Runnable task) {
    awaited.incrementAndGet();
    background.run(() -> {
      task.run();
      awaited.decrementAndGet();
    });
  }

  /** Like {@link #make}, for callers on the background thread. */
  public void makeNow(BiConsumer<Path, StateSummary> done, Consumer<String> refused) {
    Tables state = source.state().get();
    long needed = state.memory() + FREE_FOR_LOG;
    if (state.lacksKeys()) {
      refused.accept("this replica is loading a newer state: try again");
    } else if (DiskReserve.free(directory) < needed) {
      refused.accept(
          String.format(
              Locale.ROOT,
              "the disk has too little space for a snapshot: it needs %d MiB",
              needed >> 20));
    } else {
      write(state, done, refused);
    }
  }

  private void write(Tables state, BiConsumer<Path, StateSummary> done, Consumer<String> refused) {
    LongConsumer onDurable = source.markLog().get();
    long maxBacklog = new HeapPlan(Heap.BYTES, state.footprint()).largestBacklog();
    try (SnapshotWriter writer = new SnapshotWriter(state, maxBacklog)) {
      Optional<SnapshotFile> made = write(writer, state.memory());
      made.ifPresent(file -> add(file, onDurable));
      made.ifPresent(file -> done.accept(file.path(), writer.summary()));
    } catch (MalformedException e) {
      giveUp("a new snapshot is damaged, and the log keeps all slots: " + e.getMessage(), refused);
    } catch (FrozenLeaves.Overtaken e) {
      giveUp("a snapshot was given up, and the log keeps all slots: " + e.getMessage(), refused);
    } catch (StoreException e) {
      if (!DurableFiles.isDiskFull(e)) {
        throw e;
      }
      SnapshotFile.deleteDraft(directory);
      refused.accept(String.valueOf(e.getMessage()));
    }
  }

  private Optional<SnapshotFile> write(SnapshotWriter writer, long bytes) {
    BooleanSupplier isUrgent =
        () -> isAsked || awaited.get() > 0 || writer.backlog() > URGENT_BACKLOG;
    try (Progress.Task task = progress.begin("writes and verifies a snapshot", bytes, 2)) {
      Job job = new SnapshotPace(task.of(background::isClosed), isUrgent, SnapshotPace.Timer.REAL);
      return SnapshotFile.write(writer, directory, job);
    }
  }

  private void giveUp(String why, Consumer<String> refused) {
    if (!background.isClosed()) {
      SnapshotFile.deleteDraft(directory);
      source.warn().accept(why);
      refused.accept(why);
    }
  }

  private void add(SnapshotFile made, LongConsumer onDurable) {
    kept.removeIf(one -> one.name().equals(made.name()));
    // Of two snapshots of one slot, last() returns the first in the list.
    kept.add(0, new Kept(made, progress));
    onDurable.accept(made.name().slot());
    List<Kept> old = new ArrayList<>(kept);
    last().ifPresent(old::remove);
    old.removeIf(Kept::isBeingRead);
    old.forEach(this::delete);
  }

  private void delete(Kept old) {
    kept.remove(old);
    DurableFiles.delete(old.file.path());
  }

  // ---------------------------------------------------------------- reading

  public Optional<Snapshot> withId(long id) {
    return kept.stream().map(Kept::name).filter(name -> name.id() == id).findFirst();
  }

  /** A newer snapshot does not replace this one for a while. */
  public void keep(Snapshot snapshot) {
    find(snapshot).ifPresent(one -> one.lastRead = Optional.of(System.nanoTime()));
  }

  @Override
  public Optional<Bytes> read(Snapshot snapshot, long offset, int most) {
    Optional<Kept> found = find(snapshot);
    keep(snapshot);
    Optional<Bytes> piece =
        latch
            .call(() -> found.flatMap(one -> read(one.file.path(), offset, most)))
            .filter(bytes -> found.orElseThrow().check(offset, bytes));
    if (found.isPresent() && piece.isEmpty()) {
      replace(found.get());
    }
    return piece;
  }

  /** The damaged file stays until a new snapshot is there: without one no process could start. */
  private void replace(Kept damaged) {
    if (kept.remove(damaged)) {
      make(
          (path, summary) -> {
            if (!path.equals(damaged.file.path())) {
              DurableFiles.delete(damaged.file.path());
            }
          },
          why -> {});
    }
  }

  private static Optional<Bytes> read(Path file, long from, int most) {
    ByteBuffer buffer = ByteBuffer.allocate(most);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      while (buffer.hasRemaining() && channel.read(buffer, from + buffer.position()) > 0) {
        // The loop condition reads.
      }
      byte[] piece = new byte[buffer.position()];
      buffer.flip().get(piece);
      return Optional.of(Bytes.of(piece));
    } catch (NoSuchFileException deleted) {
      return Optional.empty();
    } catch (IOException e) {
      throw DurableFiles.failure("read", file, e);
    }
  }

  // ---------------------------------------------------------------- receiving

  @Override
  public Optional<Snapshot> incoming() {
    return incoming.map(IncomingSnapshot::snapshot);
  }

  @Override
  public long received() {
    return incoming.map(IncomingSnapshot::received).orElse(0L);
  }

  @Override
  public Stage stage() {
    latch.check();
    return incoming.map(IncomingSnapshot::stage).orElse(Stage.RECEIVING);
  }

  @Override
  public void receive(Snapshot snapshot) {
    abandon();
    incoming = Optional.of(new IncomingSnapshot(incomingDirectory, snapshot, 0));
  }

  @Override
  public void append(Bytes piece) {
    latch.check();
    Invariant.check(incoming.isPresent(), "nothing is being received");
    IncomingSnapshot now = incoming.orElseThrow();
    if (now.accept(piece)) {
      hurry(() -> now.write(piece));
      if (reception.isEmpty()) {
        reception = Optional.of(progress.begin("receives a snapshot", now.snapshot().bytes()));
      }
      reception.get().reach(now.received());
      checkIfComplete(now);
    }
  }

  private void checkIfComplete(IncomingSnapshot now) {
    if (now.stage() == Stage.CHECKING) {
      endReception();
      hurry(() -> check(now));
    }
  }

  private void check(IncomingSnapshot now) {
    try (Progress.Task task = progress.begin("verifies a snapshot", now.snapshot().bytes())) {
      now.check(task.of(background::isClosed))
          .ifPresent(file -> add(adopt(file, now), source.markLog().get()));
    }
  }

  private void endReception() {
    reception.ifPresent(Progress.Task::close);
    reception = Optional.empty();
  }

  /** Moves a sound snapshot to the others. The next process begins with it, installed or not. */
  private SnapshotFile adopt(Path file, IncomingSnapshot from) {
    SnapshotFile adopted = SnapshotFile.in(directory, from.snapshot());
    DurableFiles.rename(file, adopted.path());
    from.setSound();
    return adopted;
  }

  @Override
  public void abandon() {
    Optional<IncomingSnapshot> abandoned = incoming;
    incoming = Optional.empty();
    endReception();
    abandoned.ifPresent(one -> background.run(one::delete));
  }

  /** The file of the received snapshot. */
  public SnapshotFile sound() {
    Invariant.check(stage() == Stage.SOUND, "installed while it is %s", stage());
    return SnapshotFile.in(directory, incoming.orElseThrow().snapshot());
  }
}
