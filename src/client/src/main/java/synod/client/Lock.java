package synod.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import synod.client.core.LockTerms;

/**
 * A distributed lock with one owner at a time. Each successful {@link #acquire} is an owner of its
 * own, so the lock is not reentrant, and belongs to no thread. For a reentrant lock that a thread
 * owns, use {@link FencedLock}.
 *
 * <p>To wait for a limited time, use {@link #tryAcquire(Duration)}.
 *
 * <p>To give up a request, cancel its future: the lock is released if it was granted meanwhile,
 * unless the application has received it. The application has received a lock once it has read it
 * from this future, got it in a continuation of this future, or called a method of the {@link
 * HeldLock}. Cancelling a derived future, such as that of {@code allOf} or {@code thenCompose},
 * does not end the request.
 *
 * <p>The client cannot see what a combined future passes on. So if you get a lock through {@code
 * anyOf} or {@code thenCompose}, call {@link HeldLock#token} before you cancel the requests.
 * Otherwise that lock may be released too: at once if it was granted before the futures were
 * combined, and else after a second.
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
    return LockFuture.tryAcquire(context, List.of(terms));
  }

  /**
   * Waits for the lock like {@link #acquire}, but only until the timeout. Even with a shorter
   * timeout, it waits up to a second for the store to answer whether the lock is free.
   *
   * @return the lock, or empty if the time is over or the lock expired on its way. After an empty
   *     result, the request holds nothing and needs no clean-up
   */
  public CompletableFuture<Optional<HeldLock>> tryAcquire(Duration timeout) {
    return LockFuture.within(context, timeout, (locks, listener) -> locks.acquire(terms, listener));
  }

  /**
   * Waits for the lock. The waiters of all clients get it in the order of their requests.
   *
   * <p>The wait continues during an outage, and while the store is full. It fails only if the
   * client is closed, or for a mistake such as a wrong password, a missing permission or a key of
   * another type.
   *
   * <p>A cluster below level 10 has no queues. There all waiters retry when the lock becomes free,
   * and any of them gets it.
   */
  public CompletableFuture<HeldLock> acquire() {
    return LockFuture.acquire(context, terms);
  }
}
