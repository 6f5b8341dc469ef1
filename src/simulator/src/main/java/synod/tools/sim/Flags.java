package synod.tools.sim;

import java.util.Optional;
import synod.tools.console.shell.Options;
import synod.tools.console.shell.Options.WrongUse;

/** The values of the simulator's flags. If a flag is repeated, its last value counts. */
record Flags(Options options) {
  Optional<String> text(String name) {
    return options.all(name).stream().reduce((earlier, later) -> later);
  }

  /** A number from 1 to {@code most}. */
  Optional<Long> number(String name, long most) throws WrongUse {
    Optional<String> word = text(name);
    try {
      Optional<Long> number = word.map(Long::valueOf);
      if (number.filter(one -> one < 1 || one > most).isEmpty()) {
        return number;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    String range = most == Long.MAX_VALUE ? "of 1 or more" : "from 1 to " + most;
    throw new WrongUse(name + " needs a number " + range + ", not '" + word.orElse("") + "'");
  }
}
