package synod.paxos.flow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * A window in bytes that follows the rate of a path. It admits somewhat more than the path has
 * delivered in one round trip, so the path stays busy and its queue stays short.
 *
 * <ol>
 *   <li>The budget is its minimum plus the bytes that were delivered in the last {@code 1.25 x
 *       round trip + 75 ms}. While the path keeps up, that doubles it about once in each round
 *       trip.
 *   <li>It shrinks only while it holds the sender back. A sender that is idle has learned nothing
 *       about the path.
 *   <li>A queue must not look like distance, or it would enlarge the budget and so itself. Any
 *       delivery can lower the round trip, but only one that had the path to itself can raise it. A
 *       busy path is drained every ten seconds for that.
 * </ol>
 *
 * <p>Source: Cardwell et al., BBR: Congestion-Based Congestion Control, 2016.
 */
public final class Budget {
  /** The time that bytes may wait in queues. It exceeds one tick of the roles. */
  static final long QUEUE_MS = 75;

  static final long DRAIN_INTERVAL_MS = 10_000;

  private final long minBytes;
  private final long maxBytes;
  private final long queueMs;
  private final long maxRoundTripMs;
  private final Deque<Flight> flights = new ArrayDeque<>();
  private long inFlight;
  private long roundTripMs;

  /** When the last flight began that had the path to itself. */
  private long measuredAt;

  /** The bytes that were delivered lately, with an exponential decay. */
  private long recent;

  private long recentAt;

  /** The same, but it decays only while the sender is held back. */
  private long proven;

  /** Since when the sender has been held back without a delivery. */
  private OptionalLong heldSince = OptionalLong.empty();

  /** When the sender was last held back. */
  private long heldAt = Long.MIN_VALUE;

  private boolean isDraining;
  private long drainsUpTo;

  private record Flight(long position, long bytes, long sentAt, boolean isAlone) {}

  public Budget(long minBytes, long maxBytes) {
    this(minBytes, maxBytes, QUEUE_MS, Long.MAX_VALUE);
  }

  /**
   * Creates a budget whose bytes may wait in queues for {@code queueMs}, in place of 75 ms. A round
   * trip counts only up to {@code maxRoundTripMs}.
   */
  public Budget(long minBytes, long maxBytes, long queueMs, long maxRoundTripMs) {
    this.maxRoundTripMs = maxRoundTripMs;
    this.queueMs = queueMs;
    this.minBytes = minBytes;
    this.maxBytes = maxBytes;
  }

  /** The bytes that may be in flight. */
  public long bytes() {
    return Math.min(maxBytes, minBytes + proven);
  }

  public long inFlight() {
    return inFlight;
  }

  public long roundTripMs() {
    return roundTripMs;
  }

  /**
   * Returns whether the sender may send one more unit, of any size. Ask only if one is waiting: a
   * refusal counts as time in which the sender is held back.
   */
  public boolean admits(long now) {
    boolean isFull = inFlight >= bytes();
    if (isFull && heldSince.isEmpty()) {
      heldSince = OptionalLong.of(now);
    }
    return !isFull && !drains(now);
  }

  /**
   * Returns whether the sender pauses until its earlier flights have ended, to measure the path. A
   * budget that limits nothing needs no measure.
   */
  private boolean drains(long now) {
    if (!isDraining && now - measuredAt >= DRAIN_INTERVAL_MS && heldAt > measuredAt) {
      isDraining = true;
      drainsUpTo = flights.isEmpty() ? Long.MIN_VALUE : flights.getLast().position();
    }
    return isDraining && !isDrained();
  }

  private boolean isDrained() {
    return flights.isEmpty() || (isDraining && flights.element().position() > drainsUpTo);
  }

  /** Counts bytes as in flight. {@code position} names them, and must rise with each call. */
  public void sent(long position, long bytes, long now) {
    boolean isAlone = isDrained();
    if (isAlone) {
      measuredAt = now;
      isDraining = false;
    }
    flights.add(new Flight(position, bytes, now, isAlone));
    inFlight += bytes;
  }

  /** Ends the flights up to this position, and returns their bytes. */
  public long delivered(long position, long now) {
    long bytes = 0;
    while (!flights.isEmpty() && flights.element().position() <= position) {
      Flight flight = flights.remove();
      long took = Math.min(maxRoundTripMs, now - flight.sentAt());
      roundTripMs = flight.isAlone() ? took : Math.min(roundTripMs, took);
      bytes += flight.bytes();
    }
    if (bytes > 0) {
      inFlight -= bytes;
      follow(bytes, now);
    }
    return bytes;
  }

  private void follow(long bytes, long now) {
    recent = decayed(recent, now - recentAt) + bytes;
    recentAt = now;
    if (heldSince.isPresent()) {
      proven = decayed(proven, now - heldSince.getAsLong()) + bytes;
      heldAt = now;
    }
    proven = Math.min(maxBytes, Math.max(proven, recent));
    heldSince = OptionalLong.empty();
  }

  private long decayed(long bytes, long elapsedMs) {
    long period = roundTripMs + roundTripMs / 4 + queueMs;
    return bytes * (period - Math.max(0, Math.min(period, elapsedMs))) / period;
  }

  /** Forgets the flights, which are lost, and begins again at the minimum. */
  public void reset() {
    flights.clear();
    inFlight = 0;
    recent = 0;
    proven = 0;
    heldSince = OptionalLong.empty();
  }
}
