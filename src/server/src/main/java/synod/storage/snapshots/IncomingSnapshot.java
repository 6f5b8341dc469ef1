package synod.storage.snapshots;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots.Stage;
import synod.storage.files.DurableFiles;
import synod.storage.files.Job;
import synod.store.encoding.MalformedException;
import synod.system.PrivateFiles;

/**
 * A snapshot that a peer is sending, in a file named {@code SLOT-ID-BYTES}. A new process continues
 * at the end of the file. One thread accepts the pieces, and a background thread writes them.
 */
public final class IncomingSnapshot {
  /** Beyond so many unwritten bytes further pieces are dropped. The replica asks for them again. */
  private static final int MAX_UNWRITTEN = 8 << 20;

  private static final Pattern NAME = Pattern.compile("[0-8]?\\d{1,18}-[0-9a-f]{16}-\\d{1,18}");

  private final Path file;
  private final Snapshot snapshot;
  private final AtomicInteger unwritten = new AtomicInteger();
  private final AtomicLong received = new AtomicLong();
  private volatile Stage stage = Stage.RECEIVING;
  private final boolean isResumed;
  private long written;
  private long unsynced;

  /** The directory must exist. */
  public IncomingSnapshot(Path directory, Snapshot snapshot, long received) {
    this.file =
        directory.resolve(
            String.format(
                Locale.ROOT, "%d-%016x-%d", snapshot.slot(), snapshot.id(), snapshot.bytes()));
    this.snapshot = snapshot;
    this.written = received;
    this.isResumed = received > 0;
    this.received.set(received);
    updateStage();
  }

  public static Path directory(Path data) {
    return data.resolve("incoming");
  }

  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** The snapshot that an earlier process has begun to receive. Deletes those before it. */
  static Optional<IncomingSnapshot> resume(Path directory) {
    Optional<IncomingSnapshot> found = Optional.empty();
    for (Path path : DurableFiles.list(directory)) {
      String name = String.valueOf(path.getFileName());
      if (found.isEmpty() && isName(name)) {
        String[] parts = name.split("-", -1);
        Snapshot snapshot =
            new Snapshot(
                Long.parseLong(parts[0]),
                Long.parseUnsignedLong(parts[1], 16),
                Long.parseLong(parts[2]));
        found = Optional.of(new IncomingSnapshot(directory, snapshot, DurableFiles.size(path)));
      } else if (isName(name)) {
        DurableFiles.delete(path);
      }
    }
    return found;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  public long received() {
    return received.get();
  }

  Stage stage() {
    return stage;
  }

  /** Returns whether the piece was accepted. The caller must then {@link #write} it. */
  public boolean accept(Bytes piece) {
    if (stage != Stage.RECEIVING || unwritten.get() > MAX_UNWRITTEN) {
      return false;
    }
    unwritten.addAndGet(piece.size());
    received.addAndGet(piece.size());
    updateStage();
    return true;
  }

  private void updateStage() {
    if (received.get() > snapshot.bytes()) {
      stage = Stage.DAMAGED;
    } else if (received.get() == snapshot.bytes()) {
      stage = Stage.CHECKING;
    }
  }

  public void write(Bytes piece) {
    try (FileChannel to = PrivateFiles.open(file)) {
      DurableFiles.writeAll(to.position(written), ByteBuffer.wrap(piece.array()));
      written += piece.size();
      unsynced += piece.size();
      if (unsynced > SnapshotFile.BYTES_PER_SYNC) {
        to.force(false);
        unsynced = 0;
      }
      unwritten.addAndGet(-piece.size());
    } catch (IOException e) {
      throw DurableFiles.failure("write", file, e);
    }
  }

  /** Verifies the whole snapshot. Returns the file, which is durable then, if it is not damaged. */
  Optional<Path> check(Job job) {
    try (FileChannel written =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (isResumed) {
        DurableFiles.writeAgain(written, written.size());
      }
      written.force(true);
      new SnapshotFile(file, snapshot).verify(job);
      return Optional.of(file);
    } catch (MalformedException e) {
      stage = job.isCancelled() ? stage : Stage.DAMAGED;
      return Optional.empty();
    } catch (IOException e) {
      throw DurableFiles.failure("sync", file, e);
    }
  }

  /** The checked file has been moved to the other snapshots. */
  void setSound() {
    stage = Stage.SOUND;
  }

  void delete() {
    DurableFiles.delete(file);
  }
}
