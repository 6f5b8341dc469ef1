package synod.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.paxos.Snapshot;
import synod.storage.files.DurableFiles;
import synod.storage.files.WholeFile;
import synod.storage.snapshots.SnapshotFile;
import synod.store.encoding.MalformedException;
import synod.store.tables.StateSummary;

/**
 * Makes snapshots and backups on demand, while the replica serves. A background thread handles one
 * request after the other, and calls back. It does not call back if the store fails or is closed.
 */
public final class Backups {
  private static final int PIECE_BYTES = 512 << 10;

  private final Path data;
  private final DurableState state;
  private volatile Optional<Instant> lastBackup = Optional.empty();

  Backups(Path data, DurableState state) {
    this.data = data.toAbsolutePath().normalize();
    this.state = state;
  }

  /** The result of a snapshot or a backup. */
  public sealed interface Result {
    /** The file is durable, and has this content. */
    record Done(StateSummary state) implements Result {}

    /** There is no new file. The store works as before. */
    record Refused(String why) implements Result {}
  }

  /** When the newest snapshot was written. */
  public Optional<Instant> lastSnapshot() {
    return state.snapshots().newestAt();
  }

  /** When the last backup of this process was written. */
  public Optional<Instant> lastBackup() {
    return lastBackup;
  }

  /** Makes a snapshot of the applied state. */
  public void snapshot(Consumer<Result> then) {
    state
        .snapshots()
        .make(
            (made, summary) -> then.accept(new Result.Done(summary)),
            why -> then.accept(new Result.Refused(why)));
  }

  /**
   * Makes a snapshot of the applied state. The next one replaces its file, so {@code done} must
   * open it before it returns, and must not wait for another disk.
   */
  public void snapshotFile(BiConsumer<Path, StateSummary> done, Consumer<String> refused) {
    state.snapshots().makeAtLeisure(done, refused);
  }

  /** See {@link synod.paxos.JournalView#backedUp}. */
  public void keepLogAfter(long slot) {
    state.keepLogAfter(slot);
  }

  /**
   * Makes a snapshot of the applied state, and copies it, for example to another disk. Makes no
   * directory for it: a disk that is not mounted would be mistaken for an empty one.
   *
   * @param to the absolute path of a file that does not exist yet
   */
  public void backup(Path to, Consumer<Result> then) {
    state.runInBackground(() ->
        refusal(to)
            .ifPresentOrElse(
                why -> then.accept(new Result.Refused(why)),
                () ->
                    state
                        .snapshots()
                        .makeNow(
                            (made, summary) -> then.accept(copy(made, summary, to)),
                            why -> then.accept(new Result.Refused(why)))));
  }

  /**
   * Makes a snapshot of the applied state for a client to {@link #read}. It stays while the client
   * reads at least one piece a minute.
   */
  public void offer(BiConsumer<Snapshot, StateSummary> done, Consumer<String> refused) {
    state
        .snapshots()
        .make(
            (made, summary) -> {
              Snapshot name = SnapshotFile.parse(made).orElseThrow().name();
              state.snapshots().keep(name);
              done.accept(name, summary);
            },
            refused);
  }

  /** Reads a piece of an offered snapshot. {@code then} gets nothing if there is no such piece. */
  public void read(long id, long offset, Consumer<Optional<Bytes>> then) {
    state.runInBackground(() ->
        then.accept(
            state
                .snapshots()
                .withId(id)
                .filter(snapshot -> offset >= 0 && offset < snapshot.bytes())
                .flatMap(snapshot -> read(snapshot, offset))));
  }

  private Optional<Bytes> read(Snapshot snapshot, long offset) {
    Optional<Bytes> piece = state.snapshots().read(snapshot, offset, PIECE_BYTES);
    if (piece.filter(bytes -> offset + bytes.size() == snapshot.bytes()).isPresent()) {
      lastBackup = Optional.of(Instant.now());
    }
    return piece;
  }

  /** Returns when all earlier requests are done. */
  public void await() {
    state.await();
  }

  private Optional<String> refusal(Path to) {
    if (!to.isAbsolute()) {
      return Optional.of(to + " is no absolute path: it is one on the machine of the replica");
    }
    if (to.normalize().startsWith(data)) {
      return Optional.of(to + " lies within the data directory " + data);
    }
    Path parent = to.normalize().getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      return Optional.of(
          "there is no directory " + parent + ": mount its disk, or make the directory");
    }
    return Files.exists(to)
        ? Optional.of(to + " is there already: name a file that is not there yet")
        : Optional.empty();
  }

  /**
   * An error here is not a failure of the data directory, since the copy may be on another disk.
   */
  private Result copy(Path snapshot, StateSummary summary, Path to) {
    // Another request may have created the same file meanwhile.
    Optional<String> refusal = refusal(to);
    if (refusal.isPresent()) {
      return new Result.Refused(refusal.get());
    }
    try (WholeFile whole = new WholeFile(to)) {
      Files.copy(snapshot, whole.out());
      new SnapshotFile(whole.sync(), SnapshotFile.parse(snapshot).orElseThrow().name())
          .verify(() -> false);
      whole.complete();
      lastBackup = Optional.of(Instant.now());
      return new Result.Done(summary);
    } catch (IOException | StoreException | MalformedException e) {
      return new Result.Refused("cannot write to " + to + ": " + DurableFiles.reason(e));
    }
  }
}
