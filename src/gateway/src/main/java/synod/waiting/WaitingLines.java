package synod.waiting;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import synod.base.DatabaseKey;
import synod.commands.table.Wait.Source;
import synod.waiting.WaitingClient.Presence;

/**
 * Decides which blocked clients make the next attempts. Each source, such as a list or a consumer
 * group, has a queue (a <em>line</em>) in the order of arrival. A client keeps its position after a
 * failed attempt, and after it was skipped because its machine did not answer.
 *
 * <p>Replicas race for an element, and the same one would win each time. So a replica that has won
 * against another one backs off briefly before it tries for the next element. The back-off doubles
 * until a slow replica wins too.
 */
final class WaitingLines {
  /**
   * The number of calls of {@link #sweep} for which an empty line keeps its back-off state. The
   * client that has just left the line usually returns soon.
   */
  private static final int REMEMBERED_SWEEPS = 10;

  private static final long FIRST_YIELD_MS = 3;
  private static final long MAX_YIELD_MS = 32 * FIRST_YIELD_MS;

  private final Map<DatabaseKey, Map<Source, Line>> lines = new LinkedHashMap<>();
  private final Set<Waiter> silent = new LinkedHashSet<>();
  private final Timers timers;
  private final Consumer<DatabaseKey> offer;
  private long arrivals;

  private static final class Line {
    private final TreeSet<Waiter> idle =
        new TreeSet<>(Comparator.comparingLong(each -> each.arrival));

    /** The number of clients in this line, including those with an attempt in progress. */
    private int clients;

    /** The number of elements that are reserved for attempts in progress. */
    private long reserved;

    private boolean hasWon;
    private boolean othersMissed;

    /**
     * The timer that ends the back-off, during which the next element is left to other replicas.
     */
    private Optional<Timers.Timer> yielding = Optional.empty();

    private long yieldMs = FIRST_YIELD_MS;
    private int emptySweeps;
  }

  /**
   * Creates an empty set of lines. When a back-off on a key ends, {@code offer} is called with that
   * key so that it is checked again: the element that was left to other replicas may still be in
   * the key.
   */
  WaitingLines(Timers timers, Consumer<DatabaseKey> offer) {
    this.timers = timers;
    this.offer = offer;
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  boolean has(DatabaseKey key) {
    return lines.containsKey(key);
  }

  List<DatabaseKey> keys() {
    return List.copyOf(lines.keySet());
  }

  long keysWithClients() {
    return lines.values().stream()
        .filter(ofKey -> ofKey.values().stream().anyMatch(line -> line.clients > 0))
        .count();
  }

  private Map<Source, Line> linesOf(DatabaseKey key) {
    return lines.getOrDefault(key, Collections.emptyMap());
  }

  private Line line(Waiter waiter, Source source) {
    return lines
        .computeIfAbsent(waiter.keyOf(source), key -> new LinkedHashMap<>())
        .computeIfAbsent(source, same -> new Line());
  }

  // ---------------------------------------------------------------- clients

  void add(Waiter waiter) {
    waiter.arrival = arrivals++;
    for (Source source : waiter.sources()) {
      Line line = line(waiter, source);
      line.idle.add(waiter);
      line.clients++;
      line.emptySweeps = 0;
    }
  }

  /** Removes a client from its lines. It must have no attempt in progress. */
  void remove(Waiter waiter) {
    silent.remove(waiter);
    for (Source source : waiter.sources()) {
      Line line = line(waiter, source);
      line.idle.remove(waiter);
      line.clients--;
      if (line.clients == 0 && !line.hasWon) {
        forget(waiter.keyOf(source), source);
      }
    }
  }

  private void forget(DatabaseKey key, Source source) {
    Map<Source, Line> ofKey = linesOf(key);
    ofKey.remove(source);
    if (ofKey.isEmpty()) {
      lines.remove(key);
    }
  }

  void beginAttempt(Waiter waiter) {
    waiter.isTrying = true;
    silent.remove(waiter);
    for (Source source : waiter.sources()) {
      Line line = line(waiter, source);
      line.idle.remove(waiter);
      line.reserved += waiter.request().demand();
    }
  }

  /**
   * Returns the client to its lines. {@code hasWon} is true if it took an element for which other
   * replicas may have competed.
   */
  void endAttempt(Waiter waiter, boolean hasWon) {
    waiter.isTrying = false;
    for (Source source : waiter.sources()) {
      Line line = line(waiter, source);
      line.idle.add(waiter);
      line.reserved -= waiter.request().demand();
      line.hasWon = hasWon;
    }
  }

  // ---------------------------------------------------------------- elements

  /**
   * Picks the next waiting clients for the key's unreserved elements, marks their attempts as
   * begun, and returns those clients.
   *
   * @param only the one source to serve, or empty for all sources of the key
   */
  List<Waiter> next(DatabaseKey key, Optional<Source> only, ToLongFunction<Source> supply) {
    List<Waiter> next = new ArrayList<>();
    Map<Source, Line> ofKey = linesOf(key);
    for (Source source : only.map(Collections::singleton).orElse(ofKey.keySet())) {
      Line line = ofKey.get(source);
      if (line == null || line.idle.isEmpty()) {
        continue;
      }
      long elements = supply.applyAsLong(source);
      if (elements == 0 && line.yielding.isPresent()) { // another replica has taken it
        endYield(line, Math.max(FIRST_YIELD_MS, line.yieldMs / 2));
      }
      while (!line.idle.isEmpty() && mayTake(key, line, elements - line.reserved)) {
        Waiter first = line.idle.pollFirst();
        if (first.client().presence() == Presence.SILENT && !first.request().onlyReads()) {
          silent.add(first);
        } else if (!first.hasLeft()) {
          beginAttempt(first);
          next.add(first);
        }
      }
    }
    return next;
  }

  /**
   * Returns whether a client may try for an element now. The back-off applies only if exactly one
   * unreserved element is left.
   */
  private boolean mayTake(DatabaseKey key, Line line, long elements) {
    if (elements != 1) {
      return elements > 0;
    }
    if (line.yielding.isEmpty() && line.hasWon && line.othersMissed) {
      Runnable resume =
          () -> {
            endYield(line, Math.min(MAX_YIELD_MS, 2 * line.yieldMs));
            offer.accept(key);
          };
      line.yielding = Optional.of(timers.after(line.yieldMs, resume));
    }
    line.othersMissed = false;
    return line.yielding.isEmpty();
  }

  private void endYield(Line line, long nextMs) {
    line.yielding.ifPresent(timers::cancel);
    line.yielding = Optional.empty();
    line.yieldMs = nextMs;
    line.hasWon = false;
  }

  /** Requeues the clients that were skipped as unresponsive, and returns their keys. */
  List<DatabaseKey> recallSilent() {
    List<DatabaseKey> keys = new ArrayList<>();
    for (Waiter waiter : silent) {
      for (Source source : waiter.sources()) {
        line(waiter, source).idle.add(waiter);
        keys.add(waiter.keyOf(source));
      }
    }
    silent.clear();
    return keys;
  }

  /** Records that a client of another replica has found nothing at this key. */
  void missed(DatabaseKey key) {
    linesOf(key).values().forEach(line -> line.othersMissed = true);
  }

  /** Forgets lines that have been empty for a while. */
  void sweep() {
    for (Map<Source, Line> ofKey : lines.values()) {
      ofKey.values().removeIf(line -> line.clients == 0 && ++line.emptySweeps > REMEMBERED_SWEEPS);
    }
    lines.values().removeIf(Map::isEmpty);
  }
}
