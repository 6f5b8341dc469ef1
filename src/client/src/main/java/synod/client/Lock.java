package synod.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import synod.client.core.LockTerms;

/**
 * A lock that one owner has at a time. Each successful {@link #acquire} is an owner of its own, so
 * the lock is not reentrant, and belongs to no thread. {@link FencedLock} is both.
 *
 * <p>To give up a request, cancel its future: the lock is released if it was granted meanwhile. If
 * a {@code get} on the future is interrupted or times out, the request goes on. The client then
 * releases the lock unless the application collects it within one time to live. A continuation that
 * gets the lock has collected it, and has to release it.
 */
public final class Lock {
  private final Context context;
  private final LockTerms terms;

  Lock(Context context, LockTerms terms) {
    this.context = context;
    this.terms = terms;
  }

  /**
   * The same lock, but that its owner renews it at another interval than a third of its time to
   * live.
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
   * Takes the lock if it is free. The result is empty also if the answer came so late that the lock
   * had ended.
   */
  public CompletableFuture<Optional<HeldLock>> tryAcquire() {
    return LockFuture.tryAcquire(context, List.of(terms));
  }

  /**
   * Waits for the lock. The waiters of all clients get it in the order of their requests.
   *
   * <p>The wait outlasts every outage, and a full store. It fails only if the client is closed, or
   * for a mistake such as a wrong password, a missing right or a key of another type.
   *
   * <p>A cluster below level 10 has no queues. There all waiters ask when the lock becomes free,
   * and any of them gets it.
   */
  public CompletableFuture<HeldLock> acquire() {
    return LockFuture.acquire(context, terms);
  }
}
