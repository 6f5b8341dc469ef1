package synod.server.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.paxos.flow.FairQueue;

/**
 * Orders the steps of TLS handshakes that wait for one thread. Times are in ns.
 *
 * <ol>
 *   <li>A handshake that has begun precedes all new ones, since its costly part is done.
 *   <li>New handshakes wait in a {@link FairQueue}.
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
  private final FairQueue<Waiting<T>> fresh = FairQueue.byTime();
  private final Map<T, FairQueue.Place<Waiting<T>>> places = new HashMap<>();
  private long arrivals;
  private int running;

  /** Adds the first step of a handshake. */
  void addNew(T step, long now) {
    if (fresh.isEmpty()) {
      fresh.setOverloaded(false);
    }
    places.put(step, fresh.add(new Waiting<>(step, now), now, ++arrivals));
  }

  /** Adds a later step. */
  void addBegun(T step) {
    begun.add(step);
  }

  /** Removes a step whose client has given up. Returns false if it no longer waits. */
  boolean abandon(T step) {
    FairQueue.Place<Waiting<T>> place = places.remove(step);
    if (place == null) {
      return begun.remove(step);
    }
    fresh.remove(place);
    fresh.setOverloaded(true);
    return true;
  }

  /** Removes the new handshakes that have waited for too long. */
  List<T> expire(long now) {
    List<T> expired = new ArrayList<>();
    while (longestWait(now) > MAX_WAIT_NANOS) {
      T step = fresh.oldest().orElseThrow().step();
      abandon(step);
      expired.add(step);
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
    if (running >= MAX_RUNNING || fresh.isEmpty()) {
      return Optional.empty();
    }
    if (longestWait(now) > OVERLOAD_NANOS) {
      fresh.setOverloaded(true);
    }
    T step = fresh.take().step();
    places.remove(step);
    return Optional.of(step);
  }

  private long longestWait(long now) {
    return fresh.oldest().map(oldest -> now - oldest.since()).orElse(0L);
  }
}
