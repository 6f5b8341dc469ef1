package synod.tools.diagram;

import java.util.Locale;
import synod.diagnostics.Fact;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * The mark of an event in a diagram.
 *
 * @param label the text beside the mark; empty if only its tooltip has text
 */
record EventMark(Shape shape, String label) {
  private static final double LABEL_DISTANCE = 9;

  /** Each shape with its path, which begins at the middle, and its meaning in the legend. */
  enum Shape {
    CRASH("m-6 -6h12v12h-12zm2 2l8 8m0 -8l-8 8", "crash"),
    RESTART("m5 -3a6 6 0 1 0 1 4m-1 -9v5h-5", "restart"),
    CROWN("m-7 5l-1 -9l4 3l4 -5l4 5l4 -3l-1 9z", "begins to lead"),
    FALLEN("m-7 5l-1 -9l4 3l4 -5l4 5l4 -3l-1 9z", "leads no more"),
    CHOSEN("m0 -7l2 5l5 0l-4 3l2 5l-5 -3l-5 3l2 -5l-4 -3l5 0z", "a quorum accepted: chosen"),
    APPLIED("m-4 0l3 4l6 -8", "applied"),
    DIAMOND("m-5 0l5 -5l5 5l-5 5z", "election"),
    PHASE1("m-5 -4h10l-5 9z", "a quorum promised: phase 1 ends"),
    DECISION("m-5 0l5 -5l5 5l-5 5z", "decision"),
    PROMISE("m-4 -4h8v8h-8z", "promised"),
    REFUSAL("m-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0m2 -3l6 6", "rejected"),
    CLIENT("m-5 -5h10v7h-5l-3 4v-4h-2z", "a client asks, or has its answer"),
    DOT("m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0 -5 0", "another event");

    private final String path;
    private final String meaning;

    Shape(String path, String meaning) {
      this.path = path;
      this.meaning = meaning;
    }

    String meaning() {
      return meaning;
    }

    /** The name in the style sheet. */
    String kind() {
      return name().toLowerCase(Locale.ROOT);
    }

    void draw(Svg svg, Point at) {
      svg.path(pathFrom(at, path), "s");
      if (this == FALLEN) {
        svg.path(pathFrom(at, "m-8 6l16 -12"), "stroke");
      }
    }

    private static String pathFrom(Point at, String path) {
      return String.format(Locale.ROOT, "M%.1f %.1f%s", at.x(), at.y(), path);
    }
  }

  /** The text is the tooltip. */
  void draw(Svg svg, Point at, String text) {
    svg.group("e e-" + shape.kind(), text);
    shape.draw(svg, at);
    if (!label.isEmpty()) {
      svg.text(new Point(at.x() + LABEL_DISTANCE, at.y() + 3), label, "l n-" + shape.kind());
    }
    svg.endGroup();
  }

  /** A bar where the disk was done. */
  static void drawSync(Svg svg, Point at, String text) {
    svg.group("e", text);
    svg.box(new Point(at.x() - 6, at.y() - 2), new Point(at.x() + 6, at.y() + 2), "sync");
    svg.endGroup();
  }

  // ---------------------------------------------------------------- the mark of each event

  static EventMark of(Fact.Happened event) {
    return of(event, "");
  }

  /** {@code value}: what the ballot of the event has proposed in its slot, if that is known. */
  static EventMark of(Fact.Happened event, String value) {
    String ballot = event.ballot();
    return switch (event.kind()) {
      case "RoleCrashed" -> new EventMark(Shape.CRASH, event.role() + " crashes");
      case "Ended" -> new EventMark(Shape.CRASH, "the process ends");
      case "RoleStarted" -> new EventMark(Shape.RESTART, event.role() + " restarts");
      case "Began" -> new EventMark(Shape.RESTART, "the process begins");
      case "Led" -> new EventMark(Shape.CROWN, "leads at " + ballot);
      case "StoodDown" -> new EventMark(Shape.FALLEN, "stands down");
      case "SlotChosen" -> new EventMark(Shape.CHOSEN, chosen(event.slot(), value));
      case "Applied" -> new EventMark(Shape.APPLIED, "s" + event.slot() + " applied");
      case "Promised" -> new EventMark(Shape.PROMISE, "promised " + ballot);
      case "Rejected" -> new EventMark(Shape.REFUSAL, "rejects " + ballot);
      case "ClientAsks", "ClientIsTold" -> new EventMark(Shape.CLIENT, event.text());
      default -> ofElection(event);
    };
  }

  private static String chosen(long slot, String value) {
    return "s" + slot + (value.isEmpty() ? " chosen" : " " + value + " chosen");
  }

  private static EventMark ofElection(Fact.Happened event) {
    return switch (event.kind()) {
      case "BallotMade" -> new EventMark(Shape.DOT, "makes " + event.ballot());
      case "Recovered" ->
          new EventMark(
              Shape.PHASE1, event.field("adopted") + " adopted, " + event.field("gaps") + " gaps");
      case "Retransmitted" -> new EventMark(Shape.DOT, "sends again");
      case "Suspected" -> new EventMark(Shape.DIAMOND, "suspects");
      case "TokenStarted" -> new EventMark(Shape.DIAMOND, "starts a token");
      case "HopSkipped" -> new EventMark(Shape.DIAMOND, "skips " + event.field("skipped"));
      case "RingClosed" -> new EventMark(Shape.DIAMOND, "ring closed");
      case "Elected" -> new EventMark(Shape.DIAMOND, "names replica " + event.field("winner"));
      case "ElectionAborted" -> new EventMark(Shape.DIAMOND, "no winner");
      case "HandsOver" ->
          new EventMark(Shape.FALLEN, "hands over to replica " + event.field("successor"));
      case "PeersAsked" -> new EventMark(Shape.DIAMOND, "asks all");
      default -> ofTwoPhaseCommit(event);
    };
  }

  private static EventMark ofTwoPhaseCommit(Fact.Happened event) {
    return switch (event.kind()) {
      case "Locked" -> new EventMark(Shape.DOT, "locks " + event.text());
      case "Unlocked" -> new EventMark(Shape.DOT, "unlocks " + event.text());
      case "Decided" -> new EventMark(Shape.DECISION, "decides: " + event.text());
      case "Blocked" -> new EventMark(Shape.REFUSAL, "blocked");
      case "Committed" -> new EventMark(Shape.APPLIED, "committed");
      case "Aborted" -> new EventMark(Shape.FALLEN, "aborted");
      default -> new EventMark(Shape.DOT, "");
    };
  }
}
