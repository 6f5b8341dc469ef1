package synod.client.core;

import java.util.Optional;

/**
 * Asks the store for a lock in any {@link LockMode}, with one request at a time. A claim that waits
 * keeps its position in the queue by repeating its request, and {@link HandOvers} tells it when the
 * lock has come.
 *
 * <ol>
 *   <li>The lock inherits the expiry of the entry in the queue. So its time counts from the last
 *       request that was confirmed, and not from the hand-over (rule 13).
 *   <li>The token is the version of the first change after that request which names this owner. If
 *       a later request may have made that change, a reply has to tell the token.
 *   <li>If a claim ends without the lock, a release follows its last request. That removes the
 *       owner from the queue, or frees the lock if it has just been granted.
 * </ol>
 */
public final class Claim {
  /** A free lock is taken even if the caller's timeout is shorter than a round trip. */
  public static final long FIRST_ANSWER = Timers.SECOND;

  private final ClientCore core;
  private final Owner owner;
  private final LockTerms lock;
  private final boolean waits;
  private final Listener listener;
  private final Timers.Timer next;
  private final Deadline deadline;
  private final Backoff backoff = new Backoff();
  private Optional<Request> request = Optional.empty();

  /** Whether the store may have a lock or an entry in a queue for the owner. */
  private boolean mayBeInStore;

  /** Empty unless the last request has confirmed an entry in the queue. */
  private Optional<Entry> entry = Optional.empty();

  private boolean hasJoined;
  private boolean hasRefreshed;
  private boolean mustAskAgain;
  private boolean isOver;

  private record Entry(long sentAt, long version) {}

  /** Gets one call, unless the claim is given up before. */
  public interface Listener {
    /** The lock is empty if a claim that does not wait has found it taken, or after a timeout. */
    void ended(Optional<Ownership> lock);

    void failed(Outcome outcome);
  }

  Claim(ClientCore core, Owner owner, boolean waits, Listener listener) {
    this.core = core;
    this.owner = owner;
    this.lock = owner.terms();
    this.waits = waits;
    this.listener = listener;
    this.next = core.timers.timer(this::askAgain);
    this.deadline = new Deadline(core.timers, this::timeOut);
  }

  Owner owner() {
    return owner;
  }

  /** Limits the wait of this claim. */
  public Claim endingAfter(long nanos) {
    if (!isOver) {
      deadline.start(nanos);
    }
    return this;
  }

  private void timeOut() {
    giveUp();
    listener.ended(Optional.empty());
  }

  // ---------------------------------------------------------------- requests

  /** Something may have changed. If a request is in flight, another one follows it. */
  void askAgain() {
    mustAskAgain = request.isPresent();
    if (!isOver && request.isEmpty()) {
      next.stop();
      ask();
    }
  }

  private void ask() {
    entry = Optional.empty();
    mayBeInStore = true;
    Request.Kind kind = hasJoined ? Request.Kind.QUEUE_RENEWAL : Request.Kind.COMMAND;
    request = Optional.of(lock.request(kind, owner.acquire(waits), this::ended));
    core.send(request.get());
  }

  private void ended(Outcome outcome) {
    Request last = request.orElseThrow();
    request = Optional.empty();
    if (!isOver) {
      answered(outcome);
    } else if (last.copies > 1 || last.kind.isRenewal()) {
      // A repeat, or a request on the other connection, may have followed the first release.
      undo();
    }
  }

  private void undo() {
    if (mayBeInStore) {
      core.locks.undo(owner);
    }
  }

  private void answered(Outcome outcome) {
    if (outcome instanceof Outcome.Done(Object reply, long sentAt)) {
      switch (LockReply.of(lock, reply)) {
        case LockReply.Granted(String key, long token) -> take(key, token, sentAt);
        case LockReply.Taken taken when waits -> waitAfter(taken, sentAt);
        case LockReply.Taken _ -> finish(Optional.empty());
      }
    } else {
      mayBeInStore = waits || outcome instanceof Outcome.Unknown;
      retryOrFail(outcome);
    }
  }

  /** A wait without a deadline outlasts every outage, and a full store. */
  private void retryOrFail(Outcome failure) {
    if (failure.isPermanent() || !waits) {
      fail(failure);
    } else {
      core.warnOfRetry("ask for the lock " + lock.name(), failure);
      next.start(Math.min(backoff.next(), lock.interval()));
    }
  }

  // ---------------------------------------------------------------- waiting

  private void waitAfter(LockReply.Taken taken, long sentAt) {
    if (taken.isForever()) {
      core.warn("The client waits for the lock " + lock.name() + ", but that key never expires");
    }
    hasJoined = true;
    entry = Optional.of(new Entry(sentAt, taken.version()));
    core.renewals.open();
    core.renewals.handOvers().watch(this, taken.version());
    backoff.reset();
    deadline.enforce();
    next.start(mustAskAgain ? 0 : sentAt + lock.interval() - core.timers.elapsed());
  }

  /** The change of this version has given a key of the lock the name of this owner. */
  void named(String key, long version) {
    if (entry.isEmpty()) {
      askAgain();
    } else if (entry.get().version() < version) {
      take(key, version, entry.get().sentAt());
    }
  }

  /** After an outage, little of the lock's time may be certain. Another request renews it. */
  private void take(String key, long token, long sentAt) {
    long remaining = sentAt + lock.certainTime() - core.timers.elapsed();
    if (!waits || remaining > (hasRefreshed ? 0 : lock.certainTime() / 3)) {
      finish(Optional.of(new Ownership(core, owner.holding(key), token, sentAt)));
    } else {
      hasRefreshed = true;
      askAgain();
    }
  }

  // ---------------------------------------------------------------- the end

  private void finish(Optional<Ownership> granted) {
    stop();
    listener.ended(granted);
  }

  void fail(Outcome outcome) {
    giveUp();
    listener.failed(outcome);
  }

  /** Does nothing once the listener has been called. */
  public void giveUp() {
    if (!isOver) {
      stop();
      request.filter(open -> !open.mayHaveEffect()).ifPresent(core::withdraw);
      undo();
    }
  }

  private void stop() {
    isOver = true;
    deadline.stop();
    next.stop();
    core.locks.claims.remove(this);
    core.renewals.handOvers().remove(this);
  }
}
