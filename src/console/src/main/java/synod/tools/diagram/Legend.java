package synod.tools.diagram;

import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/** Draws the legend of a diagram: the messages, marks and signs that occur in it. */
final class Legend {
  private static final double LINE = 19;
  private static final double SAMPLE = 34;
  private static final double LETTER = 5.6;
  private static final double INDENT = 14;

  private final double width;
  private final Svg svg;
  private double x = INDENT;
  private double y;

  Legend(Svg svg, double y, double width) {
    this.svg = svg;
    this.y = y;
    this.width = width;
  }

  void draw(List<Entry> shown, boolean hasLeader) {
    TreeSet<String> kinds = new TreeSet<>();
    TreeSet<EventMark.Shape> shapes = new TreeSet<>();
    for (Entry entry : shown) {
      entry.fact().message().ifPresent(said -> kinds.add(MessageStyle.of(said.kind()).kind()));
      if (entry.fact() instanceof Fact.Happened happened) {
        shapes.add(EventMark.of(happened).shape());
      }
    }
    MessageStyle.all().stream().filter(style -> kinds.contains(style.kind())).forEach(this::arrow);
    shapes.forEach(this::mark);
    if (shown.stream().anyMatch(entry -> entry.fact() instanceof Fact.Synced)) {
      sync();
    }
    if (hasLeader) {
      leads();
    }
    if (shown.stream().anyMatch(Legend::isOfAProcess)) {
      deadProcess();
    }
    if (shown.stream().anyMatch(entry -> entry.fact() instanceof Fact.Lost)) {
      lostMessage();
    }
    if (shown.stream().anyMatch(entry -> entry.fact() instanceof Fact.Dropped)) {
      Point full = next(18, "dropped: the mailbox was full");
      Arrows.noEntry(svg, new Point(full.x() + 8, full.y() - 4));
    }
  }

  private static boolean isOfAProcess(Entry entry) {
    return entry.fact() instanceof Fact.Happened event && event.role().equals("process");
  }

  private void arrow(MessageStyle style) {
    Point at = next(SAMPLE, style.meaning());
    svg.path(
        String.format(Locale.ROOT, "M%.1f %.1fh%.1f", at.x(), at.y() - 4, SAMPLE),
        "k k-" + style.kind());
  }

  private void mark(EventMark.Shape shape) {
    Point at = next(18, shape.meaning());
    svg.group("e e-" + shape.kind(), shape.meaning());
    shape.draw(svg, new Point(at.x() + 8, at.y() - 4));
    svg.endGroup();
  }

  private void sync() {
    Point bar = next(18, "disk synced");
    svg.box(new Point(bar.x() + 2, bar.y() - 6), new Point(bar.x() + 14, bar.y() - 2), "sync");
  }

  private void leads() {
    Point leads = next(18, "leads");
    svg.box(
        new Point(leads.x(), leads.y() - 10), new Point(leads.x() + 16, leads.y() + 2), "leads");
  }

  private void deadProcess() {
    Point dead = next(18, "process dead");
    svg.box(new Point(dead.x(), dead.y() - 10), new Point(dead.x() + 16, dead.y() + 2), "dead");
  }

  private void lostMessage() {
    Point lost = next(18, "lost message");
    svg.path(
        String.format(Locale.ROOT, "M%.1f %.1fl10 10m0 -10l-10 10", lost.x() + 3, lost.y() - 9),
        "cross");
  }

  /** Writes the text, and returns the place for a sign before it. */
  private Point next(double sign, String text) {
    double needed = sign + 6 + text.length() * LETTER + 18;
    if (x > INDENT && x + needed > width) {
      x = INDENT;
      y += LINE;
    }
    Point at = new Point(x, y);
    svg.text(new Point(x + sign + 6, y), text, "key");
    x += needed;
    return at;
  }

  /** The baseline below the legend. */
  double bottom() {
    return y + LINE;
  }
}
