package synod.tools.sim;

import java.util.List;
import java.util.Optional;

/**
 * The command line of {@code simulate}.
 *
 * @param seed a single seed, instead of many
 * @param script a file, instead of seeds
 */
record SimulateOptions(
    Seeds seedRange, Optional<Long> seed, Optional<String> script, Output output) {
  private static final String USAGE =
      "usage: simulate [--seeds N] [--first N] [--seconds N] [--threads N]"
          + " | --seed N [SHOW...] | --script FILE [SHOW...]\n"
          + "SHOW: --transcript | --svg FILE | --ladder | --step";
  private static final long SECONDS_A_DAY = 86_400;
  private static final long MOST_SECONDS = 1_000_000_000;
  private static final int MOST_THREADS = 1_024;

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

  long first() {
    return seedRange.first();
  }

  long seeds() {
    return seedRange.seeds();
  }

  long seconds() {
    return seedRange.seconds();
  }

  int threads() {
    return seedRange.threads();
  }

  static SimulateOptions parse(List<String> args) {
    int threads = Runtime.getRuntime().availableProcessors();
    SimulateOptions options =
        new SimulateOptions(
            new Seeds(1, 1_000, SECONDS_A_DAY, threads),
            Optional.empty(),
            Optional.empty(),
            new Output(false, Optional.empty(), false, false));
    OptionReader rest = new OptionReader(args, USAGE);
    while (!rest.isEmpty()) {
      options = options.with(rest.next(), rest);
    }
    return options.checked(rest);
  }

  private SimulateOptions checked(OptionReader arguments) {
    boolean one = seed.isPresent() || script.isPresent();
    if (!one && !output.isEmpty()) {
      throw arguments.wrong(
          "--transcript, --svg, --ladder and --step show one run: name it by --seed or --script");
    }
    return this;
  }

  private SimulateOptions with(String option, OptionReader rest) {
    Seeds c = seedRange;
    Output s = output;
    return switch (option) {
      case "--first" -> with(new Seeds(rest.number(option), c.seeds(), c.seconds(), c.threads()));
      case "--seeds" -> with(new Seeds(c.first(), rest.number(option), c.seconds(), c.threads()));
      case "--seconds" ->
          with(
              new Seeds(
                  c.first(), Long.MAX_VALUE / 2, rest.number(option, MOST_SECONDS), c.threads()));
      case "--threads" ->
          with(
              new Seeds(
                  c.first(), c.seeds(), c.seconds(), (int) rest.number(option, MOST_THREADS)));
      case "--seed" -> new SimulateOptions(c, Optional.of(rest.number(option)), script, s);
      case "--script" -> new SimulateOptions(c, seed, Optional.of(rest.word(option)), s);
      case "--transcript" -> with(new Output(true, s.svg(), s.ladder(), s.step()));
      case "--svg" ->
          with(new Output(s.transcript(), Optional.of(rest.word(option)), s.ladder(), s.step()));
      case "--ladder" -> with(new Output(s.transcript(), s.svg(), true, s.step()));
      case "--step" -> with(new Output(s.transcript(), s.svg(), s.ladder(), true));
      default -> throw rest.unknown(option);
    };
  }

  private SimulateOptions with(Seeds other) {
    return new SimulateOptions(other, seed, script, output);
  }

  private SimulateOptions with(Output other) {
    return new SimulateOptions(seedRange, seed, script, other);
  }
}
