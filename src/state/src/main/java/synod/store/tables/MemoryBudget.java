package synod.store.tables;

import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Database;

/**
 * Counts the heap memory that one slot holds until it ends, and by how much it makes the state
 * grow. It counts lengths only, so all replicas refuse the same command.
 *
 * <p>A slot holds the keys that it has read or changed, its replies and messages, and what {@link
 * Undo} keeps.
 */
public final class MemoryBudget {
  /** The {@link #watcher} is notified each time the slot has grown by this many bytes. */
  private static final long STEP = 2L << 20;

  /** After this many steps, a slot counts as long. */
  private static final long LONG_WORK = Database.MAX_WORK / 4;

  /** The watcher is notified each time the slot has done this many steps: about a millisecond. */
  private static final long SOME_WORK = Database.MAX_WORK / 100;

  private final Prices prices;
  private long maxBytes = Long.MAX_VALUE;
  private long reserve;
  private Watcher watcher = slot -> {};
  private long nextReport = STEP;

  /** What stays in memory although its command fails. */
  private long loaded;

  private long held;
  private long growth;

  /** What the present script has borrowed. */
  private long lent;

  private long beforeCommand;
  private long maxNeeded;

  /** The steps so far, charged or not. Some count twice, and they may differ between replicas. */
  private long steps;

  private long expected;
  private boolean hasReported;
  private boolean hasWorked;
  private long untoldSteps;

  MemoryBudget(Prices prices) {
    this.prices = prices;
  }

  /** Is notified as a slot grows. It may end the replica, but never affects a result. */
  public interface Watcher {
    void grown(MemoryBudget slot);

    default void takesLong() {}

    /** The slot has done some work since it began, or since the last call. */
    default void works(boolean isFirst) {}
  }

  /** From now on a command is refused if the slot needs more bytes. */
  public void limitTo(long bytes) {
    maxBytes = bytes;
  }

  /**
   * Lets a slot that removes data exceed its limit by these bytes. Otherwise a large value that has
   * filled the store could not leave it.
   */
  public void reserveForRemovals(long bytes) {
    reserve = bytes;
  }

  public void watchWith(Watcher other) {
    watcher = other;
  }

  /** A read has dropped all its records. */
  public void releaseAll() {
    release(0, 0);
  }

  /** By how many bytes the {@link Footprint} of the state has grown; negative if it has shrunk. */
  public long growth() {
    return growth;
  }

  /** The bytes that the slot needs in addition to the state before it. */
  public long needed() {
    return loaded + held + (growth > 0 ? growth : 0);
  }

  /** The bytes that the slot holds until it ends. */
  public long staged() {
    return loaded + held;
  }

  /** Tells the watcher that the slot takes long. */
  public void report() {
    if (!hasReported) {
      hasReported = true;
      watcher.takesLong();
    }
  }

  /** Adds steps of the slot. The watcher learns of long work while that is still in progress. */
  public void worked(long more) {
    steps += more;
    progress(steps, more);
  }

  /** Reports steps ahead of time. {@code all} is the total that {@link #worked} will get later. */
  public void expect(long all) {
    progress(steps + all, Math.max(0, all - expected));
    expected = all;
  }

  private void progress(long total, long more) {
    if (total > LONG_WORK) {
      report();
    }
    untoldSteps += more;
    if (untoldSteps > SOME_WORK) {
      untoldSteps = 0;
      watcher.works(!hasWorked);
      hasWorked = true;
    }
  }

  /** The slot writes a key, or takes back a change. No command is charged, but it takes time. */
  public void wrote() {
    progress(steps, prices.steps().search());
  }

  /** The most that the slot has needed at any time, with what {@link Undo} kept. */
  public long maxNeeded() {
    return maxNeeded;
  }

  /** The bytes that one command may need, if it is alone in its slot. */
  public long maxBytes() {
    return maxBytes;
  }

  // ---------------------------------------------------------------- counting

  /** The slot has copied a record from the tables. Returns the bytes that it counts for. */
  public long load(Bytes key, int recordBytes) {
    long bytes = (long) prices.heap().record() + key.size() + recordBytes;
    loaded += bytes;
    return bytes;
  }

  /** Marks some {@linkplain #hold held} bytes as staying in memory even if their command fails. */
  public void keep(long bytes) {
    held -= bytes;
    loaded += bytes;
  }

  public void unload(long bytes) {
    loaded -= bytes;
  }

  /** Adds to the bytes that the slot keeps until it ends. Negative bytes are released. */
  public void hold(long bytes) {
    held += bytes;
  }

  /** Sets the bytes that a script holds beyond its limits. A failure does not reset them. */
  public void setLent(long bytes) {
    lent = bytes;
  }

  /** A record of a key with this length changes from one value to another. */
  public void grow(int keyBytes, Optional<Bytes> last, Optional<Bytes> next) {
    growth += footprint(keyBytes, next) - footprint(keyBytes, last);
  }

  /** Counts new records with these lengths, or deleted ones if the number is negative. */
  public void count(int records, int keyBytes, int valueBytes) {
    growth += records == 0 ? 0 : records * Footprint.of(keyBytes, valueBytes);
  }

  /** The value of a record only gets another size. */
  public void resize(int keyBytes, int lastBytes, int nextBytes) {
    growth += Footprint.of(keyBytes, nextBytes) - Footprint.of(keyBytes, lastBytes);
  }

  /** The same for the record of a key, which may be missing before or after. */
  public void resize(int keyBytes, KeyRecord last, KeyRecord next) {
    int lastBytes = last.size();
    int nextBytes = next.size();
    if (lastBytes != nextBytes) {
      count(last.isPresent() ? -1 : 0, keyBytes, lastBytes);
      count(next.isPresent() ? 1 : 0, keyBytes, nextBytes);
    }
  }

  /** Stored records with this {@link Footprint} are deleted. */
  void shrink(long footprint) {
    growth -= footprint;
  }

  private static long footprint(int keyBytes, Optional<Bytes> value) {
    return value.isPresent() ? Footprint.of(keyBytes, value.get().size()) : 0;
  }

  // ---------------------------------------------------------------- for Undo

  long held() {
    return held;
  }

  long loaded() {
    return loaded;
  }

  /** Resets the loaded and held bytes to earlier values, because the slot has dropped the rest. */
  void release(long lastLoaded, long lastHeld) {
    loaded = lastLoaded;
    held = lastHeld;
  }

  void restore(long lastHeld, long lastGrowth) {
    held = lastHeld;
    growth = lastGrowth;
  }

  void beginCommand() {
    beforeCommand = needed();
  }

  /** Throws {@link LimitExceeded} if the slot and its undo log together exceed the limit. */
  void check(long undoBytes) {
    long all = needed() + lent + undoBytes;
    if (all > maxNeeded) {
      maxNeeded = all;
    }
    if (all > maxBytes) {
      checkExcess(all);
    }
    if (all >= nextReport) {
      nextReport = all + STEP;
      watcher.grown(this);
    }
  }

  /** Removals and small commands may exceed the limit a little. */
  private void checkExcess(long all) {
    long own = all - beforeCommand;
    long beyond =
        all - maxBytes - Math.min(reserve, prices.heap().creditPerRemoved() * Math.max(0, -growth));
    if (beyond > 0 && (own > prices.heap().smallCommand() || beyond > maxBytes / 8)) {
      throw own > maxBytes - maxBytes / 8 ? LimitExceeded.ofHeap(maxBytes) : LimitExceeded.ofSlot();
    }
  }
}
