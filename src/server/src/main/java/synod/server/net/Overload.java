package synod.server.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica is under lasting overload (rule 46). A long queue alone is none: a bulk
 * load has one, and its client waits. The overload lasts if clients keep leaving before their
 * requests have started, and the replica never catches up with these <em>abandoned</em> requests.
 * In the order of arrival, it would then work only for clients that have left.
 *
 * <p>Meanwhile the replica serves the newest requests first, and drops abandoned ones. Source:
 * Maurer, Fail at Scale, 2015, "Adaptive LIFO".
 */
public final class Overload {
  private static final Logger LOG = LoggerFactory.getLogger(Overload.class);

  /** Clients must keep leaving for so long. A stall makes many leave too, but all at once. */
  static final long LEAVING_NANOS = SECONDS.toNanos(3);

  /** The first abandoned request must be so old. A shorter burst is served in full. */
  static final long BURST_NANOS = SECONDS.toNanos(5);

  /** Fewer clients may be bulk loads that do not read their replies. */
  static final int MIN_CLIENTS = 3;

  /** A client may close as soon as it has sent its requests. They get so long to start. */
  static final long GRACE_NANOS = MILLISECONDS.toNanos(250);

  /** After so long without abandoned requests, the replica has caught up. */
  static final long BREAK_NANOS = SECONDS.toNanos(1);

  /** The overload is over if no client has waited in vain for so long. */
  static final long CALM_NANOS = SECONDS.toNanos(5);

  private final LongSupplier clock;
  private final Consumer<Boolean> listener;

  /** The clients that have abandoned requests since the replica last caught up. */
  private int clients;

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

  public boolean isLasting() {
    return isLasting;
  }

  /** Reports a client with abandoned requests. Each sweep repeats that until they have started. */
  void abandoned(long arrivedAt, long leftAt, boolean isNew) {
    if (isLasting) {
      return;
    }
    if (clients == 0) {
      firstArrivedAt = arrivedAt;
      firstLeftAt = leftAt;
      lastLeftAt = leftAt;
    }
    clients += isNew || clients == 0 ? 1 : 0;
    foundAt = clock.getAsLong();
    firstArrivedAt = arrivedAt - firstArrivedAt < 0 ? arrivedAt : firstArrivedAt;
    firstLeftAt = leftAt - firstLeftAt < 0 ? leftAt : firstLeftAt;
    lastLeftAt = leftAt - lastLeftAt > 0 ? leftAt : lastLeftAt;
  }

  /** Returns whether to drop such a client's requests now. Ask only while the overload lasts. */
  boolean sheds(long arrivedAt, long leftAt) {
    if (clock.getAsLong() - arrivedAt < GRACE_NANOS) {
      return false;
    }
    boolean hasWaited = leftAt - arrivedAt >= GRACE_NANOS;
    lastLeftAt = hasWaited && leftAt - lastLeftAt > 0 ? leftAt : lastLeftAt;
    dropped++;
    return true;
  }

  /** Ends a sweep over all connections. */
  public void sweep(long now) {
    if (isLasting && now - lastLeftAt > CALM_NANOS) {
      end(now);
    } else if (clients >= MIN_CLIENTS
        && lastLeftAt - firstLeftAt >= LEAVING_NANOS
        && lastLeftAt - firstArrivedAt >= BURST_NANOS) {
      begin(now);
    }
    clients = isLasting || now - foundAt > BREAK_NANOS ? 0 : clients;
  }

  private void begin(long now) {
    LOG.warn(
        "is overloaded: {} clients have left before their requests could start. It now serves the"
            + " newest requests first, and drops those of clients that have left; 'costs' in the"
            + " console shows what takes the time",
        clients);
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
