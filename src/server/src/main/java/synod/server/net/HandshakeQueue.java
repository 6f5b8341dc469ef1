package synod.server.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Orders the steps of TLS handshakes that wait for one thread. Times are in ns.
 *
 * <ol>
 *   <li>A handshake that has begun precedes all new ones, since its costly part is done.
 *   <li>New handshakes start in their order while the thread keeps up.
 *   <li>Under overload the newest starts first (adaptive LIFO). The oldest is the closest to the
 *       timeout of its client. In the order of arrival, all handshakes could finish just too late,
 *       and their retries would keep the queue full.
 *   <li>Overload begins when a client gives up, or has waited for {@link #OVERLOAD_NANOS}. It ends
 *       when no new handshake waits.
 *   <li>No handshake starts while {@link #MAX_RUNNING} steps have not {@linkplain #ended ended}. If
 *       the event loop is slower than the thread, the clients thus still wait in this queue.
 * </ol>
 */
final class HandshakeQueue<T> {
  /**
   * A wait this long also begins an overload, since a proxy or a dead machine can hide that clients
   * give up.
   */
  static final long OVERLOAD_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Twice the time that the default number of connections takes, at 7 ms for each handshake. */
  static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** It lets about this many handshakes start in each pass of a busy event loop. */
  static final int MAX_RUNNING = 16;

  private record Waiting<T>(T step, long since) {}

  private final Deque<T> begun = new ArrayDeque<>();
  private final Deque<Waiting<T>> fresh = new ArrayDeque<>();
  private boolean isOverloaded;
  private int running;

  /** Adds the first step of a handshake. */
  void addNew(T step, long now) {
    isOverloaded &= !fresh.isEmpty();
    fresh.add(new Waiting<>(step, now));
  }

  /** Adds a later step. */
  void addBegun(T step) {
    begun.add(step);
  }

  /** Removes a step whose client has given up. Returns false if it no longer waits. */
  boolean abandon(T step) {
    // Clients mostly give up in their order, so the search is short.
    for (var all = fresh.iterator(); all.hasNext(); ) {
      if (all.next().step().equals(step)) {
        all.remove();
        isOverloaded = true;
        return true;
      }
    }
    return begun.remove(step);
  }

  /** Removes the new handshakes that have waited for too long. */
  List<T> expire(long now) {
    List<T> expired = new ArrayList<>();
    while (longestWait(now) > MAX_WAIT_NANOS) {
      expired.add(fresh.remove().step());
      isOverloaded = true;
    }
    return expired;
  }

  /** Removes the step that runs next. Empty if none may run now. */
  Optional<T> next(long now) {
    Optional<T> next = begun.isEmpty() ? nextNew(now) : Optional.of(begun.remove());
    next.ifPresent(step -> running++);
    return next;
  }

  /** The event loop has taken the result of a step. Returns whether new handshakes wait. */
  boolean ended() {
    running--;
    return !fresh.isEmpty();
  }

  private Optional<T> nextNew(long now) {
    if (running >= MAX_RUNNING) {
      return Optional.empty();
    }
    isOverloaded |= longestWait(now) > OVERLOAD_NANOS;
    return Optional.ofNullable(isOverloaded ? fresh.pollLast() : fresh.poll()).map(Waiting::step);
  }

  private long longestWait(long now) {
    return fresh.isEmpty() ? 0 : now - fresh.element().since();
  }
}
