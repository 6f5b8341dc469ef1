package synod.tools.sim.world;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import synod.base.Invariant;

/**
 * Virtual time, in microseconds, and the events that are planned. Events of the same moment happen
 * in the order in which they were planned.
 */
public final class Timeline {
  /** About a hundred times what a long run needs. A run that plans more never ends. */
  private static final long MAX_EVENTS = 30_000_000;

  private static final long POLL = 100_000;

  private final PriorityQueue<PlannedEvent> events = new PriorityQueue<>();
  private long now;
  private long planned;

  private record PlannedEvent(long time, long number, Runnable action)
      implements Comparable<PlannedEvent> {
    @Override
    public int compareTo(PlannedEvent that) {
      return time != that.time ? Long.compare(time, that.time) : Long.compare(number, that.number);
    }
  }

  public long now() {
    return now;
  }

  /** Plans an event. If the time is past, the event is the next one. */
  public void at(long time, Runnable action) {
    Invariant.check(planned < MAX_EVENTS, "endless: %s events within %s us", planned, now);
    events.add(new PlannedEvent(Math.max(time, now), planned++, action));
  }

  public void in(long micros, Runnable action) {
    at(now + micros, action);
  }

  /** Lets time pass, up to and including this moment. */
  public void run(long until) {
    var _ = runUntil(() -> false, until);
  }

  /** Lets time pass until no event is planned for so many microseconds. */
  void runUntilQuiet(long micros) {
    while (!events.isEmpty() && events.element().time() - now <= micros) {
      run(events.element().time());
    }
  }

  /** Looks at a costly condition ten times a second. Returns whether it comes true in time. */
  public boolean poll(long micros, BooleanSupplier condition) {
    for (long end = now + micros; !condition.getAsBoolean(); run(now + POLL)) {
      if (now >= end) {
        return false;
      }
    }
    return true;
  }

  /** Lets time pass until the condition holds, and returns whether it does by the deadline. */
  public boolean runUntil(BooleanSupplier condition, long deadline) {
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.element().time() > deadline) {
        now = Math.max(now, deadline);
        return false;
      }
      PlannedEvent next = events.remove();
      now = next.time();
      next.action().run();
    }
    return true;
  }
}
