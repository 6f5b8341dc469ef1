package synod.tools.diagram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;

/**
 * Merges the entries of several replicas into one order.
 *
 * <ol>
 *   <li>The entries of a replica stay in the order of their places.
 *   <li>The receipt of a message stands after its sending (Lamport, Time, Clocks, and the Ordering
 *       of Events, 1978).
 *   <li>Otherwise the times decide, after {@link ClockOffsets} has corrected them. Times in the
 *       result are those of the first replica's clock. They never fall, and a receipt is later than
 *       its sending.
 * </ol>
 */
public final class Merge {
  private final ClockOffsets offsets;

  /** The entries of each replica that are not merged yet. */
  private final TreeMap<Integer, Deque<Entry>> waiting = new TreeMap<>();

  /** Messages whose sending is not merged yet. */
  private final TreeSet<String> toBeSent = new TreeSet<>();

  private final Map<String, Long> sentAt = new TreeMap<>();
  private final Map<Integer, Long> lastAt = new TreeMap<>();

  private Merge(List<Entry> entries) {
    this.offsets = ClockOffsets.of(entries);
    List<Entry> ordered = new ArrayList<>(entries);
    ordered.sort(Comparator.comparingInt(Entry::replica).thenComparingLong(Entry::place));
    for (Entry entry : ordered) {
      waiting.computeIfAbsent(entry.replica(), replica -> new ArrayDeque<>()).add(entry);
      if (entry.fact() instanceof Fact.Sent sent) {
        toBeSent.add(sent.id());
      }
    }
  }

  /** Returns the entries in one order, with corrected times. */
  public static List<Entry> of(List<Entry> entries) {
    Merge merge = new Merge(entries);
    List<Entry> merged = new ArrayList<>(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      merged.add(merge.next());
    }
    return merged;
  }

  private Entry next() {
    Entry first = earliest(true);
    waiting.getOrDefault(first.replica(), new ArrayDeque<>()).removeFirst();
    waiting.values().removeIf(Deque::isEmpty);
    lastAt.put(first.replica(), first.micros());
    if (first.fact() instanceof Fact.Sent sent) {
      toBeSent.remove(sent.id());
      sentAt.putIfAbsent(sent.id(), first.micros());
    }
    return first;
  }

  /** The trace is inconsistent if no entry is ready. Then the times alone decide. */
  private Entry earliest(boolean ready) {
    return waiting.values().stream()
        .map(Deque::element)
        .filter(head -> !ready || isReady(head))
        .map(this::timed)
        .min(Comparator.comparingLong(Entry::micros).thenComparingInt(Entry::replica))
        .orElseGet(() -> earliest(false));
  }

  private boolean isReady(Entry head) {
    return !(head.fact() instanceof Fact.Arrived arrived && toBeSent.contains(arrived.id()));
  }

  private Entry timed(Entry head) {
    long at = offsets.corrected(head);
    at = Math.max(at, lastAt.getOrDefault(head.replica(), Long.MIN_VALUE));
    if (head.fact() instanceof Fact.Arrived arrived && sentAt.containsKey(arrived.id())) {
      at = Math.max(at, sentAt.getOrDefault(arrived.id(), at) + 1);
    }
    return new Entry(head.replica(), head.place(), at, head.fact());
  }

  /**
   * How far the clock of each replica is ahead of the first one's, as estimated from the messages.
   *
   * <p>The fastest message from a to b took no negative time. This gives an upper bound for how far
   * b's clock is ahead of a's, and the fastest message back gives a lower bound. The estimate is
   * the middle, as in NTP. If messages went in one direction only, the fastest one is taken to need
   * no time.
   */
  private static final class ClockOffsets {
    private final Map<Integer, Long> ahead = new TreeMap<>();

    private ClockOffsets() {}

    private record Direction(int from, int to) implements Comparable<Direction> {
      @Override
      public int compareTo(Direction that) {
        return from != that.from ? Integer.compare(from, that.from) : Integer.compare(to, that.to);
      }
    }

    static ClockOffsets of(List<Entry> entries) {
      ClockOffsets offsets = new ClockOffsets();
      Map<Direction, Long> fastest = fastest(entries);
      TreeSet<Integer> unset = new TreeSet<>();
      entries.forEach(entry -> unset.add(entry.replica()));
      while (!unset.isEmpty()) {
        Optional<Direction> link = offsets.closest(fastest);
        if (link.isPresent()) {
          Direction direction = link.get();
          long start = offsets.ahead.getOrDefault(direction.from(), 0L);
          offsets.ahead.put(direction.to(), start + difference(fastest, direction));
          unset.remove(direction.to());
        } else {
          offsets.ahead.put(unset.first(), 0L);
          unset.remove(unset.first());
        }
      }
      return offsets;
    }

    private static Map<Direction, Long> fastest(List<Entry> entries) {
      Map<String, Entry> sent = new TreeMap<>();
      for (Entry entry : entries) {
        if (entry.fact() instanceof Fact.Sent fact) {
          sent.putIfAbsent(fact.id(), entry);
        }
      }
      Map<Direction, Long> fastest = new TreeMap<>();
      for (Entry entry : entries) {
        if (entry.fact() instanceof Fact.Arrived fact && sent.containsKey(fact.id())) {
          Entry from = sent.getOrDefault(fact.id(), entry);
          long took = entry.micros() - from.micros();
          fastest.merge(new Direction(from.replica(), entry.replica()), took, Math::min);
        }
      }
      return fastest;
    }

    /** The pair of a known and an unknown clock whose difference has the closest bounds. */
    private Optional<Direction> closest(Map<Direction, Long> fastest) {
      TreeSet<Direction> directions = new TreeSet<>();
      for (Direction direction : fastest.keySet()) {
        directions.add(direction);
        directions.add(new Direction(direction.to(), direction.from()));
      }
      return directions.stream()
          .filter(direction ->
              ahead.containsKey(direction.from()) && !ahead.containsKey(direction.to()))
          .min(Comparator.comparingLong(direction -> uncertainty(fastest, direction)));
    }

    /** The distance between the bounds. */
    private static long uncertainty(Map<Direction, Long> fastest, Direction direction) {
      Long there = fastest.get(direction);
      Long back = fastest.get(new Direction(direction.to(), direction.from()));
      return there == null || back == null ? Long.MAX_VALUE : there + back;
    }

    private static long difference(Map<Direction, Long> fastest, Direction direction) {
      Long there = fastest.get(direction);
      Long back = fastest.get(new Direction(direction.to(), direction.from()));
      if (there != null && back != null) {
        return (there - back) / 2;
      }
      return there != null ? there : back != null ? -back : 0;
    }

    /** The time of the entry by the first replica's clock. */
    long corrected(Entry entry) {
      return entry.micros() - ahead.getOrDefault(entry.replica(), 0L);
    }
  }
}
