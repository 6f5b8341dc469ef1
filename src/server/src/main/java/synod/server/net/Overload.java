package synod.server.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica is under lasting overload (rule 46). A long queue alone is not an
 * overload: a bulk load has one, and its client waits. The overload lasts if clients keep leaving
 * before their requests have started, and the replica never catches up with these
 * <em>abandoned</em> requests. In the order of arrival, it would then work only for clients that
 * have left.
 *
 * <p>Meanwhile the replica drops abandoned requests, and each {@link synod.paxos.flow.FairQueue}
 * serves the newest ones first.
 */
public final class Overload {
  private static final Logger LOG = LoggerFactory.getLogger(Overload.class);

  /** Clients must keep leaving for this long. A stall makes many leave too, but all at once. */
  static final long LEAVING_NANOS = SECONDS.toNanos(3);

  /** The first abandoned request must be this old. A shorter burst is served in full. */
  static final long BURST_NANOS = MILLISECONDS.toNanos(5_500);

  /** One sweep must find this many clients. Fewer may be bulk loads that read no replies. */
  static final int MIN_CLIENTS = 3;

  /** A client that leaves sooner has not timed out. It relies on its requests to run. */
  static final long GRACE_NANOS = MILLISECONDS.toNanos(250);

  /** After this long without abandoned requests, the replica has caught up. */
  static final long BREAK_NANOS = SECONDS.toNanos(1);

  /** The overload is over if no requests have been abandoned for this long. */
  static final long CALM_NANOS = SECONDS.toNanos(5);

  private final LongSupplier clock;
  private final Consumer<Boolean> listener;
  private long sweeps;

  /** The clients with abandoned requests since the last sweep. */
  private int clients;

  /** Whether there have been such clients since {@link #firstLeftAt}, without a break. */
  private boolean hasBacklog;

  private long foundAt;
  private long firstArrivedAt;
  private long firstLeftAt;
  private long lastLeftAt;
  private boolean isLasting;
  private long beganAt;
  private long dropped;

  /** {@code clock}: in ns. {@code listener} is told when an overload begins or ends. */
  public Overload(LongSupplier clock, Consumer<Boolean> listener) {
    this.clock = clock;
    this.listener = listener;
  }

  boolean isLasting() {
    return isLasting;
  }

  /** Records that a client leaves now. {@code arrivedAt}: of its oldest unanswered request. */
  Leaver leaves(long arrivedAt) {
    return new Leaver(arrivedAt, clock.getAsLong());
  }

  /** A client that has left. */
  final class Leaver {
    private final long arrivedAt;
    private final long leftAt;
    private long countedIn = -1;

    private Leaver(long arrivedAt, long leftAt) {
      this.arrivedAt = arrivedAt;
      this.leftAt = leftAt;
    }

    long nanosSinceLeaving() {
      return clock.getAsLong() - leftAt;
    }

    boolean hasTimedOut() {
      return leftAt - arrivedAt >= GRACE_NANOS;
    }

    /** Its requests are abandoned if it has timed out, or else once they outlast a burst. */
    private boolean hasAbandoned() {
      return hasTimedOut() || nanosSinceLeaving() >= BURST_NANOS;
    }

    /** Reports that it has queued requests. Each sweep repeats that until they have run. */
    void isQueued() {
      if (hasAbandoned() && countedIn != sweeps) {
        countedIn = sweeps;
        count(this);
      }
    }

    /** Returns whether to drop its queued requests now, and counts that. */
    boolean isShed() {
      boolean sheds = isLasting && hasAbandoned();
      if (sheds) {
        dropped++;
        foundAt = clock.getAsLong();
      }
      return sheds;
    }
  }

  private void count(Leaver client) {
    if (!hasBacklog) {
      hasBacklog = true;
      firstArrivedAt = client.arrivedAt;
      firstLeftAt = client.leftAt;
      lastLeftAt = client.leftAt;
    }
    clients++;
    foundAt = clock.getAsLong();
    firstArrivedAt += Math.min(0, client.arrivedAt - firstArrivedAt);
    firstLeftAt += Math.min(0, client.leftAt - firstLeftAt);
    lastLeftAt += Math.max(0, client.leftAt - lastLeftAt);
    // Writes to the keys of these clients wait until now, so this must not wait for a sweep.
    if (!isLasting && clients >= MIN_CLIENTS && hasLasted()) {
      begin(foundAt);
    }
  }

  private boolean hasLasted() {
    return lastLeftAt - firstLeftAt >= LEAVING_NANOS && lastLeftAt - firstArrivedAt >= BURST_NANOS;
  }

  /** Ends a sweep over all connections. */
  public void sweep(long now) {
    if (isLasting && now - foundAt > CALM_NANOS) {
      end(now);
    }
    hasBacklog &= now - foundAt <= BREAK_NANOS;
    clients = 0;
    sweeps++;
  }

  private void begin(long now) {
    LOG.warn(
        "is overloaded: clients keep leaving before their requests can start. It now serves the"
            + " newest requests first, and drops those of clients that have left; 'costs' in the"
            + " console shows what takes the time");
    isLasting = true;
    beganAt = now;
    dropped = 0;
    listener.accept(true);
  }

  private void end(long now) {
    LOG.info(
        "is no longer overloaded: in {} s it has dropped the requests of {} clients that had left",
        NANOSECONDS.toSeconds(now - beganAt),
        dropped);
    isLasting = false;
    listener.accept(false);
  }
}
