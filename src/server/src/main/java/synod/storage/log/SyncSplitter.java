package synod.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import synod.paxos.JournalView;

/**
 * Divides the sync of a large group into parts, so that other threads can tell a slow disk from one
 * that hangs. A part takes a quarter to half of a second; on a fast disk, most groups are one part.
 */
final class SyncSplitter {
  static final int MIN_BYTES = 1 << 20;
  static final int MAX_BYTES = 16 << 20;

  /** A part should take at least this long, and at most twice as long. */
  private static final long PART_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Twice this time is still too short for a suspicion. */
  private static final long MAX_LATENCY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  private final LongSupplier nanoTime;
  private final AtomicLong slowParts = new AtomicLong();
  private int bytes = MIN_BYTES;

  /** The time of the last part that had half the size. */
  private long nanosOfHalf = Long.MAX_VALUE;

  SyncSplitter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Writes and syncs a part of a group. */
  interface Part {
    void sync(ByteBuffer part) throws IOException;
  }

  /** Passes parts of the group on, until the rest of it is one part at most. */
  void syncAllButTheLast(ByteBuffer group, Part disk) throws IOException {
    long groupBegan = nanoTime.getAsLong();
    while (group.remaining() > bytes) {
      long began = nanoTime.getAsLong();
      disk.sync(group.slice(group.position(), bytes));
      group.position(group.position() + bytes);
      long now = nanoTime.getAsLong();
      if (now - groupBegan >= PART_NANOS) {
        slowParts.incrementAndGet();
      }
      resize(now - began);
    }
  }

  private void resize(long took) {
    // If twice the bytes take hardly longer, the time is the disk's latency.
    if (took < PART_NANOS || (took < MAX_LATENCY_NANOS && took / 3 < nanosOfHalf / 2)) {
      bytes = Math.min(MAX_BYTES, 2 * bytes);
      nanosOfHalf = took;
    } else if (took > 2 * PART_NANOS) {
      nanosOfHalf = 0;
      bytes = (int) Math.max(MIN_BYTES, bytes * PART_NANOS / took);
    }
  }

  /** See {@link JournalView#partialSyncs}. Any thread may call it. */
  long slowParts() {
    return slowParts.get();
  }
}
