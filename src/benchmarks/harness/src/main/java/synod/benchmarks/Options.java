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
      Set.of(
          "--seconds",
          "--warm-up",
          "--rounds",
          "--keys",
          "--calls",
          "--rtt",
          "--minutes",
          "--scale",
          "--seed",
          "--value");
  private static final String NUMBER = "[1-9][0-9]{0,8}";

  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  private List<Integer> sizes = List.of();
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
        if (!value.matches(NUMBER)) {
          throw new Invalid(argument + " needs a positive whole number");
        }
        options.numbers.put(argument, Integer.parseInt(value));
      } else if (argument.equals("--sizes")) {
        List<String> values = List.of((rest.hasNext() ? rest.next() : "").split(",", -1));
        if (!values.stream().allMatch(value -> value.matches(NUMBER))) {
          throw new Invalid("--sizes needs positive whole numbers, such as 20,300");
        }
        options.sizes = values.stream().map(Integer::valueOf).toList();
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

  /** The commands that one script calls. */
  public int calls() {
    return numbers.getOrDefault("--calls", 1000);
  }

  /** The round-trip time between two zones. */
  public Duration roundTrip() {
    return Duration.ofMillis(numbers.getOrDefault("--rtt", 10));
  }

  /** How long the whole benchmark should take. */
  public Duration total(int defaultMinutes) {
    return Duration.ofMinutes(numbers.getOrDefault("--minutes", defaultMinutes));
  }

  /** The numbers of elements to measure with. */
  public List<Integer> sizes(List<Integer> byDefault) {
    return sizes.isEmpty() ? byDefault : sizes;
  }

  /** The percentage of this size that {@code --scale} names, and at least 1. */
  public int scaled(int size) {
    return Math.toIntExact(Math.max(1, (long) size * numbers.getOrDefault("--scale", 100) / 100));
  }

  public int seed() {
    return numbers.getOrDefault("--seed", 1);
  }

  public int valueBytes() {
    return numbers.getOrDefault("--value", 16);
  }

  /** The arguments that are no options. */
  public List<String> names(String... byDefault) {
    return names.isEmpty() ? List.of(byDefault) : List.copyOf(names);
  }
}
