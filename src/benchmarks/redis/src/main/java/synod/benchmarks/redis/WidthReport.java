package synod.benchmarks.redis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.redis.Family.Case;
import synod.benchmarks.redis.SingleServer.Sample;

/** The tables of {@link Width}. Server 0 is Valkey, and the last one is this checkout. */
final class WidthReport {
  private static final int WORST_ROWS = 25;

  /** A case is cold if the compilers were busy for more than this share of most of its turns. */
  private static final double COLD = 0.25;

  private final List<String> servers;
  private final MarkdownTable all;
  private final List<Line> lines = new ArrayList<>();

  /** The turns of one case at one server, or the error that has ended them. */
  static final class Result {
    private final List<Sample> samples = new ArrayList<>();
    private String error = "";

    void add(Sample sample) {
      samples.add(sample);
    }

    void refuse(String reply) {
      error = reply;
    }

    boolean isRefused() {
      return !error.isEmpty();
    }

    boolean isCold() {
      return !isRefused() && Figures.of(samples, Sample::compiling).median() > COLD;
    }

    /** NaN after an error, or if the time is too short to be told from that of an idle server. */
    private double micros() {
      double micros = isRefused() ? 0 : Figures.of(samples, Sample::micros).median();
      return micros > 0 ? micros : Double.NaN;
    }

    private double replyBytes() {
      return Figures.of(samples, Sample::replyBytes).mean();
    }
  }

  private record Line(Case measured, List<Result> results) {
    double ratio(int server) {
      return results.get(server).micros() / results.get(0).micros();
    }

    double ownRatio() {
      return ratio(results.size() - 1);
    }

    boolean needsLog() {
      return measured.row().has("log");
    }
  }

  WidthReport(List<String> servers) {
    this.servers = servers;
    this.all = table("row");
  }

  void add(Case measured, List<Result> results) {
    Line line = new Line(measured, results);
    lines.add(line);
    print(all, line);
  }

  void printSummary() {
    List<Line> ranked =
        lines.stream()
            .filter(line -> !Double.isNaN(line.ownRatio()))
            .sorted(Comparator.comparingDouble(Line::ownRatio).reversed())
            .toList();
    printMedians();
    print(
        "worst rows", ranked.stream().filter(line -> !line.needsLog()).limit(WORST_ROWS).toList());
    print("rows that need the log by design", ranked.stream().filter(Line::needsLog).toList());
    print(
        "rows without a ratio",
        lines.stream().filter(line -> Double.isNaN(line.ownRatio())).toList());
  }

  private void printMedians() {
    Map<String, List<Line>> families = new LinkedHashMap<>();
    for (Line line : lines) {
      families
          .computeIfAbsent(line.measured().family().name(), name -> new ArrayList<>())
          .add(line);
    }
    families.put("all rows", lines);
    MarkdownTable table =
        MarkdownTable.print("median ratio (range)", servers.subList(1, servers.size()));
    families.forEach(
        (name, family) -> table.row(name, ofReplicas(server -> median(family, server))));
  }

  private List<String> ofReplicas(Function<Integer, String> cell) {
    return IntStream.range(1, servers.size()).boxed().map(cell).toList();
  }

  private static String median(List<Line> lines, int server) {
    List<Double> ratios =
        lines.stream().map(line -> line.ratio(server)).filter(ratio -> !ratio.isNaN()).toList();
    return ratios.isEmpty() ? "" : Figures.of(ratios).medianAndRange();
  }

  private MarkdownTable table(String title) {
    List<String> columns = new ArrayList<>(List.of("size", "Valkey, µs"));
    for (String replica : servers.subList(1, servers.size())) {
      columns.addAll(List.of(replica + ", µs", "ratio"));
    }
    columns.add("remarks");
    return MarkdownTable.print(title, columns);
  }

  private void print(String title, List<Line> some) {
    if (!some.isEmpty()) {
      MarkdownTable table = table(title);
      some.forEach(line -> print(table, line));
    }
  }

  private void print(MarkdownTable table, Line line) {
    List<Object> cells = new ArrayList<>(List.of(line.measured().size()));
    List<String> remarks = new ArrayList<>();
    for (int server = 0; server < servers.size(); server++) {
      Result result = line.results().get(server);
      cells.add(cell(result.micros()));
      if (server > 0) {
        cells.add(cell(line.ratio(server)));
      }
      String remark = remark(result, line.results().get(0));
      if (!remark.isEmpty()) {
        remarks.add(servers.get(server) + ": " + remark);
      }
    }
    cells.add(String.join("; ", remarks));
    table.row(line.measured().name(), cells);
  }

  private static Object cell(double figure) {
    return Double.isNaN(figure) ? "" : figure;
  }

  private static String remark(Result result, Result valkey) {
    if (result.isRefused()) {
      return result.error;
    }
    List<String> remarks = new ArrayList<>();
    if (result.isCold()) {
      remarks.add("cold");
    }
    // Replies of another size suggest that the servers do different work.
    double own = result.replyBytes();
    double other = valkey.isRefused() ? own : valkey.replyBytes();
    if (Math.max(own, other) > 1.3 * Math.min(own, other) + 4) {
      remarks.add(String.format(Locale.ROOT, "replies of %.0f bytes, not %.0f", own, other));
    }
    return String.join(", ", remarks);
  }
}
