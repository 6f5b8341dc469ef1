package synod.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a lock in its queue. It keeps its place by repeating {@code SYNOD LOCK ... WAIT}, and a
 * watch tells it of the hand-over.
 *
 * <ol>
 *   <li>The lock inherits the expiry of the entry. So its time counts from the last request that
 *       was confirmed, and not from the hand-over (rule 13).
 *   <li>The token is the version of the first change after that request which names this owner. A
 *       change that comes while a request is open may be that request's own, so then a reply has to
 *       tell the token.
 *   <li>If the wait ends without the lock, an {@code UNLOCK} follows the last request. It removes
 *       the entry, or releases the lock if that has just arrived.
 * </ol>
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
final class QueuedWaiter implements LockFuture.Waiter, WatchListener {
  /** The position of the version in the reply to a waiter. */
  private static final int VERSION = 3;

  /** So long it waits for the second of the two messages of a hand-over. */
  private static final long HAND_OVER_MS = 100;

  private final SynodClient client;
  private final Lock lock;
  private final LockFuture<HeldLock> result;
  private String owner;

  /** Empty unless the store has confirmed an entry of this owner, and has not ended it since. */
  private Optional<Confirmed> entry = Optional.empty();

  private Optional<Watch> watch = Optional.empty();
  private Future<?> renewal = CompletableFuture.completedFuture(null);
  private boolean isAsking;
  private boolean mustAskAgain;
  private boolean hasLock;

  /** The version of the last change of the lock. */
  private volatile long lastChange;

  /** The request that has made or renewed an entry. {@code sentAt} is an {@link ElapsedTime}. */
  private record Confirmed(long sentAt, long version) {}

  QueuedWaiter(SynodClient client, Lock lock, LockFuture<HeldLock> result) {
    this.client = client;
    this.lock = lock;
    this.result = result;
    this.owner = lock.newOwner();
  }

  synchronized void begin() {
    result.setWaiter(this);
    if (!result.isDone()) {
      ask();
    }
  }

  @Override
  public synchronized void end() {
    renewal.cancel(false);
    watch.ifPresent(Watch::close);
    if (entry.isPresent() || isAsking || (hasLock && result.isCompletedExceptionally())) {
      lock.giveUp(owner);
    }
  }

  @Override
  public void timeHasLeapt() {
    askAgain();
  }

  // ---------------------------------------------------------------- requests

  private void ask() {
    isAsking = true;
    mustAskAgain = false;
    renewal.cancel(false);
    PendingRequest request = lock.join(owner);
    request.reply.whenComplete((reply, failure) -> answered(request.firstSent, reply, failure));
  }

  /** One request at a time. */
  private synchronized void askAgain() {
    if (isAsking) {
      mustAskAgain = true;
    } else if (entry.isPresent() && !result.isDone()) {
      ask();
    }
  }

  private synchronized void answered(long sentAt, @Nullable Object reply, Throwable failure) {
    isAsking = false;
    if (result.isDone()) {
      lock.giveUp(owner); // the request may have been sent again after the first UNLOCK
    } else if (reply instanceof Long token) {
      HeldLock held = take(token, sentAt);
      client.callBack(() -> handOver(held));
    } else if (reply instanceof List<?> fields) {
      waitIn(new Confirmed(sentAt, (Long) fields.get(VERSION)));
    } else {
      fail(failure);
    }
  }

  private void waitIn(Confirmed confirmed) {
    entry = Optional.of(confirmed);
    if (watch.isEmpty()) {
      watch = Optional.of(client.watchKey(lock.name(), confirmed.version(), this));
    }
    if (mustAskAgain) {
      ask();
    } else {
      renewal = lock.atRenewal(confirmed.sentAt(), this::askAgain);
    }
  }

  /** A store below level 10 has only the general error for the option. */
  private void fail(Throwable failure) {
    if (entry.isEmpty() && failure instanceof NotDoneException not && not.code() == ErrorCode.ERR) {
      lock.waitAfterRefusal(result);
      return;
    }
    if (entry.isEmpty() && failure instanceof UnknownOutcomeException) {
      lock.giveUp(owner);
    }
    client.callBack(() -> result.completeExceptionally(failure));
  }

  // ---------------------------------------------------------------- the hand-over

  private HeldLock take(long token, long sentAt) {
    hasLock = true;
    entry = Optional.empty();
    renewal.cancel(false);
    return lock.held(owner, token, sentAt);
  }

  /** The lock may have ended on its way. Then a new owner joins the queue. */
  private void handOver(HeldLock held) {
    if (!held.isHeld()) {
      held.release();
      beginAnew();
    } else if (!result.complete(held)) {
      held.release();
    }
  }

  private synchronized void beginAnew() {
    if (!result.isDone()) {
      hasLock = false;
      owner = lock.newOwner();
      ask();
    }
  }

  @Override
  public void changed(String key, long version, Optional<Value> value) {
    lastChange = version;
    value.flatMap(holder -> lockIn(holder.text(), version)).ifPresent(this::handOver);
  }

  /** The lock, if this change has given it to this owner. */
  private synchronized Optional<HeldLock> lockIn(String holder, long version) {
    if (!holder.equals(owner)) {
      return Optional.empty();
    }
    if (result.isDone()) {
      end(); // a step that the application has added to the future may delay that call
      return Optional.empty();
    }
    if (isAsking) {
      mustAskAgain = true;
      return Optional.empty();
    }
    return entry.filter(last -> last.version() < version).map(last -> take(version, last.sentAt()));
  }

  /** A hand-over follows at once. If none does, the entry has expired with the lock. */
  @Override
  public void deleted(String key, long version) {
    lastChange = version;
    client.later(() -> askIfFreeSince(version), HAND_OVER_MS);
  }

  private void askIfFreeSince(long version) {
    if (lastChange == version) {
      askAgain();
    }
  }

  /** The queues are deleted with the keys. */
  @Override
  public void allDeleted(long version) {
    askAgain();
  }

  @Override
  public void lost(long version) {
    askAgain();
  }

  /** The reply to its next renewal still tells it of the lock. */
  @Override
  public void failed(SynodException reason) {}
}
