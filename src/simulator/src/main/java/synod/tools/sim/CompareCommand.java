package synod.tools.sim;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options.WrongUse;

/**
 * {@code ./run-cluster.sh compare}: shows one crash under two-phase commit and under Paxos. Exit
 * code 0: both are shown; 1: a picture could not be written; 2: wrong command line.
 */
final class CompareCommand {
  private static final long MAX = 60_000;

  private final long seed;
  private final long crashMs;
  private final long backMs;
  private final Optional<Path> svg;

  CompareCommand(List<String> args) throws WrongUse {
    Flags flags = new Flags(HelpTable.options("compare", args));
    this.seed = flags.number("--seed", MAX).orElse(1L);
    this.crashMs = flags.number("--crash-ms", MAX).orElse(2_000L);
    this.backMs = flags.number("--back-ms", MAX).orElse(3_000L);
    this.svg = flags.text("--svg").map(RunOutput::writableSvg);
  }

  /** Returns the exit code. */
  int run(PrintStream out, PrintStream err) {
    try {
      run(out);
      return 0;
    } catch (IOException e) {
      err.println("compare: cannot write the picture: " + e);
      return 1;
    }
  }

  private void run(PrintStream out) throws IOException {
    long end = (crashMs + backMs + 2_000) * 1_000;
    TwoPhaseComparison.Scenario scenario =
        new TwoPhaseComparison.Scenario(seed, crashMs * 1_000, Optional.of(backMs * 1_000), end);
    TwoPhaseComparison back = TwoPhaseComparison.of(scenario);
    TwoPhaseComparison never = TwoPhaseComparison.of(scenario.withoutReturn());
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
