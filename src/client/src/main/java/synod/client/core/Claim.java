package synod.client.core;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Asks the store for a lock, with one request at a time.
 *
 * <p>If a claim ends without the lock, an {@code UNLOCK} follows its last request. That removes the
 * owner from the queue, or frees the lock if it has just been granted.
 */
public abstract sealed class Claim permits PollingClaim, QueuedClaim {
  /** A lock that has expired is deleted a little later. */
  static final long EXPIRY_MARGIN = 100 * Timers.MILLISECOND;

  /** A free lock is taken even if the caller's timeout is shorter than a round trip. */
  public static final long FIRST_ANSWER = Timers.SECOND;

  final ClientCore core;

  private final Listener listener;
  private final Timers.Timer next;
  private final Timers.Timer timeout;
  private OptionalLong deadline = OptionalLong.empty();
  private final Backoff backoff = new Backoff();
  private Optional<Request> request = Optional.empty();
  private Optional<Subscription> subscription = Optional.empty();

  /** The owner in whose name the store may have a lock or an entry in a queue. */
  private Optional<Owner> inStore = Optional.empty();

  private boolean mustAskAgain;
  private boolean isOver;

  /** Gets one call, unless the claim is given up before. */
  public interface Listener {
    /** The lock is empty if a claim that does not wait has found it taken, or after a timeout. */
    void ended(Optional<Ownership> lock);

    void failed(Outcome outcome);
  }

  Claim(ClientCore core, Listener listener) {
    this.core = core;
    this.listener = listener;
    this.next = core.timers.timer(this::askAgain);
    this.timeout = core.timers.timer(this::timeOut);
  }

  /** Limits the wait of this claim. */
  public final Claim endingAfter(long nanos) {
    long bounded = Timers.bounded(nanos);
    if (!isOver) {
      deadline = OptionalLong.of(core.timers.now() + bounded);
      timeout.start(Math.max(bounded, FIRST_ANSWER));
    }
    return this;
  }

  private void timeOut() {
    giveUp();
    listener.ended(Optional.empty());
  }

  /** Sends the next request. */
  abstract void ask();

  /** Something may have changed. If a request is in flight, another one follows it. */
  final void askAgain() {
    mustAskAgain = isAsking();
    if (!isOver && !isAsking()) {
      next.stop();
      ask();
    }
  }

  final boolean isAsking() {
    return request.isPresent();
  }

  final void send(LockTerms lock, Request.Kind kind, List<byte[]> words, Consumer<Outcome> then) {
    request = Optional.of(lock.request(kind, words, outcome -> answered(outcome, then)));
    core.send(request.get());
  }

  private void answered(Outcome outcome, Consumer<Outcome> then) {
    Request last = request.orElseThrow();
    request = Optional.empty();
    if (!isOver) {
      then.accept(outcome);
    } else if (last.copies > 1 || last.kind.isRenewal()) {
      // A repeat, or a request on the other connection, may have followed the first UNLOCK.
      inStore.ifPresent(core.locks::undo);
    }
  }

  final void setInStore(Optional<Owner> owner) {
    inStore = owner;
  }

  // ---------------------------------------------------------------- waiting

  /** Asks again after this delay at the latest. */
  final void waitFor(long delay) {
    backoff.reset();
    deadline.ifPresent(end -> timeout.start(end - core.timers.now()));
    next.start(mustAskAgain ? 0 : delay);
  }

  /** Asks again when the watch has begun, and whenever one of its keys may have become free. */
  final void askWhenFree(Subscription.Target locks) {
    if (subscription.isEmpty()) {
      subscription = Optional.of(core.watch(locks, this::observe));
    }
  }

  private void observe(WatchEvent event) {
    if (!(event instanceof WatchEvent.Changed)) {
      askAgain();
    }
  }

  /** A wait without a deadline outlasts every outage, and a full store. */
  final void retryUnlessPermanent(LockTerms lock, Outcome failure) {
    if (failure.isPermanent()) {
      fail(failure);
    } else {
      core.warnOfRetry("ask for the lock " + lock.name(), failure);
      next.start(Math.min(backoff.next(), lock.interval()));
    }
  }

  // ---------------------------------------------------------------- the end

  final void finish(Optional<Ownership> lock) {
    stop();
    listener.ended(lock);
  }

  final void fail(Outcome outcome) {
    giveUp();
    listener.failed(outcome);
  }

  /** Does nothing once the listener has been called. */
  public final void giveUp() {
    if (!isOver) {
      stop();
      request.filter(open -> !open.mayHaveEffect()).ifPresent(core::withdraw);
      inStore.ifPresent(core.locks::undo);
    }
  }

  void stop() {
    isOver = true;
    timeout.stop();
    next.stop();
    subscription.ifPresent(Subscription::close);
    subscription = Optional.empty();
    core.locks.claims.remove(this);
  }
}
