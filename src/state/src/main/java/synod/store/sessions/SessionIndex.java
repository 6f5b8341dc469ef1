package synod.store.sessions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import synod.base.Bytes;

/**
 * The sessions of clients by id, by deadline and by last use. Each operation takes amortized O(log
 * n).
 *
 * <p>The orders follow from the records of the sessions, with the id for a tie. So a replica that
 * has loaded a snapshot ends the same sessions as one that has applied the whole log.
 *
 * <p>A session that is used leaves both orders, and returns when an order is needed. So the further
 * commands of a busy client change no tree.
 */
final class SessionIndex {
  /** Bounds the time of {@link #sort}. */
  private static final int MAX_UNSORTED = 256;

  private final TreeMap<Long, ClientSession> byId = new TreeMap<>();
  private final NavigableSet<ClientSession> byDeadline = orderedBy(ClientSession::deadline);

  /** It differs from the order of the deadlines if sessions have different timeouts. */
  private final NavigableSet<ClientSession> byUse = orderedBy(ClientSession::lastUsed);

  private final List<ClientSession> unsorted = new ArrayList<>();

  /** No session has an earlier deadline. */
  private long earliestDeadline = Long.MAX_VALUE;

  private long footprint;

  private static NavigableSet<ClientSession> orderedBy(ToLongFunction<ClientSession> time) {
    return new TreeSet<>(Comparator.comparingLong(time).thenComparingLong(ClientSession::id));
  }

  int size() {
    return byId.size();
  }

  /** The sum of {@link ClientSession#footprint}. */
  long footprint() {
    return footprint;
  }

  /** Runs a change of the answers of a session in the index, and counts their memory. */
  void change(ClientSession session, Runnable change) {
    footprint -= session.footprint();
    change.run();
    footprint += session.footprint();
  }

  /** The same for a request. One that is deferred throws, after it has acknowledged answers. */
  Bytes apply(ClientSession session, Function<ClientSession, Bytes> request) {
    footprint -= session.footprint();
    try {
      return request.apply(session);
    } finally {
      footprint += session.footprint();
    }
  }

  Optional<ClientSession> get(long id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** The index must not be empty. */
  ClientSession leastRecentlyUsed() {
    sort();
    return byUse.first();
  }

  /** The index must have another session. */
  ClientSession leastRecentlyUsedExcept(ClientSession spared) {
    sort();
    return byUse.stream().filter(other -> other.id() != spared.id()).findFirst().orElseThrow();
  }

  /**
   * The session with the earliest deadline, if that has passed. At the first level the deadline may
   * be that of a former session with its id: see {@link synod.store.legacy.SessionRecount}.
   */
  Optional<ClientSession> firstExpired(long now) {
    sort();
    earliestDeadline = byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadline();
    return earliestDeadline < now ? get(byDeadline.first().id()) : Optional.empty();
  }

  /** False if {@link #firstExpired} would certainly find none. */
  boolean mayHaveExpired(long now) {
    return earliestDeadline < now;
  }

  void add(ClientSession session) {
    byId.put(session.id(), session);
    earliestDeadline = Math.min(earliestDeadline, session.deadline());
    byDeadline.add(session);
    byUse.add(session);
    footprint += session.footprint();
  }

  void remove(ClientSession session) {
    sort();
    byId.remove(session.id());
    byDeadline.remove(session);
    byUse.remove(session);
    footprint -= session.footprint();
  }

  /** Restarts the timeout of a session in the index. */
  void use(ClientSession session, long now) {
    if (session.isSorted() && session.lastUsed() != now) {
      if (unsorted.size() == MAX_UNSORTED) {
        sort();
      }
      byDeadline.remove(session);
      byUse.remove(session);
      session.setSorted(false);
      unsorted.add(session);
    }
    session.use(now);
    earliestDeadline = Math.min(earliestDeadline, session.deadline());
  }

  private void sort() {
    for (ClientSession session : unsorted) {
      session.setSorted(true);
      byDeadline.add(session);
      byUse.add(session);
    }
    unsorted.clear();
  }
}
