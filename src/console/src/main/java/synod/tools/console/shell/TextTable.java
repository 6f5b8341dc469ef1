package synod.tools.console.shell;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.base.UserText;

/**
 * A table whose columns are shortened to fit a width: first long text, then heads that are wider
 * than their cells, then the widest columns. Numbers are aligned right. The first row is the head.
 */
public final class TextTable {
  private static final int MIN_WIDTH = 3;
  private static final int READABLE_WIDTH = 5;

  /** A wider column loses less by a letter than a head does. */
  private static final int LONG_TEXT = 24;

  private static final String WHOLE = "-?(0|[1-9][0-9]{0,14})";
  private static final String DECIMAL = "-?(0|[1-9][0-9]{0,14})([.][0-9]+)?";
  private static final String HEAD_WITH_UNIT = ".*( ms|/s|%)";

  private final List<List<String>> rows = new ArrayList<>();

  /** The cells below the head, without escapes. A name is in an {@link Optional}. */
  private final List<List<Object>> values = new ArrayList<>();

  public TextTable(String... head) {
    rows.add(List.of(head));
  }

  public void add(List<String> row) {
    rows.add(row.stream().map(UserText::inLine).toList());
    values.add(new ArrayList<>(row));
  }

  /** Adds a row whose last cells are keys or other names. {@code raws}: as in {@link RawText}. */
  public void add(List<String> start, String... raws) {
    add(Stream.concat(start.stream(), Stream.of(raws).map(RawText::display)).toList());
    for (int i = 0; i < raws.length; i++) {
      values.getLast().set(start.size() + i, Optional.of(RawText.jsonValue(raws[i])));
    }
  }

  // ---------------------------------------------------------------- as text

  /** Returns the lines, none longer than {@code width}; 0 sets no limit. */
  public List<String> lines(int width) {
    List<Integer> columns = widths(rows);
    int gap = width > 0 && total(columns, 2) > width ? 1 : 2;
    while (width > 0 && total(columns, gap) > width && Collections.max(columns) > MIN_WIDTH) {
      int column = nextToShorten(columns);
      columns.set(column, columns.get(column) - 1);
    }
    return rows.stream().map(row -> shortened(line(row, columns, gap), width)).toList();
  }

  private int nextToShorten(List<Integer> columns) {
    List<Integer> cells = widths(rows.subList(1, rows.size()));
    return IntStream.range(0, columns.size())
        .filter(i -> columns.get(i) > Math.min(LONG_TEXT, Math.max(cells.get(i), READABLE_WIDTH)))
        .boxed()
        .max(Comparator.comparingInt(columns::get))
        .orElseGet(() -> columns.indexOf(Collections.max(columns)));
  }

  private List<Integer> widths(List<List<String>> of) {
    List<Integer> widths = new ArrayList<>();
    for (int column = 0; column < rows.get(0).size(); column++) {
      int at = column;
      widths.add(of.stream().mapToInt(row -> row.get(at).length()).max().orElse(0));
    }
    return widths;
  }

  private static int total(List<Integer> columns, int gap) {
    return columns.stream().mapToInt(Integer::intValue).sum() + gap * (columns.size() - 1);
  }

  private String line(List<String> row, List<Integer> columns, int gap) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size(); i++) {
      String cell = shortenedCell(row.get(i), columns.get(i));
      String padding = " ".repeat(columns.get(i) - cell.length());
      line.append(i == 0 ? "" : " ".repeat(gap));
      line.append(isAlignedRight(i) ? padding + cell : cell + padding);
    }
    return line.toString().stripTrailing();
  }

  private boolean isAlignedRight(int column) {
    return rows.stream().skip(1).allMatch(row -> row.get(column).matches("[0-9]*|-"));
  }

  /** A number keeps its last digits, in which the slots of replicas differ. */
  private static String shortenedCell(String text, int width) {
    return text.length() > width && text.matches(WHOLE)
        ? "…" + text.substring(text.length() - width + 1)
        : shortened(text, width);
  }

  private static String shortened(String text, int width) {
    return width == 0 || text.length() <= width
        ? text
        : text.substring(0, Math.max(0, width - 1)) + "…";
  }

  // ---------------------------------------------------------------- as JSON

  /**
   * Returns the rows as objects whose members are named by the head; a column without a head is
   * {@code text}. An empty cell, or {@code -}, is null.
   *
   * <p>A column has numbers if all its cells are numbers. These are whole ones of up to 15 digits,
   * which every reader of JSON keeps exactly, or decimal ones if the head has a unit. So a ballot
   * such as {@code 7.1} and a digest of 16 digits remain text.
   */
  List<Object> objects() {
    List<String> head = rows.get(0);
    List<Object> objects = new ArrayList<>();
    for (List<Object> row : values) {
      Map<String, Object> object = new LinkedHashMap<>();
      for (int i = 0; i < head.size(); i++) {
        object.put(
            head.get(i).isEmpty() ? "text" : head.get(i),
            row.get(i) instanceof String cell ? value(cell, hasNumbers(i)) : row.get(i));
      }
      objects.add(object);
    }
    return objects;
  }

  private boolean hasNumbers(int column) {
    String number = rows.get(0).get(column).matches(HEAD_WITH_UNIT) ? DECIMAL : WHOLE;
    return rows.stream()
        .skip(1)
        .map(row -> row.get(column))
        .allMatch(cell -> isEmpty(cell) || cell.matches(number));
  }

  private static boolean isEmpty(String cell) {
    return cell.isEmpty() || cell.equals("-");
  }

  private static Object value(String cell, boolean number) {
    if (isEmpty(cell)) {
      return Optional.empty();
    }
    return number ? new BigDecimal(cell) : cell;
  }
}
