package synod.tools.console.load;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;
import synod.tools.load.Chart;
import synod.tools.load.Interval;
import synod.tools.load.LoadPlan;
import synod.tools.load.Result;

/**
 * Prints the progress and the result of a load. A terminal shows the progress in one line that is
 * overwritten each second. Elsewhere there is a line each second, or ten lines for a long load.
 */
final class LoadOutput implements Consumer<Result.Progress> {
  private static final int BAR_WIDTH = 20;
  private static final double MAX_LINES = 10;
  private static final double TOLERANCE_SECONDS = 0.5;
  private static final double MS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Screen screen;
  private final LoadPlan plan;
  private double nextLineSeconds;

  LoadOutput(Screen screen, LoadPlan plan) {
    this.screen = screen;
    this.plan = plan;
  }

  // ---------------------------------------------------------------- progress

  @Override
  public void accept(Result.Progress progress) {
    if (screen.isTerminal()) {
      screen.overwrite(bar(progress) + line(progress));
    } else if (progress.seconds() > nextLineSeconds - TOLERANCE_SECONDS) {
      nextLineSeconds = progress.seconds() + Math.max(1, plan.seconds() / MAX_LINES);
      screen.print(line(progress));
    }
  }

  private String bar(Result.Progress progress) {
    int full =
        (int) Math.min(BAR_WIDTH, Math.round(BAR_WIDTH * progress.seconds() / plan.seconds()));
    return "[" + "#".repeat(full) + ".".repeat(BAR_WIDTH - full) + "] ";
  }

  private String line(Result.Progress progress) {
    Interval last = progress.lastSecond();
    return String.format(
        Locale.ROOT,
        "%.0f of %d s  %6.0f ops/s  p99 %s  errors %d",
        progress.seconds(),
        plan.seconds(),
        last.rate(),
        last.isOutage() ? "none" : String.format(Locale.ROOT, "%.1f ms", last.latency().p99()),
        progress.total().counts().errors());
  }

  /** Removes the progress line from the terminal. */
  void clearProgress() {
    if (screen.isTerminal()) {
      screen.overwrite("");
    }
  }

  // ---------------------------------------------------------------- result

  void printResult(Result result, List<Chart.Mark> marks) {
    screen.print(table(result.total()));
    if (!result.firstRefusal().isEmpty()) {
      screen.print("refused, the first with: " + result.firstRefusal());
    }
    if (!result.firstUnknown().isEmpty()) {
      screen.print("unknown, the first because: " + result.firstUnknown());
    }
    screen.print(
        String.format(
            Locale.ROOT,
            "longest time without an answer: %.0f ms, from %.1f s on",
            result.longestOutage().lengthNs() / MS,
            result.seconds(result.longestOutage().fromNs())));
    for (Chart.Mark mark : marks) {
      double seconds = Math.max(0, result.seconds(mark.atNs()));
      screen.print(String.format(Locale.ROOT, "at %.1f s: %s", seconds, mark.label()));
    }
  }

  private static TextTable table(Interval total) {
    TextTable table =
        new TextTable(
            "done", "ops/s", "p50 ms", "p99 ms", "p99.9 ms", "max ms", "refused", "unknown");
    table.add(
        List.of(
            String.valueOf(total.counts().done()),
            String.valueOf(Math.round(total.rate())),
            ms(total.latency().p50()),
            ms(total.latency().p99()),
            ms(total.latency().p999()),
            ms(total.latency().max()),
            String.valueOf(total.counts().refused()),
            String.valueOf(total.counts().unknown())));
    return table;
  }

  private static String ms(double ms) {
    return String.format(Locale.ROOT, "%.2f", ms);
  }
}
