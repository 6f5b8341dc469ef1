package synod.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import synod.client.core.LockTerms;

/**
 * A distributed lock with one owner at a time. Each successful {@link #acquire} is an owner of its
 * own, so the lock is not reentrant, and belongs to no thread. For a reentrant lock that a thread
 * owns, use {@link FencedLock}.
 *
 * <p>To wait for a limited time, use {@link #tryAcquire(Duration)}. It leaves nothing to clean up.
 *
 * <p>To give up a request, cancel its future. If {@code cancel} returns true, the request holds
 * nothing: a lock that was granted meanwhile is released. It returns false, and the lock stays, if
 * the application may have the lock: it has read the result, or another future was waiting for it.
 * That includes the futures of {@code allOf}, {@code anyOf} and {@code thenCompose}. Cancelling
 * such a derived future does not end the request. If a lock stays because a combined future has got
 * it, the client logs its name once, unless the application has used it.
 *
 * <p>Polling with {@code isDone} or {@code state} does not count as reading the result.
 *
 * <p>If a {@code get} on the future is interrupted or times out, the request stays active. The
 * client then releases the lock unless the application receives it within one time to live.
 */
public final class Lock {
  private final Context context;
  private final LockTerms terms;

  Lock(Context context, LockTerms terms) {
    this.context = context;
    this.terms = terms;
  }

  /**
   * Returns the same lock with another renewal interval. The default is a third of the time to
   * live.
   *
   * @throws IllegalArgumentException unless the interval is positive and at most half the time to
   *     live
   */
  public Lock renewedEach(Duration interval) {
    Duration timeToLive = Duration.ofNanos(terms.timeToLive());
    if (interval.compareTo(Duration.ZERO) <= 0 || interval.compareTo(timeToLive.dividedBy(2)) > 0) {
      throw new IllegalArgumentException(
          "a lock that lasts " + timeToLive + " cannot be renewed each " + interval);
    }
    return new Lock(context, terms.renewedEach(interval.toNanos()));
  }

  /**
   * Takes the lock if it is free. The result is empty if the lock has another owner, or if it
   * expired before the reply arrived.
   */
  public CompletableFuture<Optional<HeldLock>> tryAcquire() {
    return LockFuture.tryAcquire(context, terms);
  }

  /**
   * Waits for the lock like {@link #acquire}, but only until the timeout. Even with a shorter
   * timeout, it waits up to a second for the store to answer whether the lock is free.
   *
   * @return the lock, or empty if the time is over or the lock expired on its way. After an empty
   *     result, the request holds nothing and needs no clean-up
   */
  public CompletableFuture<Optional<HeldLock>> tryAcquire(Duration timeout) {
    return LockFuture.within(context, terms, timeout);
  }

  /**
   * Waits for the lock. The waiters of all clients get it in the order of their requests.
   *
   * <p>The wait continues during an outage, and while the store is full. It fails only if the
   * client is closed, or for a mistake such as a wrong password, a missing permission or a key of
   * another type.
   */
  public CompletableFuture<HeldLock> acquire() {
    return LockFuture.acquire(context, terms);
  }
}
