package synod.waiting;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.base.DatabaseKey;
import synod.commands.table.Wait.Source;
import synod.waiting.WaitingLine.Place;

/**
 * Decides which blocked clients make the next attempts. Each source, such as a list or a consumer
 * group, has a {@link WaitingLine} in the order of arrival. A client keeps its position after a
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

  private final Map<DatabaseKey, OfKey> lines = new LinkedHashMap<>();
  private final Set<Waiter> silent = new LinkedHashSet<>();
  private final Timers timers;
  private final Consumer<DatabaseKey> offer;
  private long arrivals;
  private long keysWithClients;

  /** The lines of one key. */
  private static final class OfKey {
    private final Map<Source, WaitingLine> bySource = new LinkedHashMap<>(2);
    private int linesWithClients;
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
    return keysWithClients;
  }

  Collection<WaitingLine> of(DatabaseKey key) {
    OfKey ofKey = lines.get(key);
    return ofKey == null ? List.of() : ofKey.bySource.values();
  }

  // ---------------------------------------------------------------- clients

  void add(Waiter waiter, List<Source> sources) {
    waiter.arrival = arrivals++;
    for (Source source : sources) {
      DatabaseKey key = new DatabaseKey(waiter.request().database(), source.key());
      OfKey ofKey = lines.computeIfAbsent(key, unseen -> new OfKey());
      WaitingLine line = ofKey.bySource.get(source);
      if (line == null) {
        line = new WaitingLine(key, source, FIRST_YIELD_MS);
        ofKey.bySource.put(source, line);
      }
      if (!line.endsWith(waiter)) {
        waiter.places.add(line.join(waiter));
        if (line.clients == 1 && ofKey.linesWithClients++ == 0) {
          keysWithClients++;
        }
      }
    }
  }

  /** Removes a client from its lines. It must have no attempt in progress. */
  void remove(Waiter waiter) {
    silent.remove(waiter);
    for (Place place : waiter.places) {
      place.setIdle(false);
      if (--place.line().clients == 0) {
        hasEmptied(place.line());
      }
    }
  }

  private void hasEmptied(WaitingLine line) {
    OfKey ofKey = Objects.requireNonNull(lines.get(line.key));
    if (--ofKey.linesWithClients == 0) {
      keysWithClients--;
    }
    if (!line.hasWon) {
      ofKey.bySource.remove(line.source);
    }
    if (ofKey.bySource.isEmpty()) {
      lines.remove(line.key);
    }
  }

  void beginAttempt(Waiter waiter) {
    waiter.isTrying = true;
    silent.remove(waiter);
    for (Place place : waiter.places) {
      place.setIdle(false);
      place.line().reserved += waiter.request().demand();
    }
  }

  /**
   * Returns the client to its lines. {@code hasWon} is true if it took an element for which other
   * replicas may have competed.
   */
  void endAttempt(Waiter waiter, boolean hasWon) {
    waiter.isTrying = false;
    for (Place place : waiter.places) {
      place.setIdle(true);
      place.line().reserved -= waiter.request().demand();
      place.line().hasWon = hasWon;
    }
  }

  // ---------------------------------------------------------------- elements

  /**
   * Picks the next waiting clients for the unreserved ones of so many elements, marks their
   * attempts as begun, and returns those clients.
   */
  List<Waiter> next(WaitingLine line, long elements) {
    List<Waiter> next = new ArrayList<>();
    if (elements == 0 && line.yielding.isPresent()) { // another replica has taken it
      endYield(line, Math.max(FIRST_YIELD_MS, line.yieldMs / 2));
    }
    while (line.hasIdle() && mayTake(line, elements - line.reserved)) {
      Waiter first = line.pick();
      if (first.client().isSilent() && !first.request().onlyReads()) {
        silent.add(first);
      } else if (!first.hasLeft()) {
        beginAttempt(first);
        next.add(first);
      }
    }
    return next;
  }

  /**
   * Returns whether a client may try for an element now. The back-off applies only if exactly one
   * unreserved element is left.
   */
  private boolean mayTake(WaitingLine line, long elements) {
    if (elements != 1) {
      return elements > 0;
    }
    if (line.yielding.isEmpty() && line.hasWon && line.othersMissed) {
      Runnable resume =
          () -> {
            endYield(line, Math.min(MAX_YIELD_MS, 2 * line.yieldMs));
            offer.accept(line.key);
          };
      line.yielding = Optional.of(timers.after(line.yieldMs, resume));
    }
    line.othersMissed = false;
    return line.yielding.isEmpty();
  }

  private void endYield(WaitingLine line, long nextMs) {
    line.yielding.ifPresent(timers::cancel);
    line.yielding = Optional.empty();
    line.yieldMs = nextMs;
    line.hasWon = false;
  }

  /** Requeues the clients that were skipped as unresponsive, and returns their keys. */
  List<DatabaseKey> recallSilent() {
    List<DatabaseKey> keys = new ArrayList<>();
    for (Waiter waiter : silent) {
      for (Place place : waiter.places) {
        place.setIdle(true);
        keys.add(place.line().key);
      }
    }
    silent.clear();
    return keys;
  }

  /** Records that a client of another replica has found nothing at this key. */
  void missed(DatabaseKey key) {
    of(key).forEach(line -> line.othersMissed = true);
  }

  /** Forgets lines that have been empty for a while. */
  void sweep() {
    for (OfKey ofKey : lines.values()) {
      ofKey
          .bySource
          .values()
          .removeIf(line -> line.clients == 0 && ++line.emptySweeps > REMEMBERED_SWEEPS);
    }
    lines.values().removeIf(ofKey -> ofKey.bySource.isEmpty());
  }
}
