package synod.tools.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * An area of a chart with two axes.
 *
 * @param from the upper left corner
 * @param to the lower right corner
 */
record Panel(Point from, Point to, Scale xAxis, Scale yAxis) {
  private static final int TICK_LENGTH = 5;
  private static final int LABEL_GAP = 9;
  private static final int BASELINE = 4;
  private static final int X_LABEL = 18;
  private static final int TITLE = 66;

  Point at(double x, double y) {
    return new Point(x(x), to.y() - yAxis.part(y) * (to.y() - from.y()));
  }

  double x(double x) {
    return from.x() + xAxis.part(x) * (to.x() - from.x());
  }

  /** Draws the frame, the vertical axis and its grid. Curves are drawn on top. */
  void drawYAxis(Svg svg, String title) {
    for (Tick tick : yAxis.ticks()) {
      Point left = at(0, tick.value());
      boolean labelled = !tick.label().isEmpty();
      svg.line(left, new Point(to.x(), left.y()), labelled ? "grid" : "fine");
      if (labelled) {
        svg.text(new Point(left.x() - LABEL_GAP, left.y() + BASELINE), tick.label(), "end");
      }
    }
    svg.box(from, to, "frame");
    svg.uprightText(new Point(from.x() - TITLE, (from.y() + to.y()) / 2), title, "middle");
  }

  void drawXAxis(Svg svg, boolean labelled) {
    for (Tick tick : xAxis.ticks()) {
      double x = x(tick.value());
      svg.line(new Point(x, to.y()), new Point(x, to.y() + TICK_LENGTH), "axis");
      if (labelled) {
        svg.text(new Point(x, to.y() + X_LABEL), tick.label(), "middle");
      }
    }
  }

  /** A tick of an axis. One without a label only has a line. */
  record Tick(double value, String label) {}

  /** Maps values to positions on an axis. */
  sealed interface Scale {

    /** The position from 0, the beginning, to 1, the end. Values outside are moved to an end. */
    double part(double value);

    List<Tick> ticks();

    /** A scale from 0 to {@code top} with about {@code count} round steps. */
    static Scale linear(double top, int count) {
      double raw = Math.max(top, Double.MIN_NORMAL) / count;
      double decade = Math.pow(10, Math.floor(Math.log10(raw)));
      double step = 10 * decade;
      for (double digit : new double[] {5, 2, 1}) {
        step = digit * decade >= raw ? digit * decade : step;
      }
      return new Linear(top, step);
    }

    /** A logarithmic scale over the decades from {@code low} to {@code high}, at least one. */
    static Scale log(double low, double high) {
      int first = (int) Math.floor(Math.log10(low));
      int last = (int) Math.ceil(Math.log10(high));
      return new Log(first, Math.max(first + 1, last));
    }

    private static double bounded(double part) {
      return Math.max(0, Math.min(1, part));
    }

    /** A linear scale from 0 to {@code top}. */
    record Linear(double top, double step) implements Scale {
      @Override
      public double part(double value) {
        return bounded(value / top);
      }

      @Override
      public List<Tick> ticks() {
        List<Tick> ticks = new ArrayList<>();
        String format = "%,." + (int) Math.max(0, Math.ceil(-Math.log10(step))) + "f";
        for (int i = 0; i * step <= top * (1 + 1e-9); i++) {
          ticks.add(new Tick(i * step, String.format(Locale.ROOT, format, i * step)));
        }
        return ticks;
      }
    }

    /** A logarithmic scale from 10 to the power of {@code first} to that of {@code last}. */
    record Log(int first, int last) implements Scale {
      @Override
      public double part(double value) {
        return bounded((Math.log10(Math.max(value, Double.MIN_NORMAL)) - first) / (last - first));
      }

      @Override
      public List<Tick> ticks() {
        List<Tick> ticks = new ArrayList<>();
        for (int decade = first; decade < last; decade++) {
          for (int digit = 1; digit < 10; digit++) {
            ticks.add(new Tick(digit * Math.pow(10, decade), digit == 1 ? label(decade) : ""));
          }
        }
        ticks.add(new Tick(Math.pow(10, last), label(last)));
        return ticks;
      }

      private static String label(int decade) {
        return String.format(Locale.ROOT, "%,." + Math.max(0, -decade) + "f", Math.pow(10, decade));
      }
    }
  }
}
