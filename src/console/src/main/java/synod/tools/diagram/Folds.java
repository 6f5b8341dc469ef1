package synod.tools.diagram;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;

/**
 * Finds runs of exchanges that look alike. A view shows the first exchange of a run and leaves out
 * the others.
 *
 * <p>The exchange of a slot is its accepts, the answers to them, and the event that it was chosen.
 * Two exchanges look alike if the same replicas exchanged the same messages at the same ballot, in
 * any order, and the same messages were lost. A run consists of consecutive slots, and nothing else
 * happens in it.
 */
final class Folds {
  /** Fewer exchanges are read as fast as a line that counts them. */
  private static final int MIN = 3;

  /** The messages whose pattern has to be the same. */
  private static final List<String> EXCHANGE = List.of("accept", "accepted");

  /** Messages that do not end a run. */
  private static final List<String> PLAIN =
      List.of(
          "accept",
          "accepted",
          "chosen",
          "slot-chosen",
          "applied",
          "submit",
          "read",
          "read-index",
          "confirm",
          "confirmed");

  /** A dead or slow replica loses these in every exchange, so their loss does not end a run. */
  private static final List<String> MAY_BE_LOST = List.of("accept", "accepted", "chosen");

  private static final List<String> PLAIN_EVENTS =
      List.of(
          "Proposed", "Accepted", "SlotChosen", "Applied", "ReadRound", "ReadsRide", "Truncated");

  private final List<Entry> entries;
  private final TreeMap<Long, Exchange> exchanges = new TreeMap<>();

  /** For each entry, how many earlier ones end a run. */
  private final int[] breaks;

  private final BitSet leftOut = new BitSet();

  /** The folds, by the entry after which they are shown. */
  private final Map<Integer, Fold> folds = new TreeMap<>();

  /** The slots that are left out, and how many messages were sent for them. */
  record Fold(long from, long to, int messages) {
    long exchanges() {
      return to - from + 1;
    }
  }

  /** The plain entries of a slot, and the pattern of its exchange. */
  private static final class Exchange {
    private final List<Integer> places = new ArrayList<>();
    private final TreeMap<String, Integer> pattern = new TreeMap<>();
    private int first;
    private int last;

    void add(int place, Entry entry) {
      places.add(place);
      String part = partOf(entry);
      if (!part.isEmpty()) {
        first = pattern.isEmpty() ? place : first;
        last = place;
        pattern.merge(part, 1, Integer::sum);
      }
    }

    boolean isLike(Exchange that) {
      return !pattern.isEmpty() && pattern.equals(that.pattern);
    }

    /** The last entry of the slot up to that place. */
    int lastUpTo(int place) {
      return places.stream().filter(each -> each <= place).reduce(last, Math::max);
    }
  }

  private Folds(List<Entry> entries) {
    this.entries = entries;
    this.breaks = new int[entries.size() + 1];
    for (int i = 0; i < entries.size(); i++) {
      Fact fact = entries.get(i).fact();
      breaks[i + 1] = breaks[i] + (isPlain(fact) ? 0 : 1);
      if (isPlain(fact) && fact.slot() > 0) {
        exchanges.computeIfAbsent(fact.slot(), slot -> new Exchange()).add(i, entries.get(i));
      }
    }
  }

  /** Folds the entries that a view shows, in their order. */
  static Folds of(List<Entry> shown) {
    Folds found = new Folds(shown);
    Long from = found.exchanges.isEmpty() ? null : found.exchanges.firstKey();
    while (from != null) {
      long to = found.lastLike(from);
      if (to - from >= MIN) {
        found.fold(from, to);
      }
      from = found.exchanges.higherKey(to);
    }
    return found;
  }

  boolean leavesOut(int place) {
    return leftOut.get(place);
  }

  /** The fold that stands after this entry, if there is one. */
  Optional<Fold> after(int place) {
    return Optional.ofNullable(folds.get(place));
  }

  // ---------------------------------------------------------------- exchanges that look alike

  private static boolean isPlain(Fact fact) {
    if (fact instanceof Fact.Happened happened) {
      return PLAIN_EVENTS.contains(happened.kind());
    }
    boolean gone = fact instanceof Fact.Lost || fact instanceof Fact.Dropped;
    List<String> plain = gone ? MAY_BE_LOST : PLAIN;
    return fact.message().map(said -> plain.contains(said.kind())).orElse(true);
  }

  /** The part of the pattern that the entry is; empty if it is not in the exchange itself. */
  private static String partOf(Entry entry) {
    if (entry.fact() instanceof Fact.Happened happened) {
      return happened.kind().equals("SlotChosen") ? entry.replica() + happened.ballot() : "";
    }
    return entry.fact() instanceof Fact.OfMessage fact && EXCHANGE.contains(fact.said().kind())
        ? entry.replica() + text(fact)
        : "";
  }

  private static String text(Fact.OfMessage fact) {
    MessageSummary said = fact.said();
    return fact.getClass().getSimpleName() + fact.peer() + said.kind() + said.ballot();
  }

  private Exchange exchange(long slot) {
    return exchanges.getOrDefault(slot, new Exchange());
  }

  private long lastLike(long from) {
    long to = from;
    while (exchange(to + 1).isLike(exchange(from))
        && isUnbroken(exchange(from), exchange(to + 1))) {
      to++;
    }
    return to;
  }

  private boolean isUnbroken(Exchange one, Exchange other) {
    int first = Math.min(one.first, other.first);
    int last = Math.max(one.last, other.last);
    return breaks[first] == breaks[last + 1];
  }

  // ---------------------------------------------------------------- folding

  /** Leaves out all exchanges after the first, and other messages of that time. */
  private void fold(long from, long to) {
    BitSet out = new BitSet();
    exchanges
        .subMap(from, false, to, true)
        .values()
        .forEach(exchange -> exchange.places.forEach(out::set));
    int end = exchange(to).last;
    addMeanwhile(exchange(from).last + 1, end, out);
    int messages =
        (int) out.stream().filter(i -> entries.get(i).fact() instanceof Fact.Sent).count();
    leftOut.or(out);
    folds.put(exchange(from).lastUpTo(end), new Fold(from + 1, to, messages));
  }

  /** Adds syncs, and commands and reads that were sent and received between the two entries. */
  private void addMeanwhile(int begin, int end, BitSet out) {
    TreeMap<String, Integer> ends = new TreeMap<>();
    for (int i = begin; i <= end; i++) {
      id(entries.get(i).fact()).ifPresent(id -> ends.merge(id, 1, Integer::sum));
    }
    for (int i = begin; i <= end; i++) {
      Fact fact = entries.get(i).fact();
      boolean whole = id(fact).map(id -> ends.getOrDefault(id, 0) > 1).orElse(true);
      if (fact.slot() == 0 && whole) {
        out.set(i);
      }
    }
  }

  private static Optional<String> id(Fact fact) {
    return fact instanceof Fact.OfMessage message ? Optional.of(message.id()) : Optional.empty();
  }
}
