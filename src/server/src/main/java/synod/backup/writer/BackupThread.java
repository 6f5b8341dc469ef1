package synod.backup.writer;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import synod.backup.RestorePoint;
import synod.base.UserText;
import synod.diagnostics.BackupState;

/** Runs the passes of a {@link BackupWriter}, and tells other threads how the backups stand. */
public final class BackupThread implements AutoCloseable {
  private static final long PASS_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A pass writes some 64 MiB at most. */
  static final long HANGS_AFTER_MS = 15_000;

  /** A directory that hangs must not keep the process from ending. */
  private static final long STOP_MS = 2_000;

  private final String shownDirectory;
  private final BackupWriter writer;
  private final LongSupplier elapsed;
  private final Thread thread = new Thread(this::run, "synod-backup");
  private volatile Report report;
  private volatile boolean isClosed;

  /** The result of the last pass, and when it ended. */
  private record Report(Optional<RestorePoint> restorable, Optional<String> problem, long at) {}

  private BackupThread(Path directory, Schedule schedule, SourceReplica source) {
    this.shownDirectory = UserText.inLine(directory.toString());
    this.writer = new BackupWriter(directory, schedule, source, () -> LockSupport.unpark(thread));
    this.elapsed = source.clock().source()::elapsed;
    this.report = new Report(Optional.empty(), Optional.empty(), elapsed.getAsLong());
  }

  /** Returns at once, whatever state the directory is in. */
  public static BackupThread start(Path directory, Schedule schedule, SourceReplica source) {
    BackupThread backups = new BackupThread(directory, schedule, source);
    backups.thread.setDaemon(true);
    backups.thread.start();
    return backups;
  }

  private void run() {
    while (!isClosed) {
      if (!pass()) {
        LockSupport.parkNanos(PASS_NANOS);
      }
    }
    writer.finish();
  }

  private boolean pass() {
    boolean hasMore = false;
    try {
      hasMore = writer.pass();
    } catch (RuntimeException e) {
      // The store goes on without backups. A failure of its own disk ends it in another thread.
      writer.fail(e.toString());
    }
    report = new Report(writer.restorable(), writer.problem(), elapsed.getAsLong());
    return hasMore;
  }

  /** Never waits for the directory. */
  public BackupState state() {
    Report last = report;
    long silent = elapsed.getAsLong() - last.at();
    Optional<String> problem =
        silent > HANGS_AFTER_MS
            ? Optional.of("it has not answered for " + silent / 1000 + " s")
            : last.problem();
    return new BackupState(
        shownDirectory,
        last.restorable().map(RestorePoint::slot).orElse(0L),
        last.restorable().map(RestorePoint::time),
        problem.map(UserText::inLine));
  }

  /** Writes the last slots. Does not interrupt the thread: that would close the replica's log. */
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    try {
      thread.join(STOP_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
