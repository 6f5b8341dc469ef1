package synod.backup.writer;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import synod.backup.BackupDirectory;
import synod.backup.BackupFiles;
import synod.backup.BlockHeader;
import synod.backup.RestorePoint;
import synod.storage.files.DurableFiles;
import synod.store.encoding.MalformedException;
import synod.store.tables.StateSummary;

/**
 * The part of one replica in keeping the backup directory current. One thread calls {@link #pass}.
 *
 * <pre>
 *              the folder lacks slots, and stands still ({@link WriterTurn})
 *   watches  ---------------------------------------------------------->  writes
 *            &lt;----------------------------------------------------------
 *              another writer is ahead, or an error
 * </pre>
 *
 * So a directory that the replicas share has one writer, and a directory on each machine has its
 * own. Two writers at once do no harm, and the one that falls behind stops.
 */
final class BackupWriter {
  /** The time between an error and the next attempt. */
  static final long RETRY_MS = 5_000;

  /** A later slot with a time so much earlier is of another history. */
  private static final Duration MAX_CLOCK_STEP = Duration.ofMinutes(1);

  private final SourceReplica source;
  private final Schedule schedule;
  private final Destination destination;
  private final SnapshotTask snapshots;
  private final Retention retention;
  private Optional<Folder> folder = Optional.empty();
  private Optional<LogCopy> log = Optional.empty();
  private WriterTurn turn = new WriterTurn();
  private long retryAt = Long.MIN_VALUE;

  /** The end of a log that is known to be of another history. */
  private Optional<BlockHeader> foreign = Optional.empty();

  private Optional<RestorePoint> restorable = Optional.empty();
  private Optional<Failure> failure = Optional.empty();
  private Optional<String> removalFailure = Optional.empty();

  /** It lasts until this slot can be restored, whichever replica writes it. */
  private record Failure(String reason, long slot) {}

  /** {@code wake} asks for the next pass at once. Any thread may run it. */
  BackupWriter(Path directory, Schedule schedule, SourceReplica source, Runnable wake) {
    this.source = source;
    this.schedule = schedule;
    this.destination = new Destination(directory, source);
    this.snapshots = new SnapshotTask(source, destination, wake);
    this.retention = new Retention(schedule);
  }

  /** The newest point that can be restored from the directory. */
  Optional<RestorePoint> restorable() {
    return restorable;
  }

  /** Why the directory is not kept as it should be; empty if it is. */
  Optional<String> problem() {
    return failure
        .map(Failure::reason)
        .or(snapshots::problem)
        .or(() -> folder.flatMap(Folder::damage))
        .or(() -> removalFailure)
        .or(() -> folder.flatMap(Folder::base).flatMap(base -> schedule.problem(base.bytes())));
  }

  /** Does a bounded amount of work. Returns true if more is waiting. */
  boolean pass() {
    return pass(false);
  }

  /** Writes the slots that the directory still lacks, since all replicas may be stopping. */
  void finish() {
    pass(true);
    stopWriting();
    folder.ifPresent(Folder::close);
  }

  private boolean pass(boolean isLast) {
    try {
      Optional<Folder> seen = look();
      return seen.isPresent() && decide(seen.get(), isLast) && write(seen.get(), isLast);
    } catch (AccessDeniedException e) {
      fail("permission denied for " + e.getFile() + " (docs/operate/backup.md#permissions)");
      return false;
    } catch (IOException | MalformedException e) {
      fail(DurableFiles.reason(e));
      return false;
    }
  }

  /** Stops writing, and tries again later. */
  void fail(String reason) {
    failure = Optional.of(new Failure(reason, source.machine().applied()));
    retryAt = now() + RETRY_MS;
    source.backups().keepLogAfter(Long.MAX_VALUE);
    stopWriting();
  }

  // ---------------------------------------------------------------- watching

  /** Empty as long as the replica has no history. */
  private Optional<Folder> look() throws IOException {
    restorable = Optional.empty();
    destination.requireUsable();
    if (folder.isEmpty() && source.clusterId() != 0) {
      BackupDirectory.closeToOthers(destination.directory());
      Path path = BackupFiles.history(destination.directory(), source.clusterId());
      folder = Optional.of(new Folder(path));
    }
    if (folder.isPresent()) {
      folder.get().look();
      requireOwnHistory(folder.get());
      report(folder.get());
    }
    return folder;
  }

  private void report(Folder seen) {
    restorable = seen.restorable();
    failure = failure.filter(last -> !seen.reaches(last.slot()));
    if (failure.isEmpty() || log.isPresent()) {
      source.backups().keepLogAfter(seen.end().map(Folder.Tail::slot).orElse(Long.MAX_VALUE));
    }
  }

  /** A cluster that runs on old copies of its data directories has the id of the original. */
  private void requireOwnHistory(Folder seen) throws IOException {
    Optional<BlockHeader> end = seen.end().map(Folder.Tail::block);
    if (end.isEmpty() || source.isDiverged()) {
      return;
    }
    if (end.equals(foreign) || LogCopy.contradicts(source, end.get())) {
      foreign = end;
    }
    if (end.equals(foreign) || isLaterAndOlder(end.get().last())) {
      throw new IOException(
          "its folder "
              + seen.path().getFileName()
              + " holds another history with this cluster id: move that folder away");
    }
  }

  private boolean isLaterAndOlder(RestorePoint end) {
    StateSummary state = source.machine().summary();
    return end.slot() > state.applied()
        && state.applied() > 0
        && end.time().plus(MAX_CLOCK_STEP).isBefore(source.timeOf(state));
  }

  /** Returns whether this replica writes in this pass. */
  private boolean decide(Folder seen, boolean isLast) throws IOException {
    long end = seen.end().map(Folder.Tail::slot).orElse(0L);
    if (source.isDiverged() || log.filter(own -> end > own.slot()).isPresent()) {
      stopWriting();
      return false;
    }
    boolean isBroken = log.filter(own -> own.isBroken(seen)).isPresent();
    if (log.isPresent() && !isBroken) {
      return true;
    }
    long applied = source.machine().applied();
    boolean leavesGap = !LogCopy.canContinue(source, end);
    var view = new WriterTurn.View(end, applied, leavesGap, source.rank());
    boolean isDue =
        isLast ? end < applied && !leavesGap : turn.hasCome(view, now()) && now() >= retryAt;
    if (isBroken || isDue) {
      // A snapshot goes on, or a directory that is slower than the writes would never get one.
      endLog();
      beginWriting(seen, leavesGap || !seen.reaches(end));
    }
    return log.isPresent();
  }

  // ---------------------------------------------------------------- writing

  private void beginWriting(Folder seen, boolean needsSnapshot) throws IOException {
    removeOld(seen);
    if (needsSnapshot) {
      // A log that follows no snapshot would only take the room for one.
      snapshots.requireRoom();
    }
    BackupFiles.nameHistory(seen.path(), source.cluster());
    log = Optional.of(LogCopy.begin(source, destination, seen));
  }

  private boolean write(Folder seen, boolean isLast) throws IOException {
    LogCopy copy = log.orElseThrow();
    boolean hasMore = copy.copy();
    seen.look();
    if (!isLast) {
      hasMore |= snapshots.pass(seen, schedule, copy);
    }
    removeOld(seen);
    report(seen);
    // No old file can go until the newest snapshot is read back.
    return hasMore || seen.base().filter(base -> !base.isDone()).isPresent();
  }

  /** One wrong clock must not make all snapshots look old. */
  private void removeOld(Folder seen) {
    Instant byMachine = Instant.ofEpochMilli(source.clock().source().timeOfDay());
    Instant byLog = source.timeOf(source.machine().summary());
    try {
      retention.removeOld(seen, byLog.isBefore(byMachine) ? byLog : byMachine);
      if (!snapshots.isRunning()) {
        Retention.removeDrafts(seen, source.replica(), byMachine);
      }
      removalFailure = Optional.empty();
    } catch (IOException e) {
      removalFailure = Optional.of("old files cannot be removed: " + DurableFiles.reason(e));
    }
  }

  private void stopWriting() {
    removalFailure = Optional.empty();
    snapshots.cancel();
    endLog();
  }

  private void endLog() {
    Optional<LogCopy> ending = log;
    log = Optional.empty();
    if (ending.isPresent()) {
      turn = new WriterTurn();
      try {
        ending.get().end();
      } catch (IOException e) {
        // The file ends in a torn block at worst, which readers expect.
        return;
      }
    }
  }

  private long now() {
    return source.clock().source().elapsed();
  }
}
