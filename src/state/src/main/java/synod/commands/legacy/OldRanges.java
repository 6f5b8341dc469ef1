package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Decimal;
import synod.commands.Reals;
import synod.commands.types.RangeCommands;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;

/** The commands on ranges of a sorted set. */
final class OldRanges {
  static final List<Difference> ALL =
      List.of(
          scanned(),
          below(Level.EDGE_CASES, "zrangebyscore", "zrevrangebyscore", "zcount", "zremrangebyscore")
              .translates(OldRanges::withStrictScores),
          below(Level.EDGE_CASES, "zrange")
              .translates(request -> isByScore(request) ? withStrictScores(request) : request),
          below(
                  Level.DATA_COMMANDS,
                  "zrange",
                  "zrevrange",
                  "zrangebyscore",
                  "zrevrangebyscore",
                  "zrangebylex",
                  "zrevrangebylex")
              .translates(OldRanges::withLastOptions),
          below(Level.DATA_COMMANDS, "zrank", "zrevrank").hasUsage(Usage::withoutOptions));

  private OldRanges() {}

  /** Each command is replaced by the one that works with {@link ScannedRanges}. */
  private static Difference scanned() {
    List<RedisCommand> old = new RangeCommands(ScannedRanges::new).all();
    List<String> names = old.stream().map(command -> command.usage().name()).toList();
    return new Difference(
        Level.RANKS, names, later -> old.get(names.indexOf(later.usage().name())));
  }

  private static boolean isByScore(Arguments arguments) {
    return IntStream.range(4, arguments.size()).anyMatch(at -> arguments.is(at, "BYSCORE"));
  }

  /** A limit may neither be empty nor too large for a double. */
  private static Arguments withStrictScores(Arguments arguments) {
    return isScore(arguments.get(2).array()) && isScore(arguments.get(3).array())
        ? arguments
        : Translations.replace(arguments, 2, Translations.UNKNOWN);
  }

  private static boolean isScore(byte[] limit) {
    int from = limit.length > 0 && limit[0] == '(' ? 1 : 0;
    return Reals.parse(Bytes.of(Arrays.copyOfRange(limit, from, limit.length))).isPresent();
  }

  /** Options may be repeated, and a count of -1 is a limit like any other negative one. */
  private static Arguments withLastOptions(Arguments arguments) {
    List<Bytes> request = new ArrayList<>(arguments.all().subList(0, 4));
    List<Bytes> direction = List.of();
    List<Bytes> by = List.of();
    for (int at = 4; at < arguments.size(); at++) {
      if (arguments.is(at, "REV")) {
        direction = List.of(arguments.get(at));
      } else if (arguments.is(at, "BYSCORE") || arguments.is(at, "BYLEX")) {
        by = List.of(arguments.get(at));
      } else if (arguments.is(at, "LIMIT") && at + 2 < arguments.size()) {
        request.add(arguments.get(at++));
        request.add(arguments.get(at++));
        request.add(arguments.is(at, "-1") ? Decimal.write(-2) : arguments.get(at));
      } else {
        request.add(arguments.get(at));
      }
    }
    request.addAll(4, direction);
    request.addAll(4, by);
    return new Arguments(request);
  }
}
