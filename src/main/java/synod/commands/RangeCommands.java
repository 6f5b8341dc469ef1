package synod.commands;

import static synod.commands.Complexity.O_LOG_N;
import static synod.commands.Complexity.O_M;
import static synod.commands.RedisCommand.reads;
import static synod.commands.RedisCommand.removes;
import static synod.commands.SortedSetCommands.sortedSet;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import synod.commands.Database.SortedSet;
import synod.commands.SortedSetCommands.Scored;
import synod.paxos.Bytes;

/** The commands on ranges of a sorted set: by rank, by score or, among equal scores, by member. */
final class RangeCommands {
  static final List<RedisCommand> ALL =
      Category.SORTEDSET.of(
          reads(
              "zrange",
              -4,
              Keys.FIRST,
              O_M,
              "start stop [BYSCORE|BYLEX] [REV] [LIMIT offset count] [WITHSCORES]: a range",
              (words, database) -> range(words, database, new Options(words, 4))),
          reads(
              "zrevrange",
              -4,
              Keys.FIRST,
              O_M,
              "start stop [WITHSCORES]: a range of ranks, the highest scores first",
              (words, database) ->
                  range(words, database, new Options(words, 4).with(By.RANK, true))),
          reads(
              "zrangebyscore",
              -4,
              Keys.FIRST,
              O_M,
              "min max [WITHSCORES] [LIMIT offset count]: a range of scores",
              (words, database) ->
                  range(words, database, new Options(words, 4).with(By.SCORE, false))),
          reads(
              "zrevrangebyscore",
              -4,
              Keys.FIRST,
              O_M,
              "max min [WITHSCORES] [LIMIT offset count]: a range, the highest scores first",
              (words, database) ->
                  range(words, database, new Options(words, 4).with(By.SCORE, true))),
          reads(
              "zrangebylex",
              -4,
              Keys.FIRST,
              O_M,
              "min max [LIMIT offset count]: a range of members",
              (words, database) ->
                  range(words, database, new Options(words, 4).with(By.MEMBER, false))),
          reads(
              "zrevrangebylex",
              -4,
              Keys.FIRST,
              O_M,
              "max min [LIMIT offset count]: a range of members, the last first",
              (words, database) ->
                  range(words, database, new Options(words, 4).with(By.MEMBER, true))),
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
          reads("zrank", 3, Keys.FIRST, O_LOG_N, "The rank of a member", rank(false)).fast(),
          reads("zrevrank", 3, Keys.FIRST, O_LOG_N, "The rank of a member from the end", rank(true))
              .fast(),
          removes(
                  "zremrangebyrank",
                  4,
                  Keys.FIRST,
                  O_M,
                  "Removes a range of ranks",
                  remove(By.RANK))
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

  private RangeCommands() {}

  /** What the limits of a range are. */
  private enum By {
    RANK,
    SCORE,
    MEMBER
  }

  /** The options of {@code ZRANGE} and its older forms. */
  private static final class Options {
    private By by = By.RANK;
    private boolean descending;
    private boolean withScores;
    private boolean hasLimit;
    private long offset;
    private long count = -1;

    Options(Words words, int index) {
      for (int i = index; i < words.size(); i++) {
        if (words.is(i, "WITHSCORES")) {
          withScores = true;
        } else if (words.is(i, "REV")) {
          descending = true;
        } else if (words.is(i, "BYSCORE")) {
          by = By.SCORE;
        } else if (words.is(i, "BYLEX")) {
          by = By.MEMBER;
        } else if (words.is(i, "LIMIT") && i + 2 < words.size()) {
          hasLimit = true;
          offset = words.integer(i + 1);
          count = words.integer(i + 2);
          i += 2;
        } else {
          throw CommandError.syntax();
        }
      }
    }

    /** The older forms have these options in their names. */
    Options with(By limits, boolean isDescending) {
      if (by != By.RANK || descending) {
        throw CommandError.syntax();
      }
      by = limits;
      descending = isDescending;
      return this;
    }

    void check() {
      if (hasLimit && by == By.RANK) {
        throw new CommandError(
            "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
      }
      if (withScores && by == By.MEMBER) {
        throw new CommandError(
            "ERR syntax error, WITHSCORES not supported in combination with BYLEX");
      }
    }
  }

  private static Reply range(Words words, Database database, Options options) {
    options.check();
    Selection selection = select(words, options.by, options.descending);
    List<Scored> found = limited(selection, sortedSet(words, database), options);
    List<Reply> items = new ArrayList<>();
    if (options.withScores) {
      found.forEach(each -> each.addTo(items));
      return new Reply.Tuples(items);
    }
    found.forEach(each -> items.add(new Reply.Bulk(each.member())));
    return new Reply.Array(items);
  }

  /** Visits no more members than the options ask for. */
  private static List<Scored> limited(Selection selection, SortedSet set, Options options) {
    MemoryLimit limit = MemoryLimit.ofReply();
    List<Scored> found = new ArrayList<>();
    long[] skipped = {0};
    if (options.offset >= 0 && options.count != 0) {
      selection.scan(
          set,
          (member, score) -> {
            if (skipped[0] < options.offset) {
              skipped[0]++;
              return true;
            }
            limit.add(member);
            found.add(new Scored(member, score));
            return found.size() != options.count;
          });
    }
    return found;
  }

  /** A range whose limits have been read. */
  private interface Selection {
    /** Visits its members in order, until the visitor returns false. */
    void scan(SortedSet set, SortedSet.MemberVisitor visitor);
  }

  /** Reads the limits, the words 2 and 3. */
  private static Selection select(Words words, By by, boolean descending) {
    Bytes min = words.get(descending ? 3 : 2);
    Bytes max = words.get(descending ? 2 : 3);
    return switch (by) {
      case RANK -> {
        long start = words.integer(2);
        long stop = words.integer(3);
        yield (set, visitor) -> byRank(set, start, stop, descending, visitor);
      }
      case SCORE -> {
        ScoreLimit lowest = ScoreLimit.parse(min);
        ScoreLimit highest = ScoreLimit.parse(max);
        yield between(
            descending,
            descending ? highest.score() : lowest.score(),
            (member, score) -> lowest.isBelow(score),
            (member, score) -> highest.isAbove(score));
      }
      case MEMBER -> {
        MemberLimit lowest = MemberLimit.parse(min);
        MemberLimit highest = MemberLimit.parse(max);
        yield between(
            descending,
            descending ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY,
            (member, score) -> lowest.isBelow(member),
            (member, score) -> highest.isAbove(member));
      }
    };
  }

  // ---------------------------------------------------------------- ranks

  /** Negative ranks count from the end. */
  private static void byRank(
      SortedSet set, long start, long stop, boolean descending, SortedSet.MemberVisitor visitor) {
    long size = set.size();
    long first = Math.max(0, start < 0 ? start + size : start);
    long last = Math.min(size - 1, stop < 0 ? stop + size : stop);
    if (first > last) {
      return;
    }
    long behind = size - 1 - last;
    if (first <= behind) {
      part(set, descending, first, last - first + 1, visitor);
      return;
    }
    MemoryLimit limit = MemoryLimit.ofWork();
    Deque<Scored> found = new ArrayDeque<>();
    part(
        set,
        !descending,
        behind,
        last - first + 1,
        (member, score) -> {
          found.push(new Scored(member, score));
          return limit.add(member);
        });
    for (Scored each : found) {
      if (!visitor.visit(each.member(), each.score())) {
        return;
      }
    }
  }

  private static void part(
      SortedSet set,
      boolean descending,
      long skipped,
      long count,
      SortedSet.MemberVisitor visitor) {
    long[] rank = {0};
    scan(
        set,
        descending,
        descending ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY,
        (member, score) -> {
          boolean goesOn = rank[0] < skipped || visitor.visit(member, score);
          rank[0]++;
          return goesOn && rank[0] < skipped + count;
        });
  }

  private static void scan(
      SortedSet set, boolean descending, double from, SortedSet.MemberVisitor visitor) {
    if (descending) {
      set.scanDown(from, visitor);
    } else {
      set.scanUp(from, visitor);
    }
  }

  private static RedisCommand.Function rank(boolean descending) {
    return (words, database) -> {
      SortedSet set = sortedSet(words, database);
      Bytes wanted = words.get(2);
      if (set.score(wanted).isEmpty()) {
        return Reply.NIL;
      }
      long[] rank = {0};
      scan(
          set,
          descending,
          descending ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY,
          (member, score) -> {
            boolean isOther = !member.equals(wanted);
            rank[0] += isOther ? 1 : 0;
            return isOther;
          });
      return new Reply.Int(rank[0]);
    };
  }

  // ---------------------------------------------------------------- limits

  /** A limit of a range of scores: {@code 1.5}, {@code (1.5} without the limit, {@code -inf}. */
  private record ScoreLimit(double score, boolean exclusive) {
    static ScoreLimit parse(Bytes word) {
      boolean exclusive = word.size() > 0 && word.array()[0] == '(';
      Bytes number = exclusive ? Bytes.of(Arrays.copyOfRange(word.array(), 1, word.size())) : word;
      return new ScoreLimit(
          Reals.parse(number).orElseThrow(() -> CommandError.of("min or max is not a float")),
          exclusive);
    }

    boolean isBelow(double other) {
      return exclusive ? score < other : score <= other;
    }

    boolean isAbove(double other) {
      return exclusive ? score > other : score >= other;
    }
  }

  /**
   * A limit of a range of members: {@code [a}, {@code (a} without the limit, {@code -}, {@code +}.
   */
  private record MemberLimit(char kind, Bytes member) {
    static MemberLimit parse(Bytes word) {
      char kind = word.size() == 0 ? ' ' : (char) word.array()[0];
      boolean isOpenEnd = (kind == '-' || kind == '+') && word.size() == 1;
      if (!isOpenEnd && kind != '[' && kind != '(') {
        throw CommandError.of("min or max not valid string range item");
      }
      return new MemberLimit(kind, Bytes.of(Arrays.copyOfRange(word.array(), 1, word.size())));
    }

    /** Less than 0 if the limit is below the member; 0 if they are equal and the limit counts. */
    private int compare(Bytes other) {
      return switch (kind) {
        case '-' -> -1;
        case '+' -> 1;
        default -> member.compareTo(other);
      };
    }

    boolean isBelow(Bytes other) {
      return kind == '(' ? compare(other) < 0 : compare(other) <= 0;
    }

    boolean isAbove(Bytes other) {
      return kind == '(' ? compare(other) > 0 : compare(other) >= 0;
    }
  }

  /** The members that both limits allow. A scan begins at this score, and ends behind them. */
  private static Selection between(
      boolean descending,
      double from,
      SortedSet.MemberVisitor isAboveMin,
      SortedSet.MemberVisitor isBelowMax) {
    return (set, visitor) ->
        scan(
            set,
            descending,
            from,
            (member, score) -> {
              boolean aboveMin = isAboveMin.visit(member, score);
              boolean belowMax = isBelowMax.visit(member, score);
              boolean goesOn = descending ? aboveMin : belowMax;
              return goesOn && (!(aboveMin && belowMax) || visitor.visit(member, score));
            });
  }

  private static RedisCommand.Function count(By by) {
    return (words, database) -> {
      long[] count = {0};
      select(words, by, false).scan(sortedSet(words, database), (member, score) -> ++count[0] > 0);
      return new Reply.Int(count[0]);
    };
  }

  private static RedisCommand.Function remove(By by) {
    return (words, database) -> {
      Selection selection = select(words, by, false);
      SortedSet set = sortedSet(words, database);
      MemoryLimit limit = MemoryLimit.ofWork();
      List<Bytes> found = new ArrayList<>();
      selection.scan(set, (member, score) -> limit.add(member) && found.add(member));
      found.forEach(set::remove);
      return new Reply.Int(found.size());
    };
  }
}
