package synod.server.scripts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import synod.server.scripts.ScriptRecord.Standing;
import synod.store.log.Outcome.Cause;

/**
 * Scripts that wait, in the order of their {@link ScriptRecord.Standing}.
 *
 * <p>A script stays if its client leaves, so a backlog drains although each attempt times out. It
 * is dropped once the same script has failed meanwhile, so retries do not repeat an endless run. It
 * is also dropped if 16 different scripts of clients that have left are already waiting, and the
 * replica has never seen one of them finish.
 *
 * <p>Each such script keeps its connection. So the last ones in the order are dropped while they
 * outnumber the free connections. Otherwise the retries of one endless script would take them all.
 */
final class ScriptQueue<T extends ScriptRequest> {
  /**
   * The limit of different scripts whose clients have left, and that have never been seen to end.
   * Each may be endless.
   */
  private static final int MAX_ABANDONED = 16;

  private final List<T> waiting = new ArrayList<>();
  private final IntSupplier freeConnections;

  ScriptQueue(IntSupplier freeConnections) {
    this.freeConnections = freeConnections;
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
    return one.script.standing().compareTo(other.script.standing());
  }

  List<T> removeAll(Predicate<T> isWanted) {
    List<T> removed = waiting.stream().filter(isWanted).toList();
    waiting.removeIf(isWanted);
    return removed;
  }

  /** A refusal may add the next script of its connection to this queue. */
  void dropAbandoned() {
    Set<ScriptRecord> unproven = new HashSet<>();
    for (T request : waiting.stream().filter(this::isAbandoned).sorted(this::compare).toList()) {
      boolean isFutile = request.script.hasFailedAfter(request.call.arrivedAt());
      boolean isSurplus =
          request.script.maxSteps() == 0
              && unproven.add(request.script)
              && unproven.size() > MAX_ABANDONED;
      if ((isFutile || isSurplus) && waiting.remove(request)) {
        request.refuse(Cause.SCRIPT_DROPPED);
      }
    }
    dropBeyondFreeConnections();
  }

  /** Each drop will free a connection, so half of the excess is enough. */
  private void dropBeyondFreeConnections() {
    List<T> left =
        waiting.stream()
            .filter(each -> each.hasClientLeft() && each.script.standing() != Standing.ORDINARY)
            .sorted(this::compare)
            .toList();
    left.forEach(each -> each.call.reservation().expectNoAnswer());
    int kept = Math.max(1, (left.size() + freeConnections.getAsInt()) / 2);
    for (T request : left.stream().skip(kept).toList()) {
      if (waiting.remove(request)) {
        request.refuse(Cause.SCRIPT_DROPPED);
      }
    }
  }

  private boolean isAbandoned(T request) {
    return request.hasClientLeft() && request.script.isLong();
  }
}
