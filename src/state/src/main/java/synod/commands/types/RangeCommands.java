package synod.commands.types;

import static synod.commands.types.SortedSetCommands.sortedSet;
import static synod.commands.usage.Complexity.O_LOG_N;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.Database.SortedSet.MemberVisitor;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.Slice;
import synod.commands.types.MemberRange.By;
import synod.commands.types.SortedSetCommands.Scored;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on ranges of a sorted set: by rank, by score or, among equal scores, by member. */
public final class RangeCommands {
  public static final List<RedisCommand> ALL = new RangeCommands(RankedRanges::new).all();

  private final BiFunction<SortedSet, Database, Ranges> finder;

  public RangeCommands(BiFunction<SortedSet, Database, Ranges> finder) {
    this.finder = finder;
  }

  public List<RedisCommand> all() {
    return Category.SORTEDSET.of(
        reads(
            "zrange",
            -4,
            Keys.FIRST,
            O_M,
            "start stop [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]: a range",
            (arguments, database) -> range(arguments, database, new RangeOptions(arguments))),
        adds(
                "zrangestore",
                -5,
                Keys.FIRST_TWO,
                O_M,
                "source start stop [BYSCORE|BYLEX] [REV] [LIMIT offset count]: keeps a range",
                this::store)
            .accesses(KeyAccess.STORES_IN_FIRST)
            .mayTakeLong()
            .since(Level.DATA_COMMANDS),
        reads(
            "zrevrange",
            -4,
            Keys.FIRST,
            O_M,
            "start stop [WITHSCORES]: a range of ranks, the highest scores first",
            range(By.RANK, true)),
        reads(
            "zrangebyscore",
            -4,
            Keys.FIRST,
            O_M,
            "min max [WITHSCORES] [LIMIT offset count]: a range of scores",
            range(By.SCORE, false)),
        reads(
            "zrevrangebyscore",
            -4,
            Keys.FIRST,
            O_M,
            "max min [WITHSCORES] [LIMIT offset count]: a range, the highest scores first",
            range(By.SCORE, true)),
        reads(
            "zrangebylex",
            -4,
            Keys.FIRST,
            O_M,
            "min max [LIMIT offset count]: a range of members",
            range(By.MEMBER, false)),
        reads(
            "zrevrangebylex",
            -4,
            Keys.FIRST,
            O_M,
            "max min [LIMIT offset count]: a range of members, the last first",
            range(By.MEMBER, true)),
        reads(
                "zcount",
                4,
                Keys.FIRST,
                O_LOG_N,
                "The number of members in a range of scores",
                count(By.SCORE))
            .fast(),
        reads(
                "zlexcount",
                4,
                Keys.FIRST,
                O_LOG_N,
                "The number of members in a range",
                count(By.MEMBER))
            .fast(),
        reads("zrank", -3, Keys.FIRST, O_LOG_N, "member [WITHSCORE]: its rank", rank(false)).fast(),
        reads(
                "zrevrank",
                -3,
                Keys.FIRST,
                O_LOG_N,
                "member [WITHSCORE]: its rank from the end",
                rank(true))
            .fast(),
        removes("zremrangebyrank", 4, Keys.FIRST, O_M, "Removes a range of ranks", remove(By.RANK))
            .onlyWrites(),
        removes(
                "zremrangebyscore",
                4,
                Keys.FIRST,
                O_M,
                "Removes a range of scores",
                remove(By.SCORE))
            .onlyWrites(),
        removes(
                "zremrangebylex",
                4,
                Keys.FIRST,
                O_M,
                "Removes a range of members",
                remove(By.MEMBER))
            .onlyWrites());
  }

  private RedisCommand.Function range(By by, boolean descending) {
    return (arguments, database) ->
        range(arguments, database, new RangeOptions(arguments).with(by, descending));
  }

  private Reply range(Arguments arguments, Database database, RangeOptions options) {
    MemberRange range = options.range(arguments);
    Ranges ranges = finder.apply(sortedSet(arguments, database), database);
    List<Reply> items = Listing.of(database, page -> scan(ranges, range, options, page));
    return options.withScores() ? new Reply.Tuples(items) : new Reply.Array(items);
  }

  private static void scan(
      Ranges ranges, MemberRange range, RangeOptions options, Listing.Page page) {
    long[] left = {options.count() - page.skipped()};
    MemberVisitor gather =
        (member, score) -> {
          if (options.withScores()) {
            page.add(member);
            page.addSmall(new Reply.Real(score));
          } else {
            page.add(Slice.of(member));
          }
          return page.next() && --left[0] > 0;
        };
    if (left[0] > 0) {
      ranges.scan(range, options.descending(), options.offset() + page.skipped(), gather);
    }
  }

  private Reply store(Arguments arguments, Database database) {
    // Without its first argument the request has the form of ZRANGE.
    Arguments read = new Arguments(arguments.from(1));
    RangeOptions options = new RangeOptions(read);
    if (options.withScores()) {
      throw CommandError.syntax();
    }
    MemoryLimit limit = MemoryLimit.ofScored(database);
    List<Scored> found = new ArrayList<>();
    scan(
        read,
        options,
        database,
        each -> {
          limit.add(each.member());
          found.add(each);
        });
    return SortedSetCommands.store(arguments.get(1), found, database);
  }

  private void scan(
      Arguments arguments, RangeOptions options, Database database, Consumer<Scored> output) {
    MemberRange range = options.range(arguments);
    SortedSet set = sortedSet(arguments, database);
    long[] left = {options.count()};
    MemberVisitor gather =
        (member, score) -> {
          output.accept(new Scored(member, score));
          return --left[0] > 0;
        };
    if (left[0] > 0) {
      finder.apply(set, database).scan(range, options.descending(), options.offset(), gather);
    }
  }

  private RedisCommand.Function rank(boolean descending) {
    return (arguments, database) -> {
      boolean withScore = arguments.size() > 3;
      if (arguments.size() > 4) {
        throw arguments.wrongArity();
      }
      if (withScore && !arguments.is(3, "WITHSCORE")) {
        throw CommandError.syntax();
      }
      SortedSet set = sortedSet(arguments, database);
      OptionalDouble score = set.score(arguments.get(2));
      if (score.isEmpty()) {
        return withScore ? Reply.NO_ARRAY : Reply.NIL;
      }
      Scored member = new Scored(arguments.get(2), score.getAsDouble());
      Reply rank = new Reply.Int(finder.apply(set, database).rank(member, descending));
      return withScore ? Reply.array(rank, new Reply.Real(member.score())) : rank;
    };
  }

  private RedisCommand.Function count(By by) {
    return (arguments, database) -> {
      MemberRange range = MemberRange.parse(arguments, by, false);
      return new Reply.Int(finder.apply(sortedSet(arguments, database), database).count(range));
    };
  }

  private RedisCommand.Function remove(By by) {
    return (arguments, database) -> {
      MemberRange range = MemberRange.parse(arguments, by, false);
      return new Reply.Int(
          finder
              .apply(sortedSet(arguments, database), database)
              .remove(range, () -> sortedSet(arguments, database)));
    };
  }
}
