package synod.commands.types;

import java.util.List;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Decimal;

/**
 * The arguments of a command that removes from the first of several keys that has something: {@code
 * numkeys key ... end [COUNT n]}.
 *
 * @param first the index of the first key
 * @param end the index of the argument that names an end
 */
record MultiPopArguments(int first, int end) {
  /** {@code index} is that of the number of keys. */
  static MultiPopArguments of(Arguments arguments, int index) {
    long keys = Decimal.parse(arguments.get(index)).orElse(0);
    if (keys <= 0) {
      throw CommandError.of("numkeys should be greater than 0");
    }
    if (keys >= arguments.size() - index - 1) {
      throw CommandError.syntax();
    }
    return new MultiPopArguments(index + 1, index + 1 + (int) keys);
  }

  List<Bytes> keys(Arguments arguments) {
    return arguments.all().subList(first, end);
  }

  /** How many items or members to remove. */
  long count(Arguments arguments) {
    if (arguments.size() == end + 1) {
      return 1;
    }
    if (!arguments.isOption(end + 1, "COUNT")) {
      throw CommandError.syntax();
    }
    long count = Decimal.parse(arguments.get(end + 2)).orElse(0);
    if (count <= 0) {
      throw CommandError.of("count should be greater than 0");
    }
    if (arguments.size() > end + 3) {
      throw CommandError.syntax();
    }
    return count;
  }

  /** The optional count after the key of {@code SPOP} or {@code ZPOPMIN}. */
  static long countToPop(Arguments arguments) {
    if (arguments.size() == 2) {
      return 1;
    }
    String problem = "value is out of range, must be positive";
    arguments.integer(2, problem);
    return arguments.atLeast(2, 0, problem);
  }
}
