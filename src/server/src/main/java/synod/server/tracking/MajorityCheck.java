package synod.server.tracking;

import java.util.concurrent.TimeUnit;
import synod.replica.api.ReplicatedStore;
import synod.store.log.Outcome;

/**
 * Notices that this replica is cut off or far behind. It then learns of no changes, so a cache may
 * be stale although no invalidation comes. A linearizable read proves that the replica has applied
 * all writes that were acknowledged before the read began. Times are those of the clock of the
 * loop.
 */
final class MajorityCheck {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Longer than an election, which should not empty the caches. */
  private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final ReplicatedStore replica;

  /** The caches have missed no write from before this time. */
  private long freshAt;

  private long askedAt;

  MajorityCheck(ReplicatedStore replica) {
    this.replica = replica;
  }

  /** The first cache begins. */
  void begin(long now) {
    freshAt = now;
    askedAt = now;
  }

  /** Starts a read if one is due. If the result is true, the caller must end all caches. */
  boolean isOverdue(long now) {
    if (now - askedAt >= INTERVAL_NANOS) {
      askedAt = now;
      replica.read(outcome -> {
        if (outcome instanceof Outcome.Done && now - freshAt > 0) {
          freshAt = now;
        }
      });
    }
    boolean isOverdue = now - freshAt > TRUST_NANOS;
    if (isOverdue) {
      freshAt = now;
    }
    return isOverdue;
  }
}
