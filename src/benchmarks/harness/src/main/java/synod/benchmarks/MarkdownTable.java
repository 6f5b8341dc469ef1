package synod.benchmarks;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Markdown table on the standard output. Each row appears as soon as it is measured. */
public final class MarkdownTable {
  private MarkdownTable() {}

  public static MarkdownTable print(String title, List<String> columns) {
    MarkdownTable table = new MarkdownTable();
    System.out.println();
    table.row(title, columns);
    table.row("---", columns.stream().map(column -> "---").toList());
    return table;
  }

  public void row(String title, Collection<?> cells) {
    System.out.println(
        Stream.concat(Stream.of(title), cells.stream().map(MarkdownTable::text))
            .collect(Collectors.joining(" | ", "| ", " |")));
  }

  private static String text(Object cell) {
    return cell instanceof Double number ? Figures.format(number) : cell.toString();
  }
}
