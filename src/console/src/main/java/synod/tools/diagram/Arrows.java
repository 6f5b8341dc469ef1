package synod.tools.diagram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.MessageSummary;
import synod.tools.diagram.Diagram.TimeScale;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * Draws the messages of a diagram as arrows, and their labels above all arrows. An arrow shows if
 * its message was lost, dropped, doubled or sent again.
 */
final class Arrows {
  private final Svg svg;
  private final Lanes lanes;
  private final TimeScale times;
  private final TreeMap<String, Start> starts = new TreeMap<>();
  private final Labels labels = new Labels();

  /** Messages that have arrived, or were lost. */
  private final TreeSet<String> ended = new TreeSet<>();

  private final TreeSet<String> contents = new TreeSet<>();

  /** The start of an arrow. {@code again}: the same was sent before. */
  private record Start(Entry entry, Fact.Sent sent, Point at, boolean again) {}

  /** The title is the tooltip. */
  private record Arrow(Point from, Point to, String kind, String title) {
    Point at(double part) {
      return new Point(
          from.x() + part * (to.x() - from.x()), from.y() + part * (to.y() - from.y()));
    }
  }

  Arrows(Svg svg, Lanes lanes, TimeScale times) {
    this.svg = svg;
    this.lanes = lanes;
    this.times = times;
  }

  void draw(Entry entry, double y) {
    if (entry.fact() instanceof Fact.Sent sent) {
      Point at = new Point(lanes.x(entry.replica(), sent.said().from()), y);
      starts.put(sent.id(), new Start(entry, sent, at, !contents.add(content(entry, sent))));
    } else if (entry.fact() instanceof Fact.Received received) {
      receive(entry, received, y);
    } else if (entry.fact() instanceof Fact.Dropped dropped) {
      drop(entry, dropped, y);
    } else if (entry.fact() instanceof Fact.Lost lost) {
      lose(lost, y);
    }
  }

  /** Equal for a message that is sent again. */
  private static String content(Entry entry, Fact.Sent sent) {
    MessageSummary message = sent.said();
    boolean named = message.slot() > 0 && !message.ballot().isEmpty();
    return List.of(entry.replica(), sent.to(), message.kind(), message.ballot(), message.slot())
        + (named ? "" : message.text());
  }

  private void receive(Entry entry, Fact.Received received, double y) {
    Point to = new Point(lanes.x(entry.replica(), received.said().to()), y);
    Start start = starts.get(received.id());
    if (start == null) {
      receiveUnsent(entry, received, to);
      return;
    }
    boolean twice = !ended.add(received.id());
    String title =
        title(start, "received " + times.of(entry.micros()) + (twice ? ", doubled" : ""));
    String note = twice ? " doubled" : start.again() ? " again" : "";
    String kind = (twice ? "twice " : start.again() ? "again " : "") + kind(received.said());
    Arrow arrow = new Arrow(start.at(), to, kind, title);
    svg.group("m", title);
    line(arrow);
    svg.endGroup();
    if (received.from() != entry.replica()) {
      label(arrow, entry.replica(), fitting(received.said(), note), received.said());
    } else if (twice || start.again()) {
      labels.put(new Point(to.x() + 4, to.y() + 8), note.trim(), colour(received.said()));
    }
  }

  /** The label, without the value if the space between two lanes is too narrow for it. */
  private String fitting(MessageSummary said, String note) {
    String whole = MessageStyle.label(said) + note;
    return whole.length() * Labels.LETTER <= lanes.gutter()
        ? whole
        : MessageStyle.shortLabel(said) + note;
  }

  /** The sending is not in the trace, so the arrow begins at the edge of the lane. */
  private void receiveUnsent(Entry entry, Fact.Received received, Point to) {
    String title = MessageStyle.label(received.said()) + ": sent before the trace began";
    svg.group("m", title);
    line(new Arrow(before(entry, received, to), to, "before " + kind(received.said()), title));
    svg.endGroup();
  }

  private static Point before(Entry entry, Fact.Arrived arrived, Point to) {
    boolean toTheRight = arrived.from() <= entry.replica();
    return new Point(to.x() + (toTheRight ? -30 : 30), to.y() - 8);
  }

  /** The arrow ends in a no-entry sign at the lane. */
  private void drop(Entry entry, Fact.Dropped dropped, double y) {
    Point to = new Point(lanes.x(entry.replica(), dropped.said().to()), y);
    Start start = starts.get(dropped.id());
    ended.add(dropped.id());
    String fate = "dropped " + times.of(entry.micros()) + ": the mailbox was full";
    String text = MessageStyle.shortLabel(dropped.said());
    String title =
        start == null ? text + ": sent before the trace began, " + fate : title(start, fate);
    Point from = start == null ? before(entry, dropped, to) : start.at();
    Arrow arrow = new Arrow(from, to, "dropped " + kind(dropped.said()), title);
    svg.group("m", title);
    line(arrow);
    noEntry(svg, to);
    svg.endGroup();
    if (start == null || dropped.from() == entry.replica()) {
      labels.put(new Point(to.x() + 8, to.y() + 9), text + " dropped", colour(dropped.said()));
    } else {
      label(arrow, entry.replica(), text + " dropped", dropped.said());
    }
  }

  static void noEntry(Svg svg, Point at) {
    svg.path(
        String.format(
            Locale.ROOT, "M%.1f %.1fm-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0m2.5 0h7", at.x(), at.y()),
        "full");
  }

  private void lose(Fact.Lost lost, double y) {
    Start start = starts.get(lost.id());
    if (start == null || !ended.add(lost.id())) {
      return;
    }
    Point aim = new Point(lanes.x(lost.to(), lost.said().to()), Math.max(y, start.at().y() + 18));
    String title = title(start, "lost");
    Arrow whole = new Arrow(start.at(), aim, "lost " + kind(lost.said()), title);
    Point end = whole.at(lostAt(whole, lost.to()));
    svg.group("m", title);
    line(new Arrow(start.at(), end, whole.kind(), title));
    svg.path(
        String.format(Locale.ROOT, "M%.1f %.1fm-5 -5l10 10m0 -10l-10 10", end.x(), end.y()),
        "cross");
    svg.endGroup();
    String text = fitting(lost.said(), (start.again() ? " again" : "") + " lost");
    if (start.at().x() == aim.x() || start.entry().replica() == lost.to()) {
      labels.put(new Point(end.x() + 8, end.y() + 9), text, colour(lost.said()));
    } else {
      label(whole, lost.to(), text, lost.said());
    }
  }

  /** The part of the way at which the arrow ends, before the lane that it does not reach. */
  private double lostAt(Arrow whole, int to) {
    double width = whole.to().x() - whole.from().x();
    double before = width > 0 ? lanes.left(to) - 10 : lanes.right(to) + 10;
    double part = width == 0 ? 1 : (before - whole.from().x()) / width;
    return part > 0 && part < 1 ? part : 0.5;
  }

  /** Draws the messages without a receipt in the trace, and then all labels. */
  void finish(double bottom) {
    for (Start start : starts.values()) {
      if (ended.add(start.sent().id())) {
        leaveOpen(start, bottom);
      }
    }
    labels.draw(svg);
  }

  private void leaveOpen(Start start, double bottom) {
    Fact.Sent sent = start.sent();
    Point aim = new Point(lanes.x(sent.to(), sent.said().to()), start.at().y() + 24);
    String title = title(start, "its receipt was not recorded");
    Arrow whole = new Arrow(start.at(), aim, "open " + kind(sent.said()), title);
    Point end = whole.at(0.4);
    svg.group("m", title);
    line(new Arrow(start.at(), new Point(end.x(), Math.min(end.y(), bottom)), whole.kind(), title));
    svg.endGroup();
  }

  private String title(Start start, String fate) {
    MessageSummary message = start.sent().said();
    return String.format(
        Locale.ROOT,
        "%s, %d %s \u2192 %d %s: %s; sent %s, %s%s",
        MessageStyle.label(message),
        start.entry().replica(),
        message.from(),
        start.sent().to(),
        message.to(),
        message.text(),
        times.of(start.entry().micros()),
        fate,
        start.again() ? "; said before" : "");
  }

  private static String kind(MessageSummary said) {
    return "k k-" + MessageStyle.of(said.kind()).kind();
  }

  private static String colour(MessageSummary said) {
    return "t-" + MessageStyle.of(said.kind()).kind();
  }

  private void line(Arrow arrow) {
    svg.path(
        String.format(
            Locale.ROOT,
            "M%.1f %.1fL%.1f %.1f",
            arrow.from().x(),
            arrow.from().y(),
            arrow.to().x(),
            arrow.to().y()),
        arrow.kind());
  }

  /** Puts the label below the arrow, beside the lane in which it ends. */
  private void label(Arrow arrow, int replica, String text, MessageSummary said) {
    boolean toTheRight = arrow.to().x() > arrow.from().x();
    double x = toTheRight ? lanes.left(replica) - 4 : lanes.right(replica) + 4;
    double part = (x - arrow.from().x()) / (arrow.to().x() - arrow.from().x());
    Point at = new Point(x, arrow.at(part).y() + 10);
    labels.put(at, text, (toTheRight ? "end " : "") + colour(said));
  }

  /** The labels of the arrows. A label moves down if it would cover one of the last few. */
  private static final class Labels {
    private static final double HEIGHT = 10.5;
    private static final double LETTER = 5.3;
    private static final int TRIES = 4;
    private static final int COMPARED = 16;

    private final List<Label> labels = new ArrayList<>();
    private final Deque<Label> last = new ArrayDeque<>();

    private record Label(Point at, String text, String kind) {
      private double left() {
        return kind.startsWith("end ") ? at.x() - text.length() * LETTER : at.x();
      }

      private double right() {
        return left() + text.length() * LETTER;
      }

      boolean covers(Label that) {
        return Math.abs(at.y() - that.at.y()) < HEIGHT
            && left() < that.right()
            && that.left() < right();
      }

      Label lower() {
        return new Label(new Point(at.x(), at.y() + HEIGHT), text, kind);
      }
    }

    void put(Point at, String text, String kind) {
      Label label = new Label(at, text, kind);
      for (int i = 0; i < TRIES && last.stream().anyMatch(label::covers); i++) {
        label = label.lower();
      }
      labels.add(label);
      last.addLast(label);
      if (last.size() > COMPARED) {
        last.removeFirst();
      }
    }

    void draw(Svg svg) {
      labels.forEach(label -> svg.text(label.at(), label.text(), "l " + label.kind()));
    }
  }
}
