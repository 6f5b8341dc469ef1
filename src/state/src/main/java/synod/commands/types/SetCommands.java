package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.Complexity.O_SMALLEST;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Bulk;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.Elements;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on sets. */
public final class SetCommands {
  public static final List<RedisCommand> ALL =
      Category.SET.of(
          reads("scard", 2, Keys.FIRST, O_1, "The number of members", SetCommands::size)
              .fast()
              .tellsNoValue(),
          reads("smembers", 2, Keys.FIRST, O_N, "All members", SetCommands::members),
          reads("sismember", 3, Keys.FIRST, O_1, "Whether a member exists", SetCommands::contains)
              .fast()
              .tellsNoValue(),
          reads("smismember", -3, Keys.FIRST, O_M, "Which members exist", SetCommands::containsEach)
              .fast(),
          reads("srandmember", -2, Keys.FIRST, O_M, "[count]: some members", SetCommands::some),
          reads(
              "sscan",
              -3,
              Keys.FIRST,
              O_M,
              "key cursor [MATCH pattern] [COUNT n]: some members",
              scan(Scan.PAGING)),
          reads(
              "sunion", -2, Keys.ALL, O_N, "The members of any set", combined(SetOperation.UNION)),
          reads(
              "sinter",
              -2,
              Keys.ALL,
              O_SMALLEST,
              "The members of all sets",
              combined(SetOperation.INTERSECTION)),
          reads(
              "sdiff",
              -2,
              Keys.ALL,
              O_N,
              "The members of only the first",
              combined(SetOperation.DIFFERENCE)),
          adds("sadd", -3, Keys.FIRST, O_M, "Adds members", SetCommands::add)
              .accumulates()
              .fast()
              .onlyWrites(),
          adds("sunionstore", -3, Keys.ALL, O_N, "Keeps a union", stored(SetOperation.UNION))
              .accesses(KeyAccess.STORES_IN_FIRST)
              .mayTakeLong(),
          adds(
                  "sinterstore",
                  -3,
                  Keys.ALL,
                  O_SMALLEST,
                  "Keeps an intersection",
                  stored(SetOperation.INTERSECTION))
              .accesses(KeyAccess.STORES_IN_FIRST)
              .mayTakeLong(),
          adds(
                  "sdiffstore",
                  -3,
                  Keys.ALL,
                  O_N,
                  "Keeps a difference",
                  stored(SetOperation.DIFFERENCE))
              .accesses(KeyAccess.STORES_IN_FIRST)
              .mayTakeLong(),
          adds("smove", 4, Keys.FIRST_TWO, O_1, "Moves a member", SetCommands::move)
              .fast()
              .accesses(KeyAccess.MOVES),
          removes("srem", -3, Keys.FIRST, O_M, "Removes members", SetCommands::remove)
              .fast()
              .onlyWrites(),
          removes("spop", -2, Keys.FIRST, O_M, "[count]: removes some members", SetCommands::pop)
              .returningData()
              .fast());

  private SetCommands() {}

  private static Elements set(Bytes key, Database database) {
    return database.key(key).members();
  }

  private static Elements set(Arguments arguments, Database database) {
    return set(arguments.get(1), database);
  }

  public static List<Reply> replies(Collection<Bytes> members, Database database) {
    MemoryLimit limit = MemoryLimit.ofReply(database);
    List<Reply> replies = new ArrayList<>(members.size());
    members.forEach(member -> replies.add(limit.bulk(member)));
    return replies;
  }

  /** Returns whether the member is new. A known one is no change. */
  public static boolean add(Bytes member, Elements set) {
    boolean isNew = set.get(member).isEmpty();
    if (isNew) {
      set.put(member, Bytes.EMPTY);
    }
    return isNew;
  }

  // ---------------------------------------------------------------- one set

  private static Reply size(Arguments arguments, Database database) {
    return new Reply.Int(set(arguments, database).size());
  }

  private static Reply members(Arguments arguments, Database database) {
    Elements set = set(arguments, database);
    return new Reply.Members(
        Listing.of(
            database,
            page ->
                set.scanInPlace(
                    page.from(),
                    (member, empty) -> {
                      page.add(member);
                      return page.next(member);
                    })));
  }

  private static Reply contains(Arguments arguments, Database database) {
    return Reply.of(set(arguments, database).get(arguments.get(2)).isPresent());
  }

  private static Reply containsEach(Arguments arguments, Database database) {
    Elements set = set(arguments, database);
    return new Reply.Array(arguments.map(2, member -> Reply.of(set.get(member).isPresent())));
  }

  public static RedisCommand.Function scan(Scan.Paging paging) {
    return (arguments, database) -> {
      Scan.checkCursor(arguments);
      Elements set = set(arguments, database);
      return Scan.ofElements(arguments, set.size(), database)
          .run(paging, set, (member, items) -> items.accept(member));
    };
  }

  private static Reply add(Arguments arguments, Database database) {
    return count(
        arguments,
        database,
        (set, member) -> {
          set.expect(arguments.size() - 2);
          return add(member, set);
        });
  }

  private static Reply remove(Arguments arguments, Database database) {
    return count(arguments, database, (set, member) -> set.remove(member).isPresent());
  }

  /** Counts the members among the arguments for which an effect is true. */
  private static Reply count(
      Arguments arguments, Database database, BiPredicate<Elements, Bytes> effect) {
    return new Reply.Int(
        Bulk.byName(
            database,
            arguments.from(2),
            1,
            members -> {
              Elements set = set(arguments, database);
              return members.stream().filter(member -> effect.test(set, member)).count();
            }));
  }

  private static Reply move(Arguments arguments, Database database) {
    Elements from = set(arguments, database);
    if (from.size() == 0) {
      return Reply.of(false);
    }
    Elements to = set(arguments.get(2), database);
    boolean found = from.get(arguments.get(3)).isPresent();
    if (found && !arguments.get(1).equals(arguments.get(2))) {
      from.remove(arguments.get(3));
      database.key(arguments.get(1)).emit("srem");
      if (add(arguments.get(3), to)) {
        database.key(arguments.get(2)).emit("sadd");
      }
    }
    return Reply.of(found);
  }

  // ---------------------------------------------------------------- random members

  /** A negative count allows repeated members. */
  private static Reply some(Arguments arguments, Database database) {
    checkOneOption(arguments);
    long count = arguments.size() > 2 ? RandomElements.checkCount(arguments.integer(2)) : 1;
    Elements set = set(arguments, database);
    List<Bytes> chosen = RandomElements.choose(count, set, database);
    if (arguments.size() > 2) {
      return new Reply.Array(replies(chosen, database));
    }
    return Reply.of(chosen.stream().findFirst());
  }

  private static Reply pop(Arguments arguments, Database database) {
    checkOneOption(arguments);
    long count = MultiPopArguments.countToPop(arguments);
    Elements set = set(arguments, database);
    List<Bytes> chosen = RandomElements.choose(count, set, database);
    set.removeAll(chosen);
    return arguments.size() > 2
        ? new Reply.Members(replies(chosen, database))
        : Reply.of(chosen.stream().findFirst());
  }

  public static void checkOneOption(Arguments arguments) {
    if (arguments.size() > 3) {
      throw CommandError.syntax();
    }
  }

  // ---------------------------------------------------------------- several sets

  /** Makes one list of members from the sets of some keys. */
  public interface Combiner {
    List<Bytes> apply(List<Bytes> keys, Database database);
  }

  public static RedisCommand.Function combined(Combiner operation) {
    return (arguments, database) ->
        new Reply.Members(replies(operation.apply(arguments.from(1), database), database));
  }

  private static RedisCommand.Function stored(Combiner operation) {
    return (arguments, database) -> {
      List<Bytes> result = operation.apply(arguments.from(2), database);
      database.key(arguments.get(1)).delete();
      set(arguments, database).fill(result);
      return new Reply.Int(result.size());
    };
  }
}
