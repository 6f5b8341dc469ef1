package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Expiry;
import synod.commands.Reply;
import synod.commands.usage.RedisCommand;

/** The commands on the lifetimes of keys and fields. */
final class OldExpiries {
  static final List<Difference> ALL =
      List.of(
          below(Level.TIMES_OF_DAY, "expiretime").runs(expiry(1000)),
          below(Level.TIMES_OF_DAY, "pexpiretime").runs(expiry(1)),
          below(Level.REDIS_8, "hexpire", "hpexpire", "hexpireat", "hpexpireat")
              .translates(request -> endingWithFields(request, 3, 1)),
          below(Level.REDIS_8, "hsetex").translates(request -> endingWithFields(request, 2, 2)),
          below(Level.REDIS_8, "hgetex").translates(request -> endingWithFields(request, 2, 1)),
          below(Level.EDGE_CASES, "expire", "pexpire", "expireat", "pexpireat")
              .translates(OldExpiries::withoutEmptyCondition));

  private OldExpiries() {}

  /** The time of day is computed from the time that is left, and rounded down. */
  private static RedisCommand.Function expiry(int unitMs) {
    return (arguments, database) -> {
      Database.Key key = database.key(arguments.get(1));
      Expiry expiry = key.expiry();
      if (expiry.isNever()) {
        return new Reply.Int(key.timeToLive());
      }
      long today = database.timeOfDay().orElseThrow(CommandError::noTimeOfDay);
      return new Reply.Int((today + expiry.at() - database.now()) / unitMs);
    };
  }

  /**
   * An option after the fields makes their count wrong.
   *
   * @param from the index of the first option
   * @param each the number of arguments for each field
   */
  private static Arguments endingWithFields(Arguments arguments, int from, int each) {
    for (int at = from; at + 1 < arguments.size(); at++) {
      if (arguments.is(at, "FIELDS")) {
        long count = Decimal.parse(arguments.get(at + 1)).orElse(0);
        long end = at + 2 + Math.min(count, arguments.size()) * each;
        return count > 0 && end < arguments.size()
            ? Translations.replace(arguments, (int) end, Translations.UNKNOWN)
            : arguments;
      }
    }
    return arguments;
  }

  private static Arguments withoutEmptyCondition(Arguments arguments) {
    return arguments.from(3).stream().allMatch(option -> option.size() == 0)
        ? Translations.first(3, arguments)
        : arguments;
  }
}
