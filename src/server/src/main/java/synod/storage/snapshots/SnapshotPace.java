package synod.storage.snapshots;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import synod.storage.files.Job;

/**
 * Slows down a routine snapshot. Its thread writes a few MiB, and then rests for as long as that
 * took. So the log has the disk, and the replica a core, for at least half of the time.
 */
final class SnapshotPace implements Job {
  static final int BYTES_PER_REST = 4 << 20;

  /** A stop waits for the end of a rest. */
  private static final long MAX_REST_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Job job;
  private final BooleanSupplier isUrgent;
  private final Timer timer;
  private long workedSince;
  private long bytesSinceRest;

  /** Both count in ns. */
  record Timer(LongSupplier now, LongConsumer rest) {
    static final Timer REAL = new Timer(System::nanoTime, LockSupport::parkNanos);
  }

  /** There is no rest while {@code isUrgent} holds. */
  SnapshotPace(Job job, BooleanSupplier isUrgent, Timer timer) {
    this.job = job;
    this.isUrgent = isUrgent;
    this.timer = timer;
    this.workedSince = timer.now().getAsLong();
  }

  @Override
  public boolean isCancelled() {
    return job.isCancelled();
  }

  @Override
  public void passed(long bytes) {
    job.passed(bytes);
    bytesSinceRest += bytes;
    if (bytesSinceRest >= BYTES_PER_REST) {
      if (!isUrgent.getAsBoolean()) {
        timer.rest().accept(Math.min(MAX_REST_NANOS, timer.now().getAsLong() - workedSince));
      }
      bytesSinceRest = 0;
      workedSince = timer.now().getAsLong();
    }
  }
}
