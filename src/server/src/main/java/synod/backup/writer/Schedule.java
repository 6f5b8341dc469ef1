package synod.backup.writer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.backup.StoredSnapshot;

/**
 * When a snapshot is due, and when it is removed.
 *
 * @param interval the time between two snapshots
 * @param keep each moment of so long a past stays restorable
 * @param maxBytes the size of the folder, for which that past is shortened
 */
public record Schedule(Duration interval, Duration keep, OptionalLong maxBytes) {
  /** A restore applies so much log within seconds. */
  private static final long QUICK_LOG_BYTES = 256L << 20;

  /** A longer log, in sizes of the snapshot, makes a restore slow. */
  private static final int MAX_LOG = 4;

  /** The log is removed from snapshot to snapshot, so a limit needs several of them. */
  private static final int PARTS_OF_LIMIT = 8;

  /** A limit holds the newest snapshot, as much log, the next snapshot, and the log meanwhile. */
  private static final int MIN_SNAPSHOTS = 4;

  /** Bytes in the folder, and without compression. The time of a restore depends on the latter. */
  record Size(long stored, long plain) {
    Size plus(long moreStored, long morePlain) {
      return new Size(stored + moreStored, plain + morePlain);
    }
  }

  /**
   * The log after the newest snapshot.
   *
   * @param time between the snapshot and the last slot; negative if the clocks were set back
   * @param hasCommands false if it has only heartbeats
   */
  record Growth(Duration time, Size size, boolean hasCommands) {}

  /** An idle cluster needs a snapshot only so that its old heartbeats can be removed. */
  boolean isDue(Size snapshot, Growth log) {
    Duration time = log.time().abs();
    boolean isOld = time.compareTo(interval) >= 0;
    return (isOld && (log.hasCommands() || time.compareTo(keep) >= 0))
        || log.size().plain() > Math.max(QUICK_LOG_BYTES, MAX_LOG * snapshot.plain())
        || log.size().stored()
            > Math.max(maxBytes.orElse(Long.MAX_VALUE) / PARTS_OF_LIMIT, snapshot.stored());
  }

  /** Says so if the limit cannot be kept with snapshots of this size. The backups go on then. */
  Optional<String> problem(long snapshotBytes) {
    long least = MIN_SNAPSHOTS * snapshotBytes;
    return least <= maxBytes.orElse(Long.MAX_VALUE)
        ? Optional.empty()
        : Optional.of(
            "backup.max-bytes is too small for the snapshots: raise it to "
                + ((least >> 20) + 1)
                + " MiB or more");
  }

  /** A snapshot has expired when the next one is older than {@link #keep}. The newest never has. */
  List<StoredSnapshot> expired(List<StoredSnapshot> inOrder, Instant now) {
    Instant limit = now.minus(keep);
    int count = 0;
    while (count + 1 < inOrder.size() && inOrder.get(count + 1).point().time().isBefore(limit)) {
      count++;
    }
    return inOrder.subList(0, count);
  }
}
