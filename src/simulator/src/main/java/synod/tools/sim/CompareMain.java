package synod.tools.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * {@code ./run-cluster.sh compare}: shows one crash under two-phase commit and under Paxos. Exit
 * code 0: both are shown; 1: a picture could not be written; 2: wrong command line.
 */
public final class CompareMain {
  private static final String USAGE =
      "usage: compare [--seed N] [--crash-ms N] [--back-ms N] [--svg FILE]";
  private static final long MOST = 60_000;

  private long seed = 1;
  private long crashMs = 2_000;
  private long backMs = 3_000;
  private Optional<Path> svg = Optional.empty();

  private CompareMain(List<String> args) {
    OptionReader rest = new OptionReader(args, USAGE);
    while (!rest.isEmpty()) {
      take(rest.next(), rest);
    }
  }

  private void take(String option, OptionReader rest) {
    switch (option) {
      case "--seed" -> seed = rest.number(option, MOST);
      case "--crash-ms" -> crashMs = rest.number(option, MOST);
      case "--back-ms" -> backMs = rest.number(option, MOST);
      case "--svg" -> svg = Optional.of(RunOutput.writableSvg(rest.word(option)));
      default -> throw rest.unknown(option);
    }
  }

  public static void main(String[] args) {
    PrintStream out = new PrintStream(System.out, false, UTF_8);
    int code = run(List.of(args), out, System.err);
    out.flush();
    System.exit(code);
  }

  /** Returns the exit code. */
  static int run(List<String> args, PrintStream out, PrintStream err) {
    try {
      new CompareMain(args).run(out);
      return 0;
    } catch (IllegalArgumentException e) {
      err.println("compare: " + e.getMessage());
      return 2;
    } catch (IOException e) {
      err.println("compare: cannot write the picture: " + e);
      return 1;
    }
  }

  private void run(PrintStream out) throws IOException {
    long end = (crashMs + backMs + 2_000) * 1_000;
    Comparison.Scenario scenario =
        new Comparison.Scenario(seed, crashMs * 1_000, Optional.of(backMs * 1_000), end);
    Comparison back = Comparison.of(scenario);
    Comparison never = Comparison.of(scenario.withoutReturn());
    out.printf(
        Locale.ROOT,
        "seed %d: coordinator and leader die at %.1f ms, in mid-write; back after %d ms; end at %d ms%n%n",
        seed,
        back.crash() / 1e3,
        backMs,
        end / 1_000);
    table(
        out,
        List.of(
            back.twoPhaseMetrics(),
            back.paxosMetrics(),
            never.twoPhaseMetrics(),
            never.paxosMetrics()));
    out.printf(
        Locale.ROOT,
        "%nWho waited in 2PC, at the last try before the coordinator was back: %s%n",
        back.twoPhaseMetrics().waiters());
    if (svg.isPresent()) {
      draw(svg.get(), ComparisonPictures.overview(back), out);
      draw(beside("-2pc"), ComparisonPictures.twoPhaseDiagram(back), out);
      draw(beside("-paxos"), ComparisonPictures.paxosDiagram(back), out);
    }
  }

  private static void draw(Path file, String picture, PrintStream out) throws IOException {
    Files.writeString(file, picture);
    out.println("drawn: " + file);
  }

  /** The file of the picture with another ending. */
  private Path beside(String end) {
    Path file = svg.orElseThrow();
    return file.resolveSibling(
        String.valueOf(file.getFileName()).replaceFirst("([.]svg)?$", end + ".svg"));
  }

  private static void table(PrintStream out, List<ComparisonMetrics> runs) {
    out.printf(
        Locale.ROOT,
        "%-38s %10s %10s %12s %12s%n",
        "",
        "2PC",
        "Paxos",
        "2PC, never",
        "Paxos, never");
    out.printf(Locale.ROOT, "%-38s %10s %10s %12s %12s%n", "", "", "", "back", "back");
    row(out, "answered before the crash", runs, ComparisonMetrics::before);
    row(out, "answered while the machine is away", runs, ComparisonMetrics::during);
    row(out, "answered afterwards", runs, ComparisonMetrics::after);
    row(out, "longest time without an answer, ms", runs, f -> f.silence() / 1_000);
    row(out, "keys locked when it died", runs, f -> f.lockedAtCrash().size());
    row(out, "longest lock, ms", runs, f -> f.longestLock() / 1_000);
    row(out, "keys x ms locked while it is away", runs, f -> f.lockedDuring() / 1_000);
    row(out, "still locked at the end", runs, f -> f.isLockedAtTheEnd() ? "yes" : "no");
  }

  private static void row(
      PrintStream out,
      String name,
      List<ComparisonMetrics> runs,
      Function<ComparisonMetrics, Object> metric) {
    List<Object> all = runs.stream().map(metric).toList();
    out.printf(
        Locale.ROOT,
        "%-38s %10s %10s %12s %12s%n",
        name,
        all.get(0),
        all.get(1),
        all.get(2),
        all.get(3));
  }
}
