package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_LOG_N;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Bulk;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.WorkLimit;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on sorted sets, without those of {@link RangeCommands}. */
public final class SortedSetCommands {
  private static final List<String> ADD_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");

  public static final List<RedisCommand> ALL =
      Category.SORTEDSET.of(
          reads("zcard", 2, Keys.FIRST, O_1, "The number of members", SortedSetCommands::size)
              .fast()
              .tellsNoValue(),
          reads("zscore", 3, Keys.FIRST, O_1, "The score of a member", SortedSetCommands::score)
              .fast(),
          reads("zmscore", -3, Keys.FIRST, O_M, "The scores of members", SortedSetCommands::scores)
              .fast(),
          reads(
              "zscan",
              -3,
              Keys.FIRST,
              O_M,
              "key cursor [MATCH pattern] [COUNT n] [NOSCORES]: some members and scores",
              scan(Scan.PAGING)),
          reads(
                  "zrandmember",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "[count [WITHSCORES]]: random members",
                  SortedSetCommands::some)
              .since(Level.DATA_COMMANDS),
          adds(
                  "zadd",
                  -4,
                  Keys.FIRST,
                  O_M,
                  "[NX|XX] [GT|LT] [CH] [INCR] score member ...: adds members",
                  SortedSetCommands::add)
              .fast()
              .onlyWrites(),
          adds("zincrby", 4, Keys.FIRST, O_LOG_N, "Adds to a score", SortedSetCommands::increment)
              .accumulates()
              .notifiesNothing()
              .fast(),
          removes("zrem", -3, Keys.FIRST, O_M, "Removes members", SortedSetCommands::remove)
              .fast()
              .onlyWrites(),
          removes(
                  "zpopmin",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "[count]: removes the members with the lowest scores",
                  pop(false, Removal.BY_RANK))
              .returningData()
              .fast(),
          removes(
                  "zpopmax",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "[count]: removes the members with the highest scores",
                  pop(true, Removal.BY_RANK))
              .returningData()
              .fast(),
          removes(
                  "zmpop",
                  -4,
                  Keys.COUNTED_FIRST,
                  O_M,
                  "numkeys key ... MIN|MAX [COUNT n]: removes members of the first set that has any",
                  (arguments, database) -> popOfSeveral(arguments, 1, Removal.BY_RANK, database))
              .returningData()
              .since(Level.LISTS));

  private SortedSetCommands() {}

  /** A member with its score. */
  public record Scored(Bytes member, double score) {
    public void addTo(List<Reply> flat) {
      flat.add(new Reply.Bulk(member));
      flat.add(new Reply.Real(score));
    }
  }

  static SortedSet sortedSet(Arguments arguments, Database database) {
    return database.key(arguments.get(1)).sortedSet();
  }

  /** Replaces whatever a key holds, and answers the number of members. Each must be named once. */
  public static Reply store(Bytes key, List<Scored> members, Database database) {
    WorkLimit work = WorkLimit.ofStoring(database);
    work.spend((long) work.prices().steps().storedMember() * members.size());
    database.key(key).delete();
    List<Bytes> names = members.stream().map(Scored::member).toList();
    double[] scores = members.stream().mapToDouble(Scored::score).toArray();
    database.key(key).sortedSet().fill(names, scores, work::check);
    return new Reply.Int(members.size());
  }

  private static Reply of(OptionalDouble score) {
    return score.isPresent() ? new Reply.Real(score.getAsDouble()) : Reply.NIL;
  }

  // ---------------------------------------------------------------- reads

  private static Reply size(Arguments arguments, Database database) {
    return new Reply.Int(sortedSet(arguments, database).size());
  }

  private static Reply score(Arguments arguments, Database database) {
    return of(sortedSet(arguments, database).score(arguments.get(2)));
  }

  private static Reply scores(Arguments arguments, Database database) {
    SortedSet set = sortedSet(arguments, database);
    return new Reply.Array(arguments.map(2, member -> of(set.score(member))));
  }

  /** The scores are strings here, also in RESP3. */
  public static RedisCommand.Function scan(Scan.Paging paging) {
    return (arguments, database) -> {
      Scan.checkCursor(arguments);
      SortedSet set = sortedSet(arguments, database);
      return Scan.ofElements(arguments, set.size(), database)
          .runWithValues(
              paging, set.members(), member -> text(set.score(member).orElseThrow(), database));
    };
  }

  private static Reply some(Arguments arguments, Database database) {
    Supplier<RandomElements.Source> open =
        () -> {
          SortedSet set = sortedSet(arguments, database);
          return new RandomElements.Source(set.members(), member -> of(set.score(member)));
        };
    return RandomElements.reply(arguments, "WITHSCORES", open, database);
  }

  private static Bytes text(double score, Database database) {
    database.addWork(database.dialect().costOfText(score));
    return Bytes.utf8(database.dialect().text(score));
  }

  // ---------------------------------------------------------------- ZADD

  private static Reply add(Arguments arguments, Database database) {
    Set<String> options = new TreeSet<>();
    int at = 2;
    while (at < arguments.size()
        && ADD_OPTIONS.contains(arguments.get(at).utf8().toUpperCase(Locale.ROOT))) {
      options.add(arguments.get(at).utf8().toUpperCase(Locale.ROOT));
      at++;
    }
    if (at == arguments.size() || (arguments.size() - at) % 2 != 0) {
      throw CommandError.syntax();
    }
    check(options, arguments.size() - at);
    List<Scored> members = new ArrayList<>();
    for (int i = at; i < arguments.size(); i += 2) {
      members.add(new Scored(arguments.get(i + 1), arguments.real(i)));
    }
    return add(arguments.get(1), members, options, database);
  }

  /** Adds members as {@code ZADD} does with these options, which are in capitals. */
  public static Reply add(Bytes key, List<Scored> members, Set<String> options, Database database) {
    database.addWork((long) database.prices().steps().addedMember() * members.size());
    if (Bulk.areMany(members.size(), database)) {
      return new Reply.Int(
          database.inParts(
              members.size(),
              Bulk.PART,
              (from, to) ->
                  new Addition(database.key(key).sortedSet(), options)
                      .count(members.subList(from, to))));
    }
    Addition addition = new Addition(database.key(key).sortedSet(), options);
    Reply reply = addition.run(members);
    if (options.contains("INCR") && addition.added + addition.changed > 0) {
      database.key(key).emit("zincr");
    }
    return reply;
  }

  private static void check(Set<String> options, int arguments) {
    if (options.contains("NX") && options.contains("XX")) {
      throw CommandError.of("XX and NX options at the same time are not compatible");
    }
    long exclusive =
        options.stream().filter(option -> List.of("GT", "LT", "NX").contains(option)).count();
    if (exclusive > 1) {
      throw CommandError.of("GT, LT, and/or NX options at the same time are not compatible");
    }
    if (options.contains("INCR") && arguments > 2) {
      throw CommandError.of("INCR option supports a single increment-element pair");
    }
  }

  /** Adds members under the options of {@code ZADD}. */
  private static final class Addition {
    private final SortedSet set;
    private final Set<String> options;
    private long added;
    private long changed;

    Addition(SortedSet set, Set<String> options) {
      this.set = set;
      this.options = options;
    }

    Reply run(List<Scored> members) {
      if (options.contains("INCR")) {
        return of(add(members.get(0)));
      }
      return new Reply.Int(count(members));
    }

    long count(List<Scored> members) {
      set.expect(members.size());
      members.forEach(this::add);
      return options.contains("CH") ? added + changed : added;
    }

    /** Returns the new score, or empty if the options do not allow the change. */
    private OptionalDouble add(Scored member) {
      OptionalDouble before = set.score(member.member());
      double next = options.contains("INCR") ? sum(before, member.score()) : member.score();
      if (!allows(before, next)) {
        return OptionalDouble.empty();
      }
      if (before.isPresent() && before.getAsDouble() == next) {
        return before;
      }
      added += before.isEmpty() ? 1 : 0;
      changed += before.isPresent() ? 1 : 0;
      set.put(member.member(), next);
      return OptionalDouble.of(next);
    }

    private boolean allows(OptionalDouble before, double next) {
      if (before.isEmpty()) {
        return !options.contains("XX");
      }
      return !options.contains("NX")
          && (!options.contains("GT") || next > before.getAsDouble())
          && (!options.contains("LT") || next < before.getAsDouble());
    }
  }

  private static double sum(OptionalDouble before, double amount) {
    double sum = before.isPresent() ? before.getAsDouble() + amount : amount;
    if (Double.isNaN(sum)) {
      throw CommandError.of("resulting score is not a number (NaN)");
    }
    return sum;
  }

  private static Reply increment(Arguments arguments, Database database) {
    double amount = arguments.real(2);
    SortedSet set = sortedSet(arguments, database);
    OptionalDouble before = set.score(arguments.get(3));
    double next = sum(before, amount);
    set.put(arguments.get(3), next);
    if (before.isEmpty() || before.getAsDouble() != next) {
      database.key(arguments.get(1)).emit("zincr");
    }
    return new Reply.Real(next);
  }

  // ---------------------------------------------------------------- removals

  private static Reply remove(Arguments arguments, Database database) {
    return new Reply.Int(
        Bulk.byName(
            database,
            arguments.from(2),
            1,
            members -> members.stream().filter(sortedSet(arguments, database)::remove).count()));
  }

  /** Removes the members that a command has found at an end. */
  public interface Removal {
    Removal BY_RANK =
        (set, members, highest) -> {
          if (members.size() > 1) {
            set.removeRange(highest ? set.size() - members.size() : 0, members.size());
          } else if (!members.isEmpty()) {
            set.remove(members.get(0).member());
          }
        };

    void remove(SortedSet set, List<Scored> members, boolean highest);
  }

  public static RedisCommand.Function pop(boolean highest, Removal removal) {
    return (arguments, database) -> {
      if (arguments.size() > 3) {
        throw CommandError.syntax();
      }
      long count = MultiPopArguments.countToPop(arguments);
      SortedSet set = sortedSet(arguments, database);
      List<Scored> popped = atEnd(set, count, highest, database);
      removal.remove(set, popped, highest);
      List<Reply> flat = new ArrayList<>();
      popped.forEach(each -> each.addTo(flat));
      return arguments.size() > 2 ? new Reply.Tuples(flat) : new Reply.Array(flat);
    };
  }

  /** Removes the member at an end. The set must have one. */
  public static Scored popOne(SortedSet set, boolean highest, Database database) {
    Scored popped = atEnd(set, 1, highest, database).get(0);
    set.remove(popped.member());
    return popped;
  }

  private static List<Scored> atEnd(SortedSet set, long count, boolean highest, Database database) {
    MemoryLimit limit = MemoryLimit.ofReply(database);
    List<Scored> popped = new ArrayList<>();
    if (count > 0) {
      SortedSet.MemberVisitor visitor =
          (member, score) ->
              limit.add(member) && popped.add(new Scored(member, score)) && popped.size() < count;
      if (highest) {
        set.scanDown(Double.POSITIVE_INFINITY, visitor);
      } else {
        set.scanUp(Double.NEGATIVE_INFINITY, visitor);
      }
    }
    return popped;
  }

  /** {@code index} is that of the number of keys. */
  public static Reply popOfSeveral(
      Arguments arguments, int index, Removal removal, Database database) {
    MultiPopArguments several = MultiPopArguments.of(arguments, index);
    boolean highest = arguments.is(several.end(), "MAX");
    if (!highest && !arguments.is(several.end(), "MIN")) {
      throw CommandError.syntax();
    }
    long count = several.count(arguments);
    for (Bytes key : several.keys(arguments)) {
      SortedSet set = database.key(key).sortedSet();
      if (set.size() > 0) {
        List<Scored> popped = atEnd(set, count, highest, database);
        removal.remove(set, popped, highest);
        List<Reply> members = new ArrayList<>();
        for (Scored each : popped) {
          List<Reply> member = new ArrayList<>();
          each.addTo(member);
          members.add(new Reply.Array(member));
        }
        database.key(key).emit(highest ? "zpopmax" : "zpopmin");
        return new Reply.Array(List.of(new Reply.Bulk(key), new Reply.Array(members)));
      }
    }
    return Reply.NO_ARRAY;
  }
}
