package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Reply;

/** The commands on lists. */
final class OldLists {
  static final List<Difference> ALL =
      List.of(
          below(Level.RANKS, "ltrim").runs(OldLists::trim),
          below(Level.EDGE_CASES, "lindex").checks(OldLists::checkIndex),
          below(Level.EDGE_CASES, "lpos").checks(OldLists::checkRank),
          below(Level.EDGE_CASES, "lrem").translates(OldLists::withInvertibleCount),
          below(Level.EDGE_CASES, "lmpop").translates(endingWithCount(1)),
          below(Level.EDGE_CASES, "blmpop").translates(endingWithCount(2)));

  /** More would hold up all other commands. */
  private static final long MAX_TRIMMED = 50_000;

  private static final Bytes LOWEST = Decimal.write(Long.MIN_VALUE);

  private OldLists() {}

  /** For extreme indexes the count overflows, and the list then stays whole. */
  private static Reply trim(Arguments arguments, Database database) {
    long from = arguments.integer(2);
    long to = arguments.integer(3);
    Database.Key key = database.key(arguments.get(1));
    Database.Items list = key.items();
    long first = Math.max(0, from < 0 ? list.size() + from : from);
    long count = Math.min(list.size() - 1, to < 0 ? list.size() + to : to) - first + 1;
    if (list.size() > 0) {
      key.emit("ltrim");
    }
    if (count <= 0) {
      if (key.delete()) {
        key.emit("del");
      }
    } else if (count < list.size()) {
      if (Math.min(count, list.size() - count) > MAX_TRIMMED) {
        throw CommandError.formatted(
            "LTRIM keeps or removes %d items at once: do it in parts", MAX_TRIMMED);
      }
      list.keep(first, count);
    }
    return Reply.OK;
  }

  /** The index must be a number even if the list is missing. */
  private static void checkIndex(Arguments arguments, Database database) {
    if (Decimal.parse(arguments.get(2)).isEmpty()
        && database.key(arguments.get(1)).type().isEmpty()) {
      arguments.integer(2);
    }
  }

  /** The lowest rank has a shorter error. The errors of the options before it come first. */
  private static void checkRank(Arguments arguments, Database database) {
    for (int at = 3; at + 1 < arguments.size(); at += 2) {
      OptionalLong number = Decimal.parse(arguments.get(at + 1));
      boolean isLimit = arguments.is(at, "COUNT") || arguments.is(at, "MAXLEN");
      boolean isValid =
          isLimit ? number.orElse(-1) >= 0 : arguments.is(at, "RANK") && number.orElse(0) != 0;
      if (!isValid) {
        return;
      }
      if (number.orElse(0) == Long.MIN_VALUE) {
        throw CommandError.of("value is out of range");
      }
    }
  }

  private static Arguments withInvertibleCount(Arguments arguments) {
    return arguments.get(2).equals(LOWEST)
        ? Translations.replace(arguments, 2, Decimal.write(-Long.MAX_VALUE))
        : arguments;
  }

  /**
   * An argument after {@code COUNT n} is an error before a wrong count is.
   *
   * @param index that of the number of keys
   */
  static UnaryOperator<Arguments> endingWithCount(int index) {
    return arguments -> {
      int option = Translations.afterKeys(arguments, index) + 1;
      return option + 2 < arguments.size()
          ? Translations.replace(arguments, option, Translations.UNKNOWN)
          : arguments;
    };
  }
}
