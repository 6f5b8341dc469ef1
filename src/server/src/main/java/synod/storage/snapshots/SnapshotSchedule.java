package synod.storage.snapshots;

import java.util.function.Supplier;

/**
 * When a replica makes its next snapshot. Frequent snapshots cost writes and processor time. Rare
 * ones make the log long, and the next start slow.
 *
 * <p>A snapshot is due when the log has grown by the size of the last one. A start then reads about
 * twice the size of the state, and snapshots double the bytes that are written. But a log of few
 * large commands is applied quickly, and may grow further. The disk has room for a snapshot's size
 * plus {@code retainedBytes} of log. Half of {@code retainedBytes} stays free, since the log grows
 * while the snapshot is written.
 *
 * <p>The log of a small state reaches that length within seconds, and is applied in a moment. On a
 * disk with much free space it therefore grows on, to four times {@code retainedBytes} at most.
 *
 * <p>A log of small commands or of scripts is slow to apply. It gets its snapshot earlier, but not
 * within seconds of the last one. After five minutes a snapshot costs little beside the other work,
 * and a quarter of that log is enough.
 *
 * <p>All replicas have the same log, and would reach that length together. So they take {@link
 * Turn}s: each makes its snapshot in the last of its turns before that moment.
 *
 * @param retainedBytes the log keeps so many bytes of applied slots, with or without a snapshot
 * @param freeBytes on the disk; 0 if that is not known
 */
public record SnapshotSchedule(long retainedBytes, long freeBytes) {
  /** A shorter log needs no new snapshot. */
  public static final long MIN_LOG_BYTES = 16 << 20;

  /** The time to apply a command or change a record, in bytes of a large value. An estimate. */
  private static final int BYTES_OF_OPERATION = 512;

  /** A log of large values grows to at most so many times the usual length. */
  private static final int MAX_STRETCH = 4;

  /** Applying an operation again takes about ten times as long as writing so many bytes. */
  private static final int BYTES_PER_REPLAYED = 256;

  /** Fewer operations are applied again within a fraction of a second. */
  private static final long FEW_OPERATIONS = 16_384;

  private static final long MIN_PAUSE_MS = 10_000;
  private static final long LONG_PAUSE_MS = 300_000;

  /** After a long pause, so many times fewer operations make a snapshot due. */
  private static final int FEWER_AFTER_LONG_PAUSE = 4;

  /** With less free space, a longer log could make the replica refuse writes. */
  private static final long SPARE_DISK = 2L << 30;

  /** A log that is longer, with the weight of its operations, takes more than a second to apply. */
  private static final long QUICK_LOG_BYTES = 256 << 20;

  /**
   * The log after the last snapshot.
   *
   * @param operations see {@link synod.store.KvStateMachine.Storage#applied}
   * @param ms the time of the log in which it has grown so much
   */
  public record Growth(long bytes, long operations, long ms) {
    private Growth times(double factor) {
      return new Growth(
          (long) (factor * bytes), (long) (factor * operations), (long) (factor * ms));
    }
  }

  /** A turn lasts one second for so many bytes of the state. */
  private static final long BYTES_PER_SECOND = 64 << 20;

  /**
   * The time of the log is divided into turns, which go round the members. Only agreed values
   * decide, so the replicas need no messages for it.
   *
   * @param rank the place of this replica among the members, from 0
   * @param time of the log, in ms
   * @param state its footprint, in bytes
   */
  public record Turn(int rank, int members, long time, long state) {
    public static final Turn ALONE = new Turn(0, 1, 0, 0);

    /** A power of two, so that a state that grows seldom shifts the turns. */
    long lengthMs() {
      return 1000 * Long.highestOneBit(Math.max(1, state / BYTES_PER_SECOND));
    }

    /** A snapshot that begins in the first quarter of a turn has time to end in it. */
    boolean begins() {
      return members > 1
          && time / lengthMs() % members == rank
          && time % lengthMs() < lengthMs() / 4;
    }
  }

  /**
   * Whether it is the turn of this replica, and the snapshot may be due before its next one or
   * follows a long pause. A small snapshot disturbs nobody, and one after an eighth of the usual
   * log does not pay.
   */
  public boolean isDueEarly(long snapshotBytes, Growth log, Supplier<Turn> now) {
    if (snapshotBytes <= MIN_LOG_BYTES || !isDue(snapshotBytes, log.times(8))) {
      return false;
    }
    Turn turn = now.get();
    if (isSlowAfterLongPause(snapshotBytes, log)) {
      return turn.members() == 1 || turn.begins();
    }
    double cycle = (double) turn.members() * turn.lengthMs() / Math.max(1, log.ms());
    // The log may grow faster than it has so far.
    return turn.begins() && isDue(snapshotBytes, log.times(1 + Math.max(1 / 3.0, 1.25 * cycle)));
  }

  public SnapshotSchedule withFree(long bytes) {
    return new SnapshotSchedule(retainedBytes, bytes);
  }

  public boolean isDue(long snapshotBytes, Growth log) {
    return (isLong(snapshotBytes, log) && !mayGrowOn(log)) || isSlowToApply(snapshotBytes, log);
  }

  private static boolean isSlowToApply(long snapshotBytes, Growth log) {
    return log.ms() >= MIN_PAUSE_MS
        && log.operations() > Math.max(FEW_OPERATIONS, snapshotBytes / BYTES_PER_REPLAYED);
  }

  /** All replicas reach the end of the pause together, so this counts only in a turn. */
  private static boolean isSlowAfterLongPause(long snapshotBytes, Growth log) {
    return log.ms() >= LONG_PAUSE_MS && isSlowToApply(snapshotBytes / FEWER_AFTER_LONG_PAUSE, log);
  }

  private boolean mayGrowOn(Growth log) {
    long weight = log.bytes() + log.operations() * BYTES_OF_OPERATION;
    return freeBytes >= SPARE_DISK
        && weight <= Math.min(QUICK_LOG_BYTES, MAX_STRETCH * retainedBytes);
  }

  private boolean isLong(long snapshotBytes, Growth log) {
    long usual = Math.max(MIN_LOG_BYTES, snapshotBytes);
    long most = Math.min(snapshotBytes + retainedBytes / 2, MAX_STRETCH * usual);
    return log.bytes() > usual
        && (log.operations() * BYTES_OF_OPERATION > usual || log.bytes() > most);
  }
}
