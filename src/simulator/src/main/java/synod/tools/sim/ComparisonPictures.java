package synod.tools.sim;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.tools.diagram.Diagram;
import synod.tools.sim.output.Recording;
import synod.tools.sim.output.TraceLog;
import synod.tools.sim.script.Script;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * The pictures of a {@link TwoPhaseComparison}: an overview of both runs, with answers as bars and
 * locked keys as lines, and for each protocol a diagram of the write that the crash interrupts.
 */
final class ComparisonPictures {
  private static final double LEFT = 124;
  private static final double WIDTH = 680;
  private static final double PANEL = 250;
  private static final double BARS = 90;
  private static final long STEP = 50_000;

  /** The part of the run that the diagram of two-phase commit shows, in microseconds. */
  private static final long BEFORE_CRASH = 20_000;

  private static final long AFTER_CRASH = 130_000;
  private static final long AFTER_RETURN = 60_000;
  private static final String STYLE =
      """
      .paper { fill: #ffffff }
      text { font: 13px Arial, "Liberation Sans", "DejaVu Sans Condensed", sans-serif; fill: #222222 }
      .head { font-weight: bold; font-size: 15px }
      .answer { fill: #2a6f97 }
      .lock { fill: #b5482a }
      .away { fill: #eeeeee }
      .axis { stroke: #555555 }
      @media (prefers-color-scheme: dark) {
        .paper { fill: #15181b }
        text { fill: #e4e7ea }
        .answer { fill: #5fb0dd }
        .lock { fill: #f08a66 }
        .away { fill: #2c3339 }
        .axis { stroke: #9aa3ab }
      }
      """;

  private final Svg svg;
  private final TwoPhaseComparison runs;

  private ComparisonPictures(TwoPhaseComparison runs) {
    this.runs = runs;
    this.svg =
        new Svg(new Point(LEFT + WIDTH + 20, 2 * PANEL + 30), "One crash: 2PC and Paxos", STYLE);
  }

  static String overview(TwoPhaseComparison runs) {
    ComparisonPictures picture = new ComparisonPictures(runs);
    picture.panel(0, "Two-phase commit", runs.twoPhaseMetrics());
    picture.panel(PANEL, "Paxos", runs.paxosMetrics());
    return picture.svg.end();
  }

  private double x(long micros) {
    return LEFT + WIDTH * micros / runs.scenario().end();
  }

  private void panel(double top, String name, ComparisonMetrics metrics) {
    double foot = top + 35 + BARS;
    double bottom = foot + 16 + 12 * TwoPhaseComparison.KEYS;
    long back = runs.scenario().back(runs.crash());
    svg.box(new Point(x(runs.crash()), top + 30), new Point(x(back), bottom), "away");
    svg.text(new Point(10, top + 22), name, "head");
    svg.text(new Point(x(runs.crash()), top + 26), "dies", "word");
    svg.text(new Point(x(back), top + 26), "is back", "word");
    svg.text(new Point(10, foot - 40), "answers in 50 ms", "word");
    answers(foot, metrics);
    svg.line(new Point(LEFT, foot), new Point(LEFT + WIDTH, foot), "axis");
    svg.text(new Point(10, foot + 60), "keys locked", "word");
    if (metrics.locks().isEmpty()) {
      svg.text(new Point(LEFT, foot + 60), "none, ever", "word");
    }
    for (ComparisonMetrics.Lock lock : metrics.locks()) {
      double y = foot + 10 + 12 * Integer.parseInt(lock.key().substring(1));
      double to = Math.max(x(lock.to()), x(lock.from()) + 0.5);
      svg.box(new Point(x(lock.from()), y), new Point(to, y + 9), "lock");
    }
    for (long second = 0; second <= runs.scenario().end(); second += 1_000_000) {
      svg.text(new Point(x(second), bottom + 14), second / 1_000_000 + " s", "word");
    }
  }

  private void answers(double foot, ComparisonMetrics metrics) {
    for (long from = 0; from < runs.scenario().end(); from += STEP) {
      long begin = from;
      double count = metrics.answers().stream().filter(t -> t >= begin && t < begin + STEP).count();
      svg.box(
          new Point(x(from), foot - Math.min(BARS, 4 * count)),
          new Point(x(from + STEP) - 1, foot),
          "answer");
    }
  }

  // ---------------------------------------------------------------- the interrupted write

  /** The transaction that is in doubt, around the crash and around the return of the machine. */
  static String twoPhaseDiagram(TwoPhaseComparison runs) {
    long transaction =
        events(runs.twoPhase(), "Blocked")
            .filter(blocked -> blocked.micros() > runs.crash())
            .findFirst()
            .map(blocked -> blocked.fact().slot())
            .orElse(0L);
    long back = runs.scenario().back(runs.crash());
    List<Entry> shown =
        runs.twoPhase().stream()
            .filter(entry -> entry.replica() != TraceLog.CLIENTS)
            .filter(entry ->
                (entry.micros() > runs.crash() - BEFORE_CRASH
                        && entry.micros() < runs.crash() + AFTER_CRASH)
                    || (entry.micros() >= back && entry.micros() < back + AFTER_RETURN))
            .toList();
    return diagram(
        "Two-phase commit: transaction " + transaction + " is in doubt", shown, transaction);
  }

  /** The slot that was open when the leader died. */
  static String paxosDiagram(TwoPhaseComparison runs) {
    TwoPhaseComparison.Scenario scenario = runs.scenario().at(runs.crash());
    Recording recording =
        new Recording(new Script(scenario.settings(), List.of(), scenario.end() / 1_000));
    TwoPhaseComparison.paxos(scenario, List.of(recording));
    List<Entry> all = recording.entries();
    long slot =
        events(all, "Proposed")
            .filter(proposed -> proposed.micros() <= runs.crash())
            .reduce((first, second) -> second)
            .map(proposed -> proposed.fact().slot())
            .orElse(0L);
    return diagram("Paxos: slot " + slot + " is open when the leader dies", all, slot);
  }

  private static String diagram(String title, List<Entry> entries, long slot) {
    return Diagram.svg(entries, new Diagram.Options(title, OptionalLong.of(slot), false));
  }

  private static Stream<Entry> events(List<Entry> entries, String event) {
    return entries.stream()
        .filter(entry -> entry.fact() instanceof Fact.Happened one && one.kind().equals(event));
  }
}
