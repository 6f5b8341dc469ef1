package synod.benchmarks.redis;

import com.google.errorprone.annotations.FormatMethod;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws the result of the {@link OverloadBenchmark} as SVG. */
final class OverloadPicture {
  private static final List<String> COLOURS = List.of("#d97706", "#3b82f6", "#16a34a", "#a855f7");
  private static final int LEFT = 70;
  private static final int BOTTOM = 260;
  private static final int PIXELS_PER_LOAD = 100;
  private static final int PIXELS_PER_SHARE = 200;

  private static final String HEAD =
      """
      <svg xmlns="http://www.w3.org/2000/svg" role="img" width="680" height="310">
      <title>Answers in time against the offered load</title>
      <style>
      .paper { fill: #ffffff }
      text { font: 13px Arial, sans-serif; fill: #222222 }
      .grid { stroke: #dddddd }
      @media (prefers-color-scheme: dark) {
        .paper { fill: #15181b }
        text { fill: #e4e7ea }
        .grid { stroke: #2c3339 }
      }
      </style>
      <rect class="paper" width="680" height="310"/>
      """;

  private final StringBuilder svg = new StringBuilder();

  private OverloadPicture() {}

  /** Each curve has a share of the capacity for each load. */
  static String draw(List<Double> loads, Map<String, List<Double>> curves) {
    OverloadPicture picture = new OverloadPicture();
    picture.svg.append(HEAD);
    picture.axes(loads);
    int index = 0;
    for (Map.Entry<String, List<Double>> curve : curves.entrySet()) {
      picture.curve(index++, curve.getKey(), loads, curve.getValue());
    }
    return picture.svg.append("</svg>\n").toString();
  }

  private void axes(List<Double> loads) {
    double right = x(loads.getLast());
    for (double share : List.of(0.0, 0.25, 0.5, 0.75, 1.0)) {
      add("<path d='M%d %.0fH%.0f' class='grid'/>", LEFT, y(share), right);
      add("<text x='%d' y='%.0f' text-anchor='end'>%.2f</text>", LEFT - 8, y(share) + 4, share);
    }
    for (double load : loads) {
      add("<text x='%.0f' y='%d' text-anchor='middle'>%s</text>", x(load), BOTTOM + 18, load);
    }
    add("<text x='%d' y='24'>answers in time / capacity</text>", LEFT - 36);
    add("<text x='%.0f' y='300' text-anchor='end'>offered load / capacity</text>", right);
  }

  private void curve(int index, String name, List<Double> loads, List<Double> shares) {
    String colour = COLOURS.get(index % COLOURS.size());
    StringBuilder points = new StringBuilder(LEFT + "," + BOTTOM);
    for (int i = 0; i < loads.size(); i++) {
      double x = x(loads.get(i));
      double y = y(shares.get(i));
      points.append(String.format(Locale.ROOT, " %.0f,%.0f", x, y));
      add("<circle cx='%.0f' cy='%.0f' r='3' fill='%s'/>", x, y, colour);
    }
    add("<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>", points, colour);
    String label = name.replace("&", "&amp;").replace("<", "&lt;");
    add("<circle cx='495' cy='%d' r='5' fill='%s'/>", 60 + 20 * index, colour);
    add("<text x='506' y='%d'>%s</text>", 64 + 20 * index, label);
  }

  private static double x(double load) {
    return LEFT + load * PIXELS_PER_LOAD;
  }

  private static double y(double share) {
    return BOTTOM - share * PIXELS_PER_SHARE;
  }

  @FormatMethod
  private void add(String element, Object... values) {
    svg.append(String.format(Locale.ROOT, element, values)).append('\n');
  }
}
