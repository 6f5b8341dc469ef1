package synod.server.scripts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.store.log.Outcome.Cause;

/**
 * Scripts that wait, in the order of their {@link ScriptHistory.Standing}.
 *
 * <p>A script stays if its client leaves, so a backlog drains although each attempt times out. It
 * is dropped once the same script has failed meanwhile, so retries do not repeat an endless run.
 */
final class ScriptQueue<T extends ScriptRequest> {
  private static final int MAX_ABANDONED = 16;

  private final ScriptHistory history;
  private final List<T> waiting = new ArrayList<>();

  ScriptQueue(ScriptHistory history) {
    this.history = history;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void add(T request) {
    waiting.add(request);
    dropAbandoned();
  }

  Optional<T> poll() {
    Optional<T> next = waiting.stream().min(this::compare);
    next.ifPresent(waiting::remove);
    return next;
  }

  private int compare(T one, T other) {
    return history.of(one.kind).compareTo(history.of(other.kind));
  }

  List<T> removeAll(Predicate<T> isWanted) {
    List<T> removed = waiting.stream().filter(isWanted).toList();
    waiting.removeIf(isWanted);
    return removed;
  }

  /** A refusal may add the next script of its connection to this queue. */
  void dropAbandoned() {
    int kept = 0;
    for (T request : waiting.stream().filter(this::isAbandoned).sorted(this::compare).toList()) {
      boolean isFutile = history.hasFailedSince(request.kind, request.failuresBefore);
      if ((isFutile || ++kept > MAX_ABANDONED) && waiting.remove(request)) {
        request.refuse(Cause.SCRIPT_DROPPED);
      }
    }
  }

  private boolean isAbandoned(T request) {
    return request.hasClientLeft() && history.isLong(request.kind);
  }
}
