package synod.tools.sim;

import java.util.List;
import java.util.Optional;
import synod.tools.console.shell.HelpTable;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;

/**
 * The command line of {@code simulate}.
 *
 * @param seed a single seed, instead of many
 * @param script a file, instead of seeds
 */
record SimulateOptions(
    Seeds seedRange, Optional<Long> seed, Optional<String> script, Output output) {
  private static final long SECONDS_A_DAY = 86_400;
  private static final long MAX_SECONDS = 1_000_000_000;
  private static final int MAX_THREADS = 1_024;

  /** Many seeds, for so many seconds at most. */
  record Seeds(long first, long seeds, long seconds, int threads) {}

  /**
   * The output of one run.
   *
   * @param svg the file for the diagram
   * @param ladder whether a diagram in text follows the run
   * @param step whether the transcript waits for Enter after each line
   */
  record Output(boolean transcript, Optional<String> svg, boolean ladder, boolean step) {
    boolean isEmpty() {
      return !transcript && svg.isEmpty() && !ladder && !step;
    }
  }

  static SimulateOptions parse(List<String> args) throws WrongUse {
    Options options = HelpTable.options("simulate", args);
    Flags flags = new Flags(options);
    Seeds seeds = seeds(flags, String.join(" ", args));
    Optional<Long> seed = flags.number("--seed", Long.MAX_VALUE);
    Optional<String> script = flags.text("--script");
    Optional<String> svg = flags.text("--svg");
    Output output =
        new Output(
            options.flag("--transcript"), svg, options.flag("--ladder"), options.flag("--step"));
    if (seed.isEmpty() && script.isEmpty() && !output.isEmpty()) {
      throw new WrongUse(
          "--transcript, --svg, --ladder and --step show one run: name it by --seed or --script");
    }
    return new SimulateOptions(seeds, seed, script, output);
  }

  /** A time lifts the limit on the number of seeds, unless that number follows it. */
  private static Seeds seeds(Flags flags, String line) throws WrongUse {
    long seeds = flags.number("--seeds", Long.MAX_VALUE).orElse(1_000L);
    long cores = Runtime.getRuntime().availableProcessors();
    return new Seeds(
        flags.number("--first", Long.MAX_VALUE).orElse(1L),
        line.lastIndexOf("--seconds") > line.lastIndexOf("--seeds") ? Long.MAX_VALUE / 2 : seeds,
        flags.number("--seconds", MAX_SECONDS).orElse(SECONDS_A_DAY),
        flags.number("--threads", MAX_THREADS).orElse(cores).intValue());
  }
}
