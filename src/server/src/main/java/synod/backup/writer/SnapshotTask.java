package synod.backup.writer;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.storage.files.DurableFiles;
import synod.store.encoding.MalformedException;

/** Adds a snapshot to the folder when one is due, or when the log there has a gap. */
final class SnapshotTask {
  /** Attempts that fail take at most one part in so many of the time. */
  private static final int PAUSE_FACTOR = 10;

  private static final long MAX_PAUSE_MS = TimeUnit.MINUTES.toMillis(10);

  private final SourceReplica source;
  private final Destination destination;
  private final Runnable wake;
  private Optional<SnapshotCopy> running = Optional.empty();
  private Optional<String> failure = Optional.empty();
  private long begunAt;
  private long retryAt = Long.MIN_VALUE;

  /** The size of the last snapshot that was made here. */
  private long lastBytes;

  SnapshotTask(SourceReplica source, Destination destination, Runnable wake) {
    this.source = source;
    this.destination = destination;
    this.wake = wake;
  }

  boolean isRunning() {
    return running.isPresent();
  }

  /** Why the snapshot that is due is missing. */
  Optional<String> problem() {
    return failure.map(reason -> "a new snapshot cannot be written: " + reason);
  }

  /** Spares the replica a snapshot that would not fit. The state may have shrunk since the last. */
  void requireRoom() throws IOException {
    destination.requireRoom(Math.min(lastBytes, source.machine().memory()));
  }

  /**
   * Begins a snapshot, or copies a part of it. Returns true if more is waiting.
   *
   * @throws IOException if it fails, and the log is of no use without it
   */
  boolean pass(Folder folder, Schedule schedule, LogCopy log) throws IOException {
    boolean isNeeded = !folder.reaches(log.slot());
    if (running.isEmpty()) {
      if (!isNeeded && !folder.isSnapshotDue(schedule)) {
        failure = Optional.empty();
      } else if (now() >= retryAt && (isNeeded || hasRoom())) {
        begin(folder, log);
      }
      return false;
    }
    try {
      return step(running.get(), folder, log.slot());
    } catch (IOException | MalformedException e) {
      cancel();
      pause();
      if (isNeeded) {
        throw e;
      }
      failure = Optional.of(DurableFiles.reason(e));
      return false;
    }
  }

  private void begin(Folder folder, LogCopy log) throws IOException {
    // The log before a snapshot can then be removed, or be damaged, without the log after it.
    log.closeFile();
    begunAt = now();
    running = Optional.of(new SnapshotCopy(source, destination, folder.path(), wake));
  }

  private void pause() {
    long pause = Math.min(PAUSE_FACTOR * (now() - begunAt), MAX_PAUSE_MS);
    retryAt = now() + Math.max(BackupWriter.RETRY_MS, pause);
  }

  private boolean hasRoom() {
    try {
      requireRoom();
      return true;
    } catch (IOException e) {
      failure = Optional.of(DurableFiles.reason(e));
      return false;
    }
  }

  private boolean step(SnapshotCopy copy, Folder folder, long logSlot) throws IOException {
    SnapshotCopy.Progress progress = copy.step();
    if (progress == SnapshotCopy.Progress.DONE) {
      cancel();
      folder.look();
      if (!folder.reaches(logSlot) || folder.damage().isPresent()) {
        // The directory is slower than the writes, so that the log has a new gap, or damages files.
        pause();
      }
    }
    return progress == SnapshotCopy.Progress.COPIES;
  }

  /** Gives up the snapshot that is being copied, and forgets the last failure. */
  void cancel() {
    Optional<SnapshotCopy> ending = running;
    running = Optional.empty();
    failure = Optional.empty();
    if (ending.isPresent()) {
      lastBytes = ending.get().bytes() > 0 ? ending.get().bytes() : lastBytes;
      try {
        ending.get().end();
      } catch (IOException e) {
        // The draft stays until this replica writes again.
        return;
      }
    }
  }

  private long now() {
    return source.clock().source().elapsed();
  }
}
