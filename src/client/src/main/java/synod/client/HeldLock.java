package synod.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lock in the hands of its owner. The client renews it until {@link #release}.
 *
 * <p>The time for which the machine sleeps counts. A wall clock that is set forward looks like a
 * sleep. So if time leaps, the client asks the replicas at once. Their answer decides, and without
 * one the lock is lost after a second, or when its time has passed on the monotonic clock.
 *
 * <p>An owner that was paused can only know afterwards that it has lost the lock. So pass {@link
 * #token} to the resource that the lock protects, and let it refuse a token that is lower than one
 * it has seen.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callback handles every outcome
public final class HeldLock implements AutoCloseable {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final SynodClient client;
  private final RequestSender sender;
  private final ScheduledExecutorService timer;
  private final Grant grant;
  private final List<Runnable> listeners = new ArrayList<>();

  /** The lock is surely held until this moment of {@link ElapsedTime}. */
  private long heldUntil;

  private boolean isReleased;
  private boolean isLost;
  private Future<?> renewal = CompletableFuture.completedFuture(null);

  /** The first of them loses the lock. Only a renewal that is confirmed in time ends them. */
  private final List<Future<?>> expiries = new ArrayList<>();

  /** The answer to a successful request. */
  record Grant(Lock.Settings settings, String owner, long token) {}

  HeldLock(SynodClient client, RequestSender sender, ScheduledExecutorService timer, Grant grant) {
    this.client = client;
    this.sender = sender;
    this.timer = timer;
    this.grant = grant;
  }

  /** Greater than the tokens of all earlier owners, also after a restore from a backup. */
  public long token() {
    return grant.token();
  }

  Duration timeToLive() {
    return grant.settings().timeToLive();
  }

  /**
   * Whether the lock is certainly held at this moment. Sends nothing and never blocks. The time
   * counts from the sending of the last request that was confirmed.
   */
  public synchronized boolean isHeld() {
    return !isReleased && !isLost && client.elapsedTime() < heldUntil;
  }

  /** Runs a task once if the lock is lost before it is released; at once if it is lost already. */
  public synchronized void onLost(Runnable task) {
    if (isLost) {
      client.callBack(task);
    } else {
      listeners.add(task);
    }
  }

  /**
   * Releases the lock.
   *
   * @return whether this owner still had it
   */
  public CompletableFuture<Boolean> release() {
    synchronized (this) {
      isReleased = true;
      stop();
      client.holdsNoLonger(this);
    }
    PendingRequest request =
        sender.urgent(
            grant.settings().patience(), "SYNOD", "UNLOCK", grant.settings().name(), grant.owner());
    return client.result(request.reply, reply -> reply.equals(1L));
  }

  /** Releases the lock without waiting for the answer. */
  @Override
  public void close() {
    release();
  }

  // ---------------------------------------------------------------- renewal

  /** The client has got the lock with a request that was sent at this time. */
  synchronized void begin(long sentAt) {
    client.holds(this);
    heldUntil = sentAt + grant.settings().certainNanos();
    expiries.add(schedule(this::lose, heldUntil));
    renewal = schedule(this::renew, sentAt + grant.settings().interval().toNanos());
  }

  /** An answer that comes too late proves nothing, and decides nothing. */
  private void renewed(long sentAt) {
    heldUntil = Math.max(heldUntil, sentAt + grant.settings().certainNanos());
    if (isHeld()) {
      cancelExpiries();
      expiries.add(schedule(this::lose, heldUntil));
    }
    renewal.cancel(false);
    renewal = schedule(this::renew, sentAt + grant.settings().interval().toNanos());
  }

  private Future<?> schedule(Runnable step, long at) {
    return timer.schedule(step, at - client.elapsedTime(), TimeUnit.NANOSECONDS);
  }

  private void stop() {
    renewal.cancel(false);
    cancelExpiries();
  }

  private void cancelExpiries() {
    expiries.forEach(expiry -> expiry.cancel(false));
    expiries.clear();
  }

  /** The machine has slept, or its clock was set forward. */
  synchronized void doubt() {
    if (!isReleased && !isLost) {
      renewal.cancel(false);
      expiries.add(schedule(this::lose, Math.max(heldUntil, client.elapsedTime() + DOUBT_NANOS)));
      renew();
    }
  }

  private void renew() {
    Lock.Settings settings = grant.settings();
    long ms = settings.timeToLive().toMillis();
    PendingRequest request =
        sender.urgent(
            settings.patience(), "SYNOD", "RENEW", settings.name(), grant.owner(), "PX", ms);
    request.reply.whenComplete((token, failure) -> answered(request.firstSent, token));
  }

  /** Without a reply the request has failed, which does not mean that the lock is lost. */
  private synchronized void answered(long sentAt, @Nullable Object token) {
    if (isReleased || isLost) {
      return;
    }
    if (Long.valueOf(token()).equals(token)) {
      renewed(sentAt);
    } else if (token == null) {
      renewal.cancel(false);
      renewal = schedule(this::renew, client.elapsedTime() + RETRY_NANOS);
    } else {
      lose();
    }
  }

  private synchronized void lose() {
    if (!isLost && !isReleased) {
      isLost = true;
      stop();
      client.holdsNoLonger(this);
      listeners.forEach(client::callBack);
    }
  }
}
