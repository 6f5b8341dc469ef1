package synod.backup.writer;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import synod.backup.BackupFiles;
import synod.backup.StoredSnapshot;
import synod.base.Bytes;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotInput;
import synod.store.SnapshotReader;
import synod.store.encoding.MalformedException;

/**
 * Finds out whether a snapshot in the folder is whole. Its size tells at once if it is cut. Its
 * checksums are read in steps, so that the log goes on meanwhile.
 */
final class SnapshotCheck {
  private static final int STEP_BYTES = 16 << 20;

  private final StoredSnapshot snapshot;
  private final Stamp stamp;
  private final SnapshotReader reader = SnapshotReader.checking();
  private Optional<SnapshotInput> input = Optional.empty();
  private Optional<String> flaw = Optional.empty();
  private boolean isDone;
  private long read;

  private record Stamp(long bytes, FileTime modified) {
    static Stamp of(StoredSnapshot snapshot) throws IOException {
      var attributes = Files.readAttributes(snapshot.file(), BasicFileAttributes.class);
      return new Stamp(attributes.size(), attributes.lastModifiedTime());
    }
  }

  SnapshotCheck(StoredSnapshot snapshot, BackupFiles files) throws IOException {
    this.snapshot = snapshot;
    this.stamp = Stamp.of(snapshot);
    if (files.isCut(snapshot, stamp.bytes())) {
      flaw = Optional.of("it ends too early");
      isDone = true;
    }
  }

  StoredSnapshot snapshot() {
    return snapshot;
  }

  /** Whether the file has changed since the check began. */
  boolean isStale() throws IOException {
    return !stamp.equals(Stamp.of(snapshot));
  }

  /** Empty if none was found so far. */
  Optional<String> flaw() {
    return flaw;
  }

  boolean isDone() {
    return isDone;
  }

  long bytes() {
    return stamp.bytes();
  }

  /** Its size without compression, as far as it is known. */
  long plainBytes() {
    return Math.max(read, stamp.bytes());
  }

  /** A lack of rights is a problem of the directory, which a new snapshot would not solve. */
  void step() throws AccessDeniedException {
    try {
      for (long end = read + STEP_BYTES; !isDone && read < end; ) {
        readPiece();
      }
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException | MalformedException e) {
      flaw = Optional.of(DurableFiles.reason(e));
      end();
    }
  }

  private void readPiece() throws IOException {
    if (input.isEmpty()) {
      input = Optional.of(new SnapshotInput(snapshot.file()));
    }
    Optional<Bytes> piece = input.get().next();
    if (piece.isPresent()) {
      reader.accept(piece.get());
      read += piece.get().size();
    } else if (!reader.isComplete()) {
      throw new MalformedException("it ends too early");
    } else if (reader.name().slot() != snapshot.point().slot()) {
      throw new MalformedException("its state is not of slot " + snapshot.point().slot());
    } else {
      end();
    }
  }

  /** Closes the file. */
  void end() {
    isDone = true;
    Optional<SnapshotInput> closing = input;
    input = Optional.empty();
    try {
      if (closing.isPresent()) {
        closing.get().close();
      }
    } catch (IOException onlyRead) {
      return;
    }
  }
}
