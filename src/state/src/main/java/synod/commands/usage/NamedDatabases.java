package synod.commands.usage;

import java.util.ArrayList;
import java.util.List;
import synod.commands.Arguments;
import synod.commands.Decimal;

/** The databases that a command uses besides the selected one. */
public enum NamedDatabases {
  NONE,
  /** Each argument names one, and the command does not use the selected one. */
  ARGUMENTS,
  AFTER_KEY,
  /** The value of the option {@code DB}, which follows two keys. */
  OPTION,
  /** The command names none, and uses all. */
  EVERY;

  /** Whether an argument may be the number of a database. */
  public boolean areArguments() {
    return this != NONE && this != EVERY;
  }

  /** The numbers in a request. The command itself refuses an argument that is none. */
  public List<Long> of(Arguments arguments) {
    List<Long> numbers = new ArrayList<>();
    for (int at = 1; at < arguments.size() && areArguments(); at++) {
      if (isAt(at, arguments)) {
        Decimal.parse(arguments.get(at)).ifPresent(numbers::add);
      }
    }
    return numbers;
  }

  private boolean isAt(int at, Arguments arguments) {
    return switch (this) {
      case NONE, EVERY -> false;
      case ARGUMENTS -> true;
      case AFTER_KEY -> at == 2;
      case OPTION -> at > 3 && arguments.is(at - 1, "DB");
    };
  }
}
