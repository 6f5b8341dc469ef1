package synod.tools.diagram;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.tools.diagram.VerticalLayout.Item;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * A space-time diagram in SVG. Each replica has a lane, and each of its roles a line in it. Time
 * runs from the top to the bottom, and each message is an arrow. The order of the entries makes the
 * height, so no arrow runs upward, and idle time takes no space.
 */
public final class Diagram {
  /** The kind of event that names a replica which leads when the trace begins. */
  public static final String ALREADY_LEADS = "AlreadyLeads";

  private static final double TITLE = 26;
  private static final double LEGEND = 50;
  private static final double NAMES = 18;
  private static final double ROLES = 72;
  private static final double FOOT = 16;
  private static final double MIN_WIDTH = 560;

  /** The least distance between two times at the left edge. */
  private static final double TIME_DISTANCE = 26;

  private final List<Entry> shown;
  private final List<Item> items;
  private final Map<String, Integer> leftOut;
  private final List<Integer> firstLeaders;
  private final String title;
  private final Lanes lanes;
  private final TimeScale times;

  /** The value that each ballot has proposed in each slot, as far as the trace tells it. */
  private final Map<String, String> values = new TreeMap<>();

  /**
   * What a diagram shows.
   *
   * @param slot if present, only what concerns this slot
   * @param election whether to show only what concerns elections
   */
  public record Options(String title, OptionalLong slot, boolean election) {}

  /** Writes times in ms since the beginning of the trace, or of the simulation. */
  record TimeScale(long zero) {
    private static final long A_YEAR = 365L * 24 * 3_600 * 1_000_000;

    /** Only a simulation records times within a year after 1970. */
    static TimeScale of(List<Entry> entries) {
      long first = entries.stream().mapToLong(Entry::micros).min().orElse(0);
      return new TimeScale(first < A_YEAR ? 0 : first);
    }

    String of(long micros) {
      return String.format(Locale.ROOT, "%.1f ms", (micros - zero) / 1_000.0);
    }
  }

  private Diagram(List<Entry> entries, Options options) {
    List<Entry> merged = Merge.of(entries);
    DiagramFilter filter = new DiagramFilter(options, merged);
    this.shown = filter.shown();
    this.items = Item.of(shown);
    this.leftOut = filter.leftOut();
    this.firstLeaders =
        merged.stream()
            .filter(entry ->
                entry.fact() instanceof Fact.Happened event && event.kind().equals(ALREADY_LEADS))
            .map(Entry::replica)
            .toList();
    this.title = options.title();
    this.lanes = Lanes.of(shown);
    this.times = TimeScale.of(merged);
    merged.stream()
        .flatMap(entry -> entry.fact().message().stream())
        .filter(said -> said.kind().equals("accept"))
        .forEach(said -> values.put(said.ballot() + " " + said.slot(), said.value()));
  }

  /** Draws the entries of all replicas, which may come in any order. */
  public static String svg(List<Entry> entries, Options options) {
    return new Diagram(entries, options).draw();
  }

  private double width() {
    return Math.max(MIN_WIDTH, lanes.width());
  }

  private String draw() {
    boolean hasLeader = background(new VerticalLayout(items, 0), 0).showsALeader();
    Legend measured = new Legend(new Svg(new Point(0, 0), "", ""), LEGEND, width());
    measured.draw(shown, hasLeader);
    double names = measured.bottom() + NAMES;
    double top = names + ROLES;
    VerticalLayout layout = new VerticalLayout(items, top + FOOT);
    double bottom = layout.bottom() + FOOT;
    List<MessageStyle> styles = styles();
    Svg svg = new Svg(new Point(width(), bottom + 2 * FOOT), title, MessageStyle.sheet(styles));
    styles.forEach(style -> defineHead(svg, style));
    drawTitle(svg);
    new Legend(svg, LEGEND, width()).draw(shown, hasLeader);
    LaneBackground background = background(layout, top);
    background.draw(svg, bottom);
    background.drawNames(svg, names);
    background.drawRoles(svg, top - 4);
    layout.headers().forEach(y -> background.drawNames(svg, y));
    background.drawNames(svg, bottom + FOOT);
    drawPauses(svg, layout);
    drawArrows(svg, layout);
    drawMarks(svg, layout);
    return svg.end();
  }

  /** The mouse pointer on the title shows how many messages the diagram omits. */
  private void drawTitle(Svg svg) {
    List<String> counts =
        leftOut.entrySet().stream().map(kind -> kind.getValue() + " " + kind.getKey()).toList();
    svg.group(
        "omitted", "Omitted messages: " + (counts.isEmpty() ? "none" : String.join(", ", counts)));
    svg.text(new Point(14, TITLE), title, "title");
    svg.endGroup();
  }

  /** The styles of the messages that occur. */
  private List<MessageStyle> styles() {
    List<MessageStyle> occurring =
        shown.stream()
            .flatMap(entry -> entry.fact().message().stream())
            .map(said -> MessageStyle.of(said.kind()))
            .distinct()
            .toList();
    return MessageStyle.all().stream().filter(occurring::contains).toList();
  }

  private static void defineHead(Svg svg, MessageStyle style) {
    svg.marker("h-" + style.kind(), style.head().path(), "h-" + style.kind());
  }

  private LaneBackground background(VerticalLayout layout, double top) {
    LaneBackground background = new LaneBackground(lanes, top);
    firstLeaders.stream().filter(lanes.replicas()::contains).forEach(background::leadsFromTheTop);
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) instanceof Item.Single one) {
        background.add(one.entry(), layout.y(i));
      }
    }
    return background;
  }

  private void drawPauses(Svg svg, VerticalLayout layout) {
    layout
        .pauses()
        .forEach((y, micros) -> {
          svg.line(new Point(Lanes.LEFT, y), new Point(width() - 10, y), "pause");
          svg.text(
              new Point(12, y + 3),
              String.format(Locale.ROOT, "%.0f ms later", micros / 1_000.0),
              "pause");
        });
  }

  private void drawArrows(Svg svg, VerticalLayout layout) {
    Arrows arrows = new Arrows(svg, lanes, times);
    double lastTime = 0;
    for (int i = 0; i < items.size(); i++) {
      double y = layout.y(i);
      if (items.get(i) instanceof Item.Folded folded) {
        drawFolded(svg, folded, y);
      } else if (items.get(i) instanceof Item.Single one) {
        arrows.draw(one.entry(), y);
        if (y - lastTime >= TIME_DISTANCE) {
          svg.text(new Point(Lanes.LEFT - 8, y + 3), times.of(one.entry().micros()), "time");
          lastTime = y;
        }
      }
    }
    arrows.finish(layout.bottom());
  }

  /** The marks cover the arrows. */
  private void drawMarks(Svg svg, VerticalLayout layout) {
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) instanceof Item.Single one) {
        drawMark(svg, one.entry(), layout.y(i));
      }
    }
  }

  private void drawMark(Svg svg, Entry entry, double y) {
    String where = "replica " + entry.replica() + ", " + times.of(entry.micros()) + ": ";
    if (entry.fact() instanceof Fact.Happened event) {
      Point at = new Point(lanes.x(entry.replica(), event.role()), y);
      EventMark.of(event, values.getOrDefault(event.ballot() + " " + event.slot(), ""))
          .draw(svg, at, where + event.role() + ": " + event.text());
    } else if (entry.fact() instanceof Fact.Synced synced) {
      Point at = new Point(lanes.x(entry.replica(), synced.role()), y);
      String took =
          String.format(Locale.ROOT, ": synced in %.2f ms", synced.tookMicros() / 1_000.0);
      EventMark.drawSync(svg, at, where + synced.role() + took);
    }
  }

  private void drawFolded(Svg svg, Item.Folded folded, double y) {
    Point corner = new Point(Lanes.LEFT - 4, y - 10);
    svg.box(corner, new Point(width() - 8, y + 10), "band");
    svg.text(new Point((Lanes.LEFT + width()) / 2, y + 4), folded.text(), "band");
  }
}
