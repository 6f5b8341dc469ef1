package synod.tools.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;

/**
 * Computes how far down each item of a diagram stands. The order of the entries makes the height,
 * and not their time: a long wait takes no space, and a receipt always stands below its sending.
 */
final class VerticalLayout {
  private static final double STEP = 2.5;
  private static final double LABELLED = 16;
  private static final double PLAIN = 8;
  private static final double SLOPE = 18;
  private static final double SLOPE_INSIDE = 10;
  private static final double FOLD = 30;
  private static final double PAUSE = 22;
  private static final double HEADER = 46;
  private static final double PAGE = 1_400;

  /** A wait that the diagram mentions, in microseconds. */
  private static final long LONG_PAUSE = 15_000;

  private final List<Double> ys = new ArrayList<>();
  private final TreeMap<Double, Long> pauses = new TreeMap<>();
  private final List<Double> headers = new ArrayList<>();
  private final TreeMap<Integer, Double> lastOfReplica = new TreeMap<>();
  private final TreeMap<String, Double> sentAt = new TreeMap<>();
  private double y;
  private double nextHeader;
  private long micros = Long.MIN_VALUE;
  private String burst = "";

  /** Something with a height of its own. */
  sealed interface Item {
    record Single(Entry entry) implements Item {}

    /** A line in the place of exchanges that are not drawn. */
    record Folded(String text) implements Item {}

    /** In their order, with a line in the place of exchanges that look like the one before. */
    static List<Item> of(List<Entry> entries) {
      Folds folds = Folds.of(entries);
      List<Item> items = new ArrayList<>();
      for (int i = 0; i < entries.size(); i++) {
        if (!folds.leavesOut(i)) {
          items.add(new Single(entries.get(i)));
        }
        folds.after(i).ifPresent(fold -> items.add(folded(fold)));
      }
      return items;
    }

    private static Folded folded(Folds.Fold fold) {
      return new Folded(
          String.format(
              Locale.ROOT,
              "%d more exchanges like it: slots %d\u2013%d, %d messages",
              fold.exchanges(),
              fold.from(),
              fold.to(),
              fold.messages()));
    }
  }

  VerticalLayout(List<Item> items, double top) {
    y = top;
    nextHeader = top + PAGE;
    for (Item item : items) {
      if (item instanceof Item.Single single) {
        add(single.entry());
      } else {
        addFolded();
      }
    }
  }

  double y(int item) {
    return ys.get(item);
  }

  double bottom() {
    return y + PLAIN;
  }

  /** Long pauses in microseconds, by the height at which they are mentioned. */
  Map<Double, Long> pauses() {
    return pauses;
  }

  /** The heights at which the names of the replicas are repeated. */
  List<Double> headers() {
    return headers;
  }

  private void addFolded() {
    y += FOLD;
    ys.add(y - FOLD / 2 + 5);
    lastOfReplica.replaceAll((replica, last) -> y - PLAIN);
    burst = "";
  }

  private void add(Entry entry) {
    addPause(entry);
    String next = burstOf(entry);
    if (next.isEmpty() || !next.equals(burst)) {
      y = nextY(entry);
    }
    burst = next;
    lastOfReplica.put(entry.replica(), y);
    if (entry.fact() instanceof Fact.Sent sent) {
      sentAt.putIfAbsent(sent.id(), y);
    }
    ys.add(y);
  }

  /** Equal messages that a role sends at the same moment start from one point. */
  private static String burstOf(Entry entry) {
    return entry.fact() instanceof Fact.Sent sent
        ? entry.replica() + sent.said().from() + sent.said().kind() + entry.micros()
        : "";
  }

  private double nextY(Entry entry) {
    double least = y + STEP;
    least = Math.max(least, lastOfReplica.getOrDefault(entry.replica(), 0.0) + gap(entry.fact()));
    if (entry.fact() instanceof Fact.Arrived arrived) {
      double slope = arrived.from() == entry.replica() ? SLOPE_INSIDE : SLOPE;
      least = Math.max(least, sentAt.getOrDefault(arrived.id(), y - slope) + slope);
    }
    return least;
  }

  private static double gap(Fact fact) {
    boolean labelled =
        fact instanceof Fact.Arrived
            || (fact instanceof Fact.Happened event && !EventMark.of(event).label().isEmpty());
    return labelled ? LABELLED : PLAIN;
  }

  private void addPause(Entry entry) {
    long waited = micros == Long.MIN_VALUE ? 0 : entry.micros() - micros;
    micros = Math.max(micros, entry.micros());
    if (waited >= LONG_PAUSE) {
      pauses.put(y + PAUSE / 2 + 3, waited);
      y += PAUSE;
      burst = "";
    }
    if (y > nextHeader) {
      headers.add(y + HEADER / 2);
      y += HEADER;
      nextHeader = y + PAGE;
      burst = "";
    }
  }
}
