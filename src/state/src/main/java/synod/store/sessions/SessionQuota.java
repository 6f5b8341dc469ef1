package synod.store.sessions;

import synod.store.log.Command.Capacity;

/**
 * The memory that the sessions of all clients may take together. They are a part of the state, and
 * count towards its limit. The quota follows from the log alone (rules 25 and 35).
 *
 * <p>The quota is min({@code store.max-memory} / 3, H / 8), where H is the smallest heap among the
 * members. While the store is full, it can shrink to H / 64.
 */
final class SessionQuota {
  /** Dead sessions must leave most of the limit to the keys. */
  private static final int SHARE_OF_LIMIT = 3;

  /** A replica has the sessions twice while it installs a snapshot. */
  private static final int SHARE_OF_HEAP = 8;

  /** Sessions may take a full store this far beyond its limit: half of its reserve. */
  private static final int SHARE_BEYOND_LIMIT = 16;

  /** This share of the heap remains however full the store is, so that clients can empty it. */
  private static final int RESERVED_SHARE_OF_HEAP = 64;

  private static final long MIN_BYTES = 256 << 10;

  private SessionQuota() {}

  /** Returns the quota in bytes, if the rest of the state takes {@code otherBytes}. */
  static long of(Capacity agreed, long otherBytes) {
    long limit = agreed.maxMemory();
    long max = Math.min(limit / SHARE_OF_LIMIT, agreed.heap() / SHARE_OF_HEAP);
    long free = Math.min(max, limit - Math.max(0, otherBytes)) + limit / SHARE_BEYOND_LIMIT;
    long reserved = agreed.heap() / RESERVED_SHARE_OF_HEAP;
    return Math.max(MIN_BYTES, Math.min(max, Math.max(free, reserved)));
  }
}
