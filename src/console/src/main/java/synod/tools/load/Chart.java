package synod.tools.load;

import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * The result of a run as an SVG picture: throughput above, latencies below, and the events of the
 * replicas.
 */
public final class Chart {
  private static final Point SIZE = new Point(960, 540);
  private static final int LEFT = 84;
  private static final int RIGHT = 938;
  private static final int TITLE = 28;
  private static final int SUBTITLE = 47;
  private static final int TOP = 60;
  private static final int RATE_BOTTOM = 304;
  private static final int LATENCY_TOP = 322;
  private static final int BOTTOM = 488;
  private static final int LEGEND = 528;

  private static final int X_STEPS = 12;
  private static final int Y_STEPS = 5;
  private static final double HEADROOM = 1.08;
  private static final double MIN_SECONDS = 0.001;
  private static final double MIN_LATENCY_MS = 0.01;
  private static final String ERROR_SIGN = "\u00d7";

  private static final double SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final double MS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

  /** Curves differ by their dashes too, not only by colour. */
  private static final String STYLE =
      """
      text { font: 12px "DejaVu Sans", Verdana, sans-serif; fill: #222 }
      text.title { font-size: 16px; font-weight: bold }
      text.label { font-size: 12px }
      text.end { text-anchor: end }
      text.middle { text-anchor: middle }
      text.cross { fill: #a00000; font-weight: bold; text-anchor: middle }
      rect.paper { fill: #ffffff }
      rect.ground { fill: #ffffff; opacity: 0.9 }
      rect.silent { fill: #dcdcdc }
      rect.frame { fill: none; stroke: #222 }
      line { stroke: #222 }
      line.grid { stroke: #c4c4c4 }
      line.fine { stroke: #ececec }
      line.mark { stroke: #222; stroke-dasharray: 1 3 }
      polyline, line.rate, line.p50, line.p99 { fill: none; stroke-linejoin: round }
      .rate { stroke: #1f3f7f; stroke-width: 1.6 }
      .p50 { stroke: #1f3f7f; stroke-width: 1.6 }
      .p99 { stroke: #b34700; stroke-width: 1.4; stroke-dasharray: 5 3 }
      @media (prefers-color-scheme: dark) {
        text { fill: #e4e7ea }
        text.cross { fill: #ff9aa6 }
        rect.paper, rect.ground { fill: #15181b }
        rect.silent { fill: #333a41 }
        rect.frame { stroke: #b4bcc4 }
        line, line.mark { stroke: #b4bcc4 }
        line.grid { stroke: #4a535b }
        line.fine { stroke: #262b30 }
        .rate, .p50, line.rate, line.p50 { stroke: #7db2ff }
        .p99, line.p99 { stroke: #ff9a5c }
      }
      """;

  private final Result result;
  private final Svg svg;
  private final Annotations annotations = new Annotations(SIZE.x());
  private final Panel rate;
  private final Panel latency;

  /** An event to mark in the chart. */
  public record Mark(long atNs, String label) {}

  private Chart(Result result, List<Mark> marks) {
    this.result = result;
    this.svg = new Svg(SIZE, result.plan().toString(), STYLE);
    double seconds = Math.max(MIN_SECONDS, result.seconds(result.total().toNs()));
    Panel.Scale xAxis = Panel.Scale.linear(seconds, X_STEPS);
    this.latency =
        new Panel(new Point(LEFT, LATENCY_TOP), new Point(RIGHT, BOTTOM), xAxis, latencyScale());
    marks.stream()
        .sorted(Comparator.comparingLong(Mark::atNs))
        .forEach(mark -> annotations.add(latency.x(result.seconds(mark.atNs())), mark.label()));
    Point corner = new Point(LEFT, TOP + annotations.rows() * (double) Annotations.ROW_HEIGHT);
    this.rate = new Panel(corner, new Point(RIGHT, RATE_BOTTOM), xAxis, rateScale());
  }

  public static String svg(Result result, List<Mark> marks) {
    return new Chart(result, marks).draw();
  }

  private Panel.Scale rateScale() {
    double highest = result.intervals().stream().mapToDouble(Interval::rate).max().orElse(1);
    return Panel.Scale.linear(HEADROOM * Math.max(1, highest), Y_STEPS);
  }

  private Panel.Scale latencyScale() {
    double low = successful().stream().mapToDouble(i -> i.latency().p50()).min().orElse(1);
    double high = successful().stream().mapToDouble(i -> i.latency().p99()).max().orElse(1);
    return Panel.Scale.log(Math.max(MIN_LATENCY_MS, low), Math.max(MIN_LATENCY_MS, high));
  }

  private List<Interval> successful() {
    return result.intervals().stream().filter(interval -> !interval.isOutage()).toList();
  }

  private String draw() {
    svg.text(new Point(LEFT, TITLE), result.plan().toString(), "title");
    svg.text(new Point(LEFT, SUBTITLE), summary(), "label");
    result.outages().forEach(this::shade);
    rate.drawYAxis(svg, "ops/s in each " + intervalLength());
    rate.drawXAxis(svg, false);
    latency.drawYAxis(svg, "latency in ms");
    latency.drawXAxis(svg, true);
    svg.text(new Point(RIGHT, LEGEND), "seconds since the start", "end");
    annotations.draw(svg, TOP, BOTTOM);
    drawCurves();
    result.intervals().stream().filter(i -> i.counts().errors() > 0).forEach(this::markErrors);
    drawLegend();
    return svg.end();
  }

  private String summary() {
    Interval total = result.total();
    return String.format(
        Locale.ROOT,
        "%,d done, %,.0f ops/s, p50 %.2f ms, p99 %.2f ms; %,d refused, %,d unknown;"
            + " longest without an answer %.0f ms; %s",
        total.counts().done(),
        total.rate(),
        total.latency().p50(),
        total.latency().p99(),
        total.counts().refused(),
        total.counts().unknown(),
        result.longestOutage().lengthNs() / MS,
        TIME.format(result.startedAt()));
  }

  private String intervalLength() {
    double seconds = result.plan().intervalNs() / SECOND;
    return seconds < 1
        ? String.format(Locale.ROOT, "%.0f ms", seconds * SECOND / MS)
        : String.format(Locale.ROOT, "%.1f s", seconds);
  }

  private void shade(Result.Outage outage) {
    double from = rate.x(result.seconds(outage.fromNs()));
    double to = rate.x(result.seconds(outage.fromNs() + outage.lengthNs()));
    svg.box(new Point(from, rate.from().y()), new Point(to, RATE_BOTTOM), "silent");
    svg.box(new Point(from, LATENCY_TOP), new Point(to, BOTTOM), "silent");
  }

  private void drawCurves() {
    svg.polyline(curve(rate, result.intervals(), Interval::rate), "rate");
    svg.polyline(curve(latency, successful(), interval -> interval.latency().p50()), "p50");
    svg.polyline(curve(latency, successful(), interval -> interval.latency().p99()), "p99");
  }

  private List<Point> curve(
      Panel panel, List<Interval> intervals, ToDoubleFunction<Interval> value) {
    return intervals.stream().map(i -> panel.at(middle(i), value.applyAsDouble(i))).toList();
  }

  private double middle(Interval interval) {
    return result.seconds(interval.fromNs() + (interval.toNs() - interval.fromNs()) / 2);
  }

  private void markErrors(Interval interval) {
    svg.text(new Point(rate.x(middle(interval)), RATE_BOTTOM - 3.0), ERROR_SIGN, "cross");
  }

  private void drawLegend() {
    Legend legend = new Legend(svg);
    legend.addCurve("rate", "done");
    legend.addCurve("p50", "latency, p50");
    legend.addCurve("p99", "p99");
    if (!result.outages().isEmpty()) {
      legend.addArea("silent", "nothing done");
    }
    if (result.total().counts().errors() > 0) {
      legend.addSign(ERROR_SIGN, "cross", "refused or unknown");
    }
  }

  /** The line that explains the curves. */
  private static final class Legend {
    private static final int SAMPLE_WIDTH = 34;
    private static final int GAP = 6;
    private static final int ENTRY_GAP = 26;
    private static final int HALF_HEIGHT = 4;
    private static final double LETTER_WIDTH = 7;

    private final Svg svg;
    private double x = LEFT;

    private Legend(Svg svg) {
      this.svg = svg;
    }

    private void addCurve(String kind, String name) {
      double y = LEGEND - HALF_HEIGHT;
      svg.line(new Point(x, y), new Point(x + SAMPLE_WIDTH, y), kind);
      addName(SAMPLE_WIDTH, name);
    }

    private void addArea(String kind, String name) {
      svg.box(
          new Point(x, LEGEND - 2 * HALF_HEIGHT - 1),
          new Point(x + SAMPLE_WIDTH / 2.0, LEGEND + 1),
          kind);
      addName(SAMPLE_WIDTH / 2, name);
    }

    private void addSign(String sign, String kind, String name) {
      svg.text(new Point(x + HALF_HEIGHT, LEGEND), sign, kind);
      addName(2 * HALF_HEIGHT, name);
    }

    private void addName(int offset, String name) {
      svg.text(new Point(x + offset + GAP, LEGEND), name, "label");
      x += offset + GAP + name.length() * LETTER_WIDTH + ENTRY_GAP;
    }
  }
}
