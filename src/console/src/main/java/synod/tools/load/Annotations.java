package synod.tools.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * The labels of events above a chart, each with a vertical line. Labels that would overlap go to
 * different rows; when all rows are full, only the line is drawn.
 */
final class Annotations {
  static final int ROW_HEIGHT = 15;

  private static final int MAX_ROWS = 5;
  private static final int GAP = 4;
  private static final int BASELINE = 11;

  /** The estimated width of a letter, which must not be too small. */
  private static final double LETTER_WIDTH = 7;

  private final double right;
  private final double[] rowEnds = new double[MAX_ROWS];
  private final List<Label> labels = new ArrayList<>();
  private int rows;

  private record Label(double lineX, double fromX, String text, OptionalInt row) {
    private double toX() {
      return fromX + width(text);
    }
  }

  /** {@code right}: the right edge of the picture. */
  Annotations(double right) {
    this.right = right;
    Arrays.fill(rowEnds, Double.NEGATIVE_INFINITY);
  }

  private static double width(String text) {
    return text.length() * LETTER_WIDTH;
  }

  /** Adds a label. Labels must be added from left to right. */
  void add(double x, String text) {
    double width = width(text);
    double from = x + GAP + width <= right ? x + GAP : x - GAP - width;
    OptionalInt row = findRow(from - GAP, from + width);
    labels.add(new Label(x, from, text, row));
    rows = Math.max(rows, row.orElse(-1) + 1);
  }

  private OptionalInt findRow(double from, double to) {
    for (int row = 0; row < rowEnds.length; row++) {
      if (rowEnds[row] <= from) {
        rowEnds[row] = to;
        return OptionalInt.of(row);
      }
    }
    return OptionalInt.empty();
  }

  /** The number of rows in use. */
  int rows() {
    return rows;
  }

  /** Draws the labels below {@code top}, and their lines down to {@code bottom}. */
  void draw(Svg svg, double top, double bottom) {
    for (Label label : labels) {
      double from = top + label.row().orElse(rows) * (double) ROW_HEIGHT;
      svg.line(new Point(label.lineX(), from), new Point(label.lineX(), bottom), "mark");
    }
    for (Label label : labels) {
      label.row().ifPresent(row -> draw(svg, label, top + row * (double) ROW_HEIGHT));
    }
  }

  /** Draws a background first, which hides the lines of other labels. */
  private static void draw(Svg svg, Label label, double top) {
    svg.box(
        new Point(label.fromX() - 1, top), new Point(label.toX(), top + ROW_HEIGHT - 1), "ground");
    svg.text(new Point(label.fromX(), top + BASELINE), label.text(), "label");
  }
}
