package synod.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import synod.client.core.LockTerms;

/**
 * A distributed semaphore. Each permit is a {@link Lock}, with the same rules for ownership and
 * cancellation.
 */
public final class Semaphore {
  private final Context context;
  private final String prefix;
  private final List<LockTerms> permits;

  /** {@code prefix}: of the names of its locks, and of nothing else. */
  Semaphore(Context context, String prefix, List<LockTerms> permits) {
    if (permits.isEmpty()) {
      throw new IllegalArgumentException("a semaphore has one permit or more");
    }
    this.context = context;
    this.prefix = prefix;
    this.permits = permits;
  }

  /** Takes a permit if one is free. To give up, cancel the future. */
  public CompletableFuture<Optional<HeldLock>> tryAcquire() {
    return LockFuture.tryAcquire(context, permits);
  }

  /** Waits for a permit until the timeout, like {@link Lock#tryAcquire(Duration)}. */
  public CompletableFuture<Optional<HeldLock>> tryAcquire(Duration timeout) {
    return LockFuture.within(
        context, timeout, (locks, listener) -> locks.acquireAny(prefix, permits, listener));
  }

  /**
   * Waits for a permit. The client is notified when one becomes free, and does not poll. Any of the
   * waiters may get that permit. To give up, cancel the future.
   */
  public CompletableFuture<HeldLock> acquire() {
    return LockFuture.acquireAny(context, prefix, permits);
  }
}
