package synod.backup.writer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import synod.backup.BackupFiles;
import synod.backup.Compression;
import synod.backup.Permissions;
import synod.backup.Receipt;
import synod.backup.RestorePoint;
import synod.base.Bytes;
import synod.storage.files.DurableFiles;
import synod.store.SnapshotReader;
import synod.store.encoding.MalformedException;
import synod.store.tables.StateSummary;
import synod.system.FileSync;

/**
 * Has the replica make a snapshot in its data directory, and copies the file in steps, between
 * which the log goes on. A snapshot that was written straight to a hanging directory would keep old
 * versions of all changed keys in memory.
 */
final class SnapshotCopy {
  private static final int PIECE_BYTES = 128 << 10;

  /** A sync of the replica's log on the same disk may have to wait for so many pieces. */
  private static final int PIECES_PER_SYNC = 32;

  private static final int SYNCS_PER_STEP = 8;

  private final SourceReplica source;
  private final Destination destination;
  private final Path folder;
  private final Path draft;
  private final CompletableFuture<Made> made = new CompletableFuture<>();
  private final SnapshotReader checker = SnapshotReader.checking();
  private Optional<FileChannel> to = Optional.empty();
  private Optional<Compression.Gzip> gzip = Optional.empty();
  private long bytes;

  /** The open file stays readable when a newer snapshot replaces it. */
  private record Made(FileChannel file, StateSummary state) {}

  enum Progress {
    /** The replica has not made the snapshot yet. */
    WAITS,
    COPIES,
    DONE
  }

  /** {@code whenMade} runs on another thread when the next step has something to do. */
  SnapshotCopy(SourceReplica source, Destination destination, Path folder, Runnable whenMade) {
    this.source = source;
    this.destination = destination;
    this.folder = folder;
    this.draft = BackupFiles.draft(folder, destination.newName());
    source
        .backups()
        .snapshotFile(
            (path, state) -> {
              open(path, state);
              whenMade.run();
            },
            why -> made.completeExceptionally(new IOException(why)));
  }

  private void open(Path path, StateSummary state) {
    try {
      FileChannel file = FileChannel.open(path, StandardOpenOption.READ);
      if (!made.complete(new Made(file, state))) {
        file.close();
      }
    } catch (IOException e) {
      made.completeExceptionally(e);
    }
  }

  /** The size of the snapshot; 0 until it is made. */
  long bytes() {
    return bytes;
  }

  Progress step() throws IOException {
    if (!made.isDone()) {
      return Progress.WAITS;
    }
    Made from = result();
    bytes = from.file().size();
    destination.requireRoom(bytes - from.file().position());
    if (to.isEmpty()) {
      BackupFiles.createHistory(folder);
      to = Optional.of(Permissions.createFile(draft));
      gzip = Optional.of(new Compression.Gzip(Channels.newOutputStream(to.get())));
    }
    for (int i = 0; i < SYNCS_PER_STEP; i++) {
      boolean hasMore = copySome(from.file(), gzip.orElseThrow());
      if (!hasMore) {
        gzip.orElseThrow().finish();
      }
      to.get().force(false);
      if (!hasMore) {
        publish(from.state());
        return Progress.DONE;
      }
    }
    return Progress.COPIES;
  }

  private Made result() throws IOException {
    try {
      return made.join();
    } catch (CompletionException e) {
      throw new IOException("the replica makes no snapshot: " + DurableFiles.reason(cause(e)), e);
    }
  }

  private static Throwable cause(CompletionException e) {
    return e.getCause() == null ? e : e.getCause();
  }

  private boolean copySome(FileChannel from, OutputStream into) throws IOException {
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    for (int i = 0; i < PIECES_PER_SYNC; i++) {
      if (from.read(piece.clear()) < 0) {
        return false;
      }
      checker.accept(Bytes.of(Arrays.copyOf(piece.array(), piece.position())));
      into.write(piece.array(), 0, piece.position());
    }
    return true;
  }

  private void publish(StateSummary state) throws IOException {
    if (!checker.isComplete()) {
      throw new MalformedException("the snapshot in the data directory ends too early");
    }
    Path name =
        BackupFiles.snapshot(folder, new RestorePoint(state.applied(), source.timeOf(state)));
    Files.move(draft, name, StandardCopyOption.ATOMIC_MOVE);
    FileSync.sync(folder);
    new Receipt(name, to.orElseThrow().size()).write();
  }

  /** Closes the files, and removes the draft if the copy is not done. */
  void end() throws IOException {
    try {
      if (!made.cancel(false) && !made.isCompletedExceptionally()) {
        made.join().file().close();
      }
    } finally {
      gzip.ifPresent(Compression.Gzip::end);
      if (to.isPresent()) {
        to.get().close();
        Files.deleteIfExists(draft);
      }
    }
  }
}
