package synod.waiting;

import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import synod.base.DatabaseKey;
import synod.commands.table.Wait.Source;

/**
 * The clients that wait for one source, in the order of arrival. A client is <em>idle</em> while it
 * may get the next element.
 *
 * <p>A worker may poll hundreds of empty queues. So joining and leaving take constant time, unless
 * the client has been picked before.
 */
final class WaitingLine {
  final DatabaseKey key;
  final Source source;

  /** The number of clients in this line, including those with an attempt in progress. */
  int clients;

  /** The number of elements that are reserved for attempts in progress. */
  long reserved;

  /** The source had no elements when it was last checked, and no slot has changed its key since. */
  boolean isKnownEmpty;

  /** The timer that ends {@link #isKnownEmpty} if the source gets an element by time alone. */
  Optional<Timers.Timer> recheck = Optional.empty();

  boolean hasWon;
  boolean othersMissed;

  /** The timer that ends the back-off, during which the next element is left to other replicas. */
  Optional<Timers.Timer> yielding = Optional.empty();

  long yieldMs;
  int emptySweeps;

  /** The ends of the list of clients that have been idle since they arrived. */
  private @Nullable Place first;

  private @Nullable Place last;

  /** The other idle clients. */
  private final TreeSet<Waiter> returned =
      new TreeSet<>(Comparator.comparingLong(each -> each.arrival));

  /** The place of a client in a line. */
  final class Place {
    private final Waiter waiter;
    private @Nullable Place previous;
    private @Nullable Place next;
    private boolean isListed = true;

    private Place(Waiter waiter) {
      this.waiter = waiter;
    }

    WaitingLine line() {
      return WaitingLine.this;
    }

    /** The client keeps its position in the order of arrival. */
    void setIdle(boolean isIdle) {
      if (isListed && !isIdle) {
        unlink();
      } else if (!isListed && isIdle) {
        returned.add(waiter);
      } else if (!isListed) {
        returned.remove(waiter);
      }
    }

    private void unlink() {
      if (previous == null) {
        first = next;
      } else {
        previous.next = next;
      }
      if (next == null) {
        last = previous;
      } else {
        next.previous = previous;
      }
      previous = null;
      next = null;
      isListed = false;
    }
  }

  WaitingLine(DatabaseKey key, Source source, long yieldMs) {
    this.key = key;
    this.source = source;
    this.yieldMs = yieldMs;
  }

  /** Whether the client has just joined. A command may name a key twice. */
  boolean endsWith(Waiter waiter) {
    return last != null && last.waiter == waiter;
  }

  /** Adds the client that has arrived last. */
  Place join(Waiter waiter) {
    Place place = new Place(waiter);
    place.previous = last;
    if (last == null) {
      first = place;
    } else {
      last.next = place;
    }
    last = place;
    clients++;
    emptySweeps = 0;
    return place;
  }

  boolean hasIdle() {
    return first != null || !returned.isEmpty();
  }

  /** Returns the idle client that has waited longest. It is no longer idle in this line. */
  Waiter pick() {
    Place head = first;
    if (head != null && (returned.isEmpty() || head.waiter.arrival < returned.first().arrival)) {
      head.unlink();
      return head.waiter;
    }
    Waiter oldest = returned.first();
    returned.remove(oldest);
    return oldest;
  }
}
