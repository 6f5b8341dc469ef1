package synod.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The command line. Each benchmark has defaults of its own. */
public final class Options {
  private static final Set<String> NUMBERS =
      Set.of("--seconds", "--warm-up", "--rounds", "--keys", "--rtt");

  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  private Optional<Checkout> baseline = Optional.empty();

  /** A mistake in the command line. */
  public static final class Invalid extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Invalid(String message) {
      super(message);
    }
  }

  private Options() {}

  static Options parse(List<String> arguments) {
    Options options = new Options();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      if (NUMBERS.contains(argument)) {
        String value = rest.hasNext() ? rest.next() : "";
        if (!value.matches("[1-9][0-9]{0,8}")) {
          throw new Invalid(argument + " needs a positive whole number");
        }
        options.numbers.put(argument, Integer.parseInt(value));
      } else if (argument.equals("--against")) {
        if (!rest.hasNext()) {
          throw new Invalid("--against needs the directory of a built checkout");
        }
        options.baseline = Optional.of(Checkout.baseline(rest.next()));
      } else if (argument.startsWith("-")) {
        throw new Invalid("unknown option " + argument + ": see 'run.sh help'");
      } else {
        options.names.add(argument);
      }
    }
    return options;
  }

  Optional<Checkout> baseline() {
    return baseline;
  }

  /** How long one turn of one store lasts. */
  public Duration turn(int defaultSeconds) {
    return Duration.ofSeconds(numbers.getOrDefault("--seconds", defaultSeconds));
  }

  /** How long a store is under load before its first turn. */
  public Duration warmUp(int defaultSeconds) {
    return Duration.ofSeconds(numbers.getOrDefault("--warm-up", defaultSeconds));
  }

  public int rounds(int byDefault) {
    return numbers.getOrDefault("--rounds", byDefault);
  }

  /** The size of the large data set. */
  public int keys(int byDefault) {
    return numbers.getOrDefault("--keys", byDefault);
  }

  /** The round-trip time between two zones. */
  public Duration roundTrip() {
    return Duration.ofMillis(numbers.getOrDefault("--rtt", 10));
  }

  /** The arguments that are no options. */
  public List<String> names(String... byDefault) {
    return names.isEmpty() ? List.of(byDefault) : List.copyOf(names);
  }
}
