package synod.tools.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Reads a command line option by option. It reports a wrong option by an {@link
 * IllegalArgumentException} that ends with the usage.
 */
final class OptionReader {
  private final Deque<String> rest;
  private final String usage;

  OptionReader(List<String> words, String usage) {
    this.rest = new ArrayDeque<>(words);
    this.usage = usage;
  }

  boolean isEmpty() {
    return rest.isEmpty();
  }

  /** The next option. */
  String next() {
    return rest.remove();
  }

  /** The value of the option. */
  String word(String option) {
    if (rest.isEmpty()) {
      throw wrong(option + " needs a value");
    }
    return rest.remove();
  }

  /** The value of the option as a number of 1 or more. */
  long number(String option) {
    return number(option, Long.MAX_VALUE);
  }

  long number(String option, long most) {
    String word = word(option);
    try {
      long number = Long.parseLong(word);
      if (number >= 1 && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    String range = most == Long.MAX_VALUE ? "of 1 or more" : "from 1 to " + most;
    throw wrong(option + " needs a number " + range + ", not '" + word + "'");
  }

  IllegalArgumentException unknown(String option) {
    return wrong("there is no option '" + option + "'");
  }

  IllegalArgumentException wrong(String problem) {
    return new IllegalArgumentException(problem + "\n" + usage);
  }
}
