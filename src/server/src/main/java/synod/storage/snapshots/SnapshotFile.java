package synod.storage.snapshots;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Snapshot;
import synod.storage.files.DurableFiles;
import synod.storage.files.DurableFiles.From;
import synod.storage.files.FileKind;
import synod.storage.files.Job;
import synod.store.SnapshotAudit;
import synod.store.SnapshotLoader;
import synod.store.SnapshotReader;
import synod.store.SnapshotWriter;
import synod.store.encoding.MalformedException;
import synod.store.tables.Records;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.system.PrivateFiles;

/**
 * A snapshot in a file. In a data directory the file is named {@code SLOT-ID}.
 *
 * @param isCompressed only a backup can be
 */
public record SnapshotFile(Path path, Snapshot name, boolean isCompressed) {
  /** A sync of the log may have to wait until so many bytes of a snapshot are written. */
  static final int BYTES_PER_SYNC = 4 << 20;

  /** A block has some KiB, and a system call for each would cost more than making it. */
  private static final int BYTES_PER_WRITE = 128 << 10;

  private static final String DRAFT = "making.tmp";
  private static final Pattern NAME = Pattern.compile("[0-8]?\\d{1,18}-[0-9a-f]{16}");

  public SnapshotFile(Path path, Snapshot name) {
    this(path, name, false);
  }

  public static Path directory(Path data) {
    return data.resolve("snapshots");
  }

  public static SnapshotFile in(Path directory, Snapshot name) {
    return new SnapshotFile(
        directory.resolve(String.format(Locale.ROOT, "%d-%016x", name.slot(), name.id())), name);
  }

  /** Whether the files of this class have such a name. */
  public static boolean isName(String name) {
    return name.equals(DRAFT) || NAME.matcher(name).matches();
  }

  /** Returns nothing if the file is not named like a snapshot. */
  public static Optional<SnapshotFile> parse(Path path) {
    String name = String.valueOf(path.getFileName());
    return NAME.matcher(name).matches()
        ? Optional.of(
            new SnapshotFile(
                path,
                new Snapshot(
                    Long.parseLong(name.substring(0, name.indexOf('-'))),
                    Long.parseUnsignedLong(name.substring(name.indexOf('-') + 1), 16),
                    DurableFiles.size(path))))
        : Optional.empty();
  }

  public static Optional<SnapshotFile> newestIn(Path directory) {
    return DurableFiles.list(directory).stream()
        .flatMap(path -> parse(path).stream())
        .max(Comparator.comparingLong(file -> file.name().slot()));
  }

  /**
   * Writes a snapshot into the directory. It gets its name when it is durable, and the next process
   * could begin with it.
   *
   * @return nothing if it was cancelled
   * @throws MalformedException if the disk does not return a sound snapshot
   * @throws synod.store.tables.FrozenLeaves.Overtaken if the state changes too fast for the disk
   */
  public static Optional<SnapshotFile> write(SnapshotWriter from, Path directory, Job job) {
    Path draft = directory.resolve(DRAFT);
    DurableFiles.delete(draft);
    try (FileChannel to = PrivateFiles.create(draft)) {
      OutputStream buffer = new BufferedOutputStream(Channels.newOutputStream(to), BYTES_PER_WRITE);
      long unsynced = 0;
      for (Optional<Bytes> piece = from.next(); piece.isPresent(); piece = from.next()) {
        if (job.isCancelled()) {
          return Optional.empty();
        }
        buffer.write(piece.get().array());
        unsynced += piece.get().size();
        // While the heap runs short of room for copies, the page cache has to take the bytes.
        if (unsynced > BYTES_PER_SYNC && !from.isFallingBehind()) {
          to.force(false);
          job.passed(unsynced);
          unsynced = 0;
        }
      }
      buffer.flush();
      to.force(true);
    } catch (IOException e) {
      throw DurableFiles.failure("write", draft, e);
    }
    SnapshotFile written = in(directory, from.name());
    new SnapshotFile(draft, from.name()).verify(job);
    DurableFiles.rename(draft, written.path());
    return Optional.of(written);
  }

  static void deleteDraft(Path directory) {
    DurableFiles.delete(directory.resolve(DRAFT));
  }

  /** Reads the name from the content: a backup is a snapshot in a file with any name. */
  public static SnapshotFile ofBackup(Path path) {
    Optional<String> refusal = FileKind.refusalAsBackup(path);
    if (refusal.isPresent()) {
      throw new StoreException(refusal.get());
    }
    SnapshotReader reader = SnapshotReader.checking();
    boolean isCompressed = FileKind.of(path) == FileKind.GZIP;
    if (isCompressed) {
      decompress(path, reader::accept);
    } else {
      DurableFiles.read(path, From.CACHE, reader::accept, () -> false);
    }
    requireComplete(reader.isComplete());
    return new SnapshotFile(path, reader.name(), isCompressed);
  }

  /**
   * Reads the records of a backup that tell its highest version. From {@link
   * synod.base.Level#COUNTED_VERSIONS} on, the beginning of the file is enough.
   *
   * @throws MalformedException if the file is no backup, or damaged
   */
  public static Tables versionsOfBackup(Path path) {
    Tables found = new Tables();
    SnapshotReader reader =
        SnapshotReader.to(records -> {
          if (records.table() == Table.STATE || records.table() == Table.VERSION_OFFSET) {
            found.put(records);
          }
        });
    try (SnapshotInput in = new SnapshotInput(path)) {
      for (Optional<Bytes> piece = in.next(); piece.isPresent(); piece = in.next()) {
        reader.accept(piece.get());
        if (StateSummary.read(found).versions().isCounting()) {
          break;
        }
      }
    } catch (IOException e) {
      throw DurableFiles.failure("read", path, e);
    }
    return found;
  }

  /**
   * Reads the whole file, and keeps nothing.
   *
   * @throws MalformedException if a block is damaged
   */
  public void forEach(Consumer<Records> records) {
    SnapshotReader reader = SnapshotReader.to(records);
    read(From.CACHE, reader::accept, () -> false);
    requireComplete(reader.isComplete());
  }

  private void read(From from, Consumer<Bytes> to, Job job) {
    if (isCompressed) {
      decompress(path, to);
    } else {
      DurableFiles.read(path, from, to, job);
    }
  }

  private static void decompress(Path path, Consumer<Bytes> to) {
    try (SnapshotInput in = new SnapshotInput(path)) {
      for (Optional<Bytes> piece = in.next(); piece.isPresent(); piece = in.next()) {
        to.accept(piece.get());
      }
    } catch (IOException e) {
      throw DurableFiles.failure("read", path, e);
    }
  }

  /**
   * Reads the file back from the disk, and verifies everything that {@link #load} does.
   *
   * @throws MalformedException if the file is damaged, or the reading was cancelled
   */
  public void verify(Job job) {
    SnapshotAudit audit = new SnapshotAudit();
    read(From.DISK, audit::accept, job);
    requireComplete(audit.isComplete());
    requireName(audit.name(), audit.summary());
    requireNone(audit.flaw());
  }

  /**
   * Reads the whole file, and counts the keys of the state anew.
   *
   * @throws MalformedException if the file is damaged
   * @throws StoreException if the disk fails
   */
  public Tables load(From from, Job job) {
    SnapshotLoader loaded = records(from, job);
    requireNone(loaded.flaw());
    return loaded.tables();
  }

  /**
   * Reads the whole file, whose blocks must be whole. The checksums in the state may still be
   * wrong.
   *
   * @throws MalformedException if the file is damaged
   * @throws StoreException if the disk fails
   */
  public SnapshotLoader records(From from, Job job) {
    SnapshotLoader loader = new SnapshotLoader();
    try (SecondStage second = new SecondStage()) {
      read(from, piece -> second.run(loader.accept(piece)), job);
    }
    requireComplete(loader.isComplete());
    requireName(loader.name(), StateSummary.read(loader.tables()));
    return loader;
  }

  /** Runs one task at a time on another core, while the caller prepares the next. */
  private static final class SecondStage implements AutoCloseable {
    private final ExecutorService thread =
        Executors.newSingleThreadExecutor(task -> new Thread(task, "synod-load"));
    private CompletableFuture<?> last = CompletableFuture.completedFuture(this);

    void run(Runnable task) {
      await();
      last = CompletableFuture.runAsync(task, thread);
    }

    /** Throws what the task has thrown, since tools explain an {@link OutOfMemoryError}. */
    private void await() {
      Throwable failure = last.handle((done, wrapped) -> wrapped).join();
      last = CompletableFuture.completedFuture(this);
      if (failure != null && failure.getCause() instanceof Error error) {
        throw error;
      } else if (failure != null && failure.getCause() instanceof RuntimeException exception) {
        throw exception;
      }
    }

    @Override
    public void close() {
      thread.shutdown();
      await();
    }
  }

  private static void requireComplete(boolean isComplete) {
    if (!isComplete) {
      throw new MalformedException("it ends too early");
    }
  }

  private static void requireNone(Optional<String> flaw) {
    if (flaw.isPresent()) {
      throw new MalformedException(flaw.get());
    }
  }

  private void requireName(Snapshot found, StateSummary state) {
    if (!found.equals(name)) {
      throw new MalformedException("it is not the snapshot that its name says");
    }
    if (state.applied() != name.slot()) {
      throw new MalformedException("its state is not of slot " + name.slot());
    }
  }
}
