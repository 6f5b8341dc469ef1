package synod.storage;

/**
 * When a replica makes its next snapshot. Frequent snapshots cost writes and processor time. Rare
 * ones make the log long, and the next start slow.
 *
 * <p>A snapshot is due when the log has grown by the size of the last one. A start then reads about
 * twice the size of the state, and snapshots double the bytes that are written. But a log of few
 * large commands is applied quickly, and may grow further. The disk has room for a snapshot's size
 * plus {@code retainedBytes} of log. Half of the latter stays for the time of the next snapshot.
 *
 * @param retainedBytes the log keeps so many bytes of applied slots, with or without a snapshot
 */
record SnapshotSchedule(long retainedBytes) {
  /** A shorter log needs no new snapshot. */
  static final long MIN_LOG_BYTES = 16 << 20;

  /** An operation takes about as long as to apply so many more bytes of a large value. */
  private static final int BYTES_OF_OPERATION = 512;

  /** A log of large values grows to at most so many times the usual length. */
  private static final int MOST_STRETCH = 4;

  /** The log behind the last snapshot, and the number of its commands or changed records. */
  record Growth(long bytes, long operations) {}

  boolean isDue(long snapshotBytes, Growth log) {
    long usual = Math.max(MIN_LOG_BYTES, snapshotBytes);
    long most = Math.min(snapshotBytes + retainedBytes / 2, MOST_STRETCH * usual);
    return log.bytes() > usual
        && (log.operations() * BYTES_OF_OPERATION > usual || log.bytes() > most);
  }
}
