package synod.gateway;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Limits the work of the writes in flight, in script steps, to what the replicas apply in a short
 * time. The speed of a step differs fifty times between a warm JVM and a young one, so each answer
 * measures it: the steps that were in flight when its write began have taken its latency.
 */
final class WorkWindow {
  /** About 1 ms of work for a warm JVM. */
  static final long MIN_STEPS = 60_000;

  private static final long MAX_STEPS = 100_000_000;

  /** The time that work may wait in queues. A replica applies it without serving its timers. */
  static final long QUEUE_MS = 150;

  private static final int PILE = 64;
  private static final long PILE_MS = 500;

  private final Deque<Flight> flights = new ArrayDeque<>();
  private final LongSupplier workedMs;
  private long limit = MIN_STEPS;
  private long inFlight;

  /**
   * The shortest latency without the work of all gateways, which first the leader and then its
   * followers do. Only while the limit is at its minimum can it rise.
   */
  private long roundTripMs;

  /** {@code upToIt}: its steps, and those that were in flight before it. */
  private record Flight(long number, long steps, long upToIt, long sentAt, long workedBefore) {}

  /** {@code workedMs} tells the processor time of the thread that applies the log here. */
  WorkWindow(LongSupplier workedMs) {
    this.workedMs = workedMs;
  }

  long limit() {
    return limit;
  }

  long inFlight() {
    return inFlight;
  }

  /** Whether many writes are in flight, and the oldest has been for long. */
  boolean isPiledUp(long now) {
    return flights.size() >= PILE && now - flights.element().sentAt() >= PILE_MS;
  }

  void sent(long number, long steps, long now) {
    inFlight += steps;
    flights.add(new Flight(number, steps, inFlight, now, workedMs.getAsLong()));
  }

  /** Ends the writes up to this number. The limit at most doubles in a round trip. */
  void delivered(long number, long now) {
    while (!flights.isEmpty() && flights.element().number() <= number) {
      Flight flight = flights.remove();
      inFlight -= flight.steps();
      long took = now - flight.sentAt();
      long idle = Math.max(0, took - 2 * (workedMs.getAsLong() - flight.workedBefore()));
      roundTripMs =
          limit == MIN_STEPS
              ? Math.min(idle, WriteBudget.MAX_ROUND_TRIP_MS)
              : Math.min(took, roundTripMs);
      long target = roundTripMs + QUEUE_MS;
      long fitting = flight.upToIt() * target / Math.max(target / 2, took);
      // The first writes of a slot have waited for the later ones too, so they lower it gradually.
      limit = Math.max(fitting, took > target ? limit - flight.steps() : limit);
      limit = Math.max(MIN_STEPS, Math.min(MAX_STEPS, limit));
    }
  }
}
