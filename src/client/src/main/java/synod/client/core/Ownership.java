package synod.client.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A lock that the store has granted. It is renewed until it is released or lost.
 *
 * <p>Its time counts from the sending of the last request that was confirmed (rule 13). If the time
 * leaps, the machine may have slept, or its clock was only set forward. Then the store is asked at
 * once, and without an answer the lock is lost after {@link #DOUBT}.
 */
public final class Ownership {
  private static final long DOUBT = Timers.SECOND;
  private static final long ENDED = Long.MIN_VALUE;

  private final ClientCore core;
  private final Owner owner;
  private final long token;
  private final Timers.Timer renewal;
  private final Timers.Timer expiry;
  private final List<Runnable> listeners = new ArrayList<>();
  private Optional<Request> request = Optional.empty();
  private boolean isLost;

  /** A {@link Moment#elapsed} time. Only this field is read outside of a step. */
  private volatile long heldUntil;

  Ownership(ClientCore core, Owner owner, long token, long sentAt) {
    this.core = core;
    this.owner = owner;
    this.token = token;
    this.renewal = core.timers.timer(this::renew);
    this.expiry = core.timers.timer(this::expire);
    core.locks.held.add(this);
    core.renewals.open();
    expiry.start(0);
    confirmed(sentAt);
  }

  public String name() {
    return owner.terms().name();
  }

  /** The value of the lock's key. */
  public String owner() {
    return owner.name();
  }

  public long token() {
    return token;
  }

  public long timeToLive() {
    return owner.terms().timeToLive();
  }

  /** How long the lock is certainly still held; 0 if it may have ended. */
  public long remainingAt(Moment now) {
    return Math.max(heldUntil, now.elapsed()) - now.elapsed();
  }

  public void onLost(Runnable listener) {
    if (isLost) {
      listener.run();
    } else if (heldUntil != ENDED) {
      listeners.add(listener);
    }
  }

  /** The reply is 1 if the owner still had the lock. */
  public void release(Consumer<Outcome> listener) {
    stop();
    listeners.clear();
    core.send(owner.unlock(listener));
  }

  /** Stops the renewals and tells the listeners. The lock stays in the store until it expires. */
  public void lose() {
    if (heldUntil != ENDED) {
      isLost = true;
      stop();
      listeners.forEach(Runnable::run);
      listeners.clear();
    }
  }

  private void expire() {
    lose();
    core.warnOfExpiry(owner.terms().name());
  }

  /** Stops the renewals, and reports no loss. */
  public void stop() {
    heldUntil = ENDED;
    renewal.stop();
    expiry.stop();
    request.ifPresent(core::withdraw);
    core.locks.held.remove(this);
  }

  // ---------------------------------------------------------------- renewal

  void timeHasLeapt() {
    expiry.shortenTo(Math.max(heldUntil - core.timers.elapsed(), DOUBT));
    renew();
  }

  private void renew() {
    renewal.stop();
    request.ifPresent(core::withdraw);
    List<byte[]> words = owner.terms().words("RENEW", owner.name());
    Request next = owner.terms().request(Request.Kind.LOCK_RENEWAL, words, this::answered);
    request = Optional.of(core.send(next));
  }

  /** A request that fails does not mean that the lock is lost. */
  private void answered(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done done)) {
      core.warnOfRetry("renew the lock " + owner.terms().name(), outcome);
      renewal.start(Requests.RETRY);
    } else if (done.reply().equals(token)) {
      confirmed(done.sentAt());
    } else {
      lose();
    }
  }

  /** An answer that comes too late does not postpone the loss. */
  private void confirmed(long sentAt) {
    long now = core.timers.elapsed();
    heldUntil = sentAt + owner.terms().certainTime();
    if (now < heldUntil) {
      expiry.start(heldUntil - now);
    }
    renewal.start(sentAt + owner.terms().interval() - now);
  }
}
