package synod.tools.top;

import java.util.ArrayList;
import java.util.List;
import synod.base.UserText;

/** One line of the view, built from left to right. */
public final class ViewLine {
  private final List<Span> spans = new ArrayList<>();
  private int width;

  /** A piece of text in one style. */
  public record Span(String text, Style style) {}

  /** How a piece of text stands out. */
  public enum Style {
    PLAIN,
    FAINT,
    STRONG,
    GOOD,
    BAD,
    /** Marks a change of the last seconds. */
    HIGHLIGHTED
  }

  /** The special characters of the view, with an ASCII variant for terminals without Unicode. */
  public enum Symbols {
    UNICODE(
        "\u265b",
        "\u25cf",
        "\u25cb",
        "\u25d0",
        "\u2716",
        "\u2588",
        "\u2026",
        "\u2581\u2582\u2583\u2584\u2585\u2586\u2587\u2588"),
    ASCII("*", "o", ".", "~", "!", "#", "..", "_.:-=+#@");

    final String leader;
    final String working;
    final String idle;
    final String busy;
    final String crashed;
    final String bar;
    final String omitted;
    private final String chartLevels;

    Symbols(
        String leader,
        String working,
        String idle,
        String busy,
        String crashed,
        String bar,
        String omitted,
        String chartLevels) {
      this.leader = leader;
      this.working = working;
      this.idle = idle;
      this.busy = busy;
      this.crashed = crashed;
      this.bar = bar;
      this.omitted = omitted;
      this.chartLevels = chartLevels;
    }

    /** The character of a chart for a value between 0 and {@code highest}. */
    char chartLevel(double value, double highest) {
      int last = chartLevels.length() - 1;
      int level = highest <= 0 ? 0 : (int) Math.ceil(value / highest * last);
      return chartLevels.charAt(Math.max(0, Math.min(last, level)));
    }
  }

  ViewLine add(String text) {
    return add(text, Style.PLAIN);
  }

  ViewLine add(String text, Style style) {
    if (!text.isEmpty()) {
      String shown = UserText.inLine(text);
      spans.add(new Span(shown, style));
      width += shown.length();
    }
    return this;
  }

  /** Adds blanks up to a column: at least one, except at the beginning of the line. */
  ViewLine padTo(int column) {
    return add(" ".repeat(Math.max(width == 0 ? 0 : 1, column - width)));
  }

  /** Adds text so that it ends at a column. */
  ViewLine addEndingAt(int column, String text, Style style) {
    return padTo(column - text.length()).add(text, style);
  }

  /**
   * Breaks a text between words into lines that fit.
   *
   * @param first what the first line begins with; the others are indented as far
   * @param style of the text
   * @param width of a whole line
   */
  static List<ViewLine> wrapped(ViewLine first, String text, Style style, int width) {
    List<ViewLine> lines = new ArrayList<>();
    ViewLine line = first;
    int begin = first.width;
    for (String word : text.split(" ", -1)) {
      if (line.width > begin && line.width + 1 + word.length() > width) {
        lines.add(line);
        line = new ViewLine().add(" ".repeat(begin));
      }
      line.add(line.width > begin ? " " + word : word, style);
    }
    lines.add(line);
    return lines;
  }

  /** The line, cut off after so many columns. */
  public List<Span> spans(int columns) {
    List<Span> fitting = new ArrayList<>();
    int room = columns;
    for (Span span : spans) {
      String text = span.text().substring(0, Math.min(room, span.text().length()));
      if (!text.isEmpty()) {
        fitting.add(new Span(text, span.style()));
      }
      room -= text.length();
    }
    return fitting;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    spans.forEach(span -> text.append(span.text()));
    return text.toString().stripTrailing();
  }
}
