package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_LOG_N;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Bulk;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.Items;
import synod.commands.Database.Items.End;
import synod.commands.Decimal;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on lists, without those that search. */
public final class ListCommands {
  public static final List<RedisCommand> ALL =
      Category.LIST.since(
          Level.LISTS,
          reads("llen", 2, Keys.FIRST, O_1, "The number of items", ListCommands::length)
              .fast()
              .tellsNoValue(),
          reads(
              "lrange", 4, Keys.FIRST, O_M, "Items from one index to another", ListCommands::range),
          reads("lindex", 3, Keys.FIRST, O_LOG_N, "The item with an index", ListCommands::at),
          adds("lpush", -3, Keys.FIRST, O_M, "Adds items in front", push(End.FIRST, false))
              .accumulates()
              .fast()
              .onlyWrites(),
          adds("rpush", -3, Keys.FIRST, O_M, "Adds items at the end", push(End.LAST, false))
              .accumulates()
              .fast()
              .onlyWrites(),
          adds("lpushx", -3, Keys.FIRST, O_M, "Adds to a list that exists", push(End.FIRST, true))
              .accumulates()
              .fast()
              .onlyWrites(),
          adds("rpushx", -3, Keys.FIRST, O_M, "Adds to a list that exists", push(End.LAST, true))
              .accumulates()
              .fast()
              .onlyWrites(),
          removes("lpop", -2, Keys.FIRST, O_M, "[count]: removes the first items", pop(End.FIRST))
              .returningData()
              .fast(),
          removes("rpop", -2, Keys.FIRST, O_M, "[count]: removes the last items", pop(End.LAST))
              .returningData()
              .fast(),
          removes(
                  "lmpop",
                  -4,
                  Keys.COUNTED_FIRST,
                  O_M,
                  "numkeys key ... LEFT|RIGHT [COUNT n]: removes items of the first list that has any",
                  (arguments, database) -> popOfSeveral(arguments, 1, database))
              .returningData(),
          adds("lset", 4, Keys.FIRST, O_LOG_N, "Replaces the item with an index", ListCommands::set)
              .onlyWrites(),
          removes("ltrim", 4, Keys.FIRST, O_M, "Keeps a range of items", ListCommands::trim)
              .onlyWrites(),
          removes(
                  "lmove",
                  5,
                  Keys.FIRST_TWO,
                  O_1,
                  "from to LEFT|RIGHT LEFT|RIGHT: moves an item",
                  (arguments, database) ->
                      move(arguments, end(arguments, 3), end(arguments, 4), database))
              .returningData()
              .accesses(KeyAccess.MOVES),
          removes(
                  "rpoplpush",
                  3,
                  Keys.FIRST_TWO,
                  O_1,
                  "Moves the last item to the front of another list",
                  (arguments, database) -> move(arguments, End.LAST, End.FIRST, database))
              .returningData()
              .accesses(KeyAccess.MOVES));

  private ListCommands() {}

  static Items list(Arguments arguments, Database database) {
    return database.key(arguments.get(1)).items();
  }

  public static End end(Arguments arguments, int index) {
    if (arguments.is(index, "LEFT")) {
      return End.FIRST;
    }
    if (arguments.is(index, "RIGHT")) {
      return End.LAST;
    }
    throw CommandError.syntax();
  }

  // ---------------------------------------------------------------- reads

  private static Reply length(Arguments arguments, Database database) {
    return new Reply.Int(list(arguments, database).size());
  }

  /** Both ends belong to the range. Negative indexes count from the end of the list. */
  private record Range(long from, long count) {
    static Range of(Arguments arguments, long size) {
      long from = arguments.integer(2);
      long to = arguments.integer(3);
      long first = Math.max(0, from < 0 ? size + from : from);
      long last = Math.min(size - 1, to < 0 ? size + to : to);
      return new Range(first, last < first ? 0 : last - first + 1);
    }
  }

  private static Reply range(Arguments arguments, Database database) {
    arguments.integer(2);
    arguments.integer(3);
    Items list = list(arguments, database);
    Range range = Range.of(arguments, list.size());
    return new Reply.Array(Listing.of(database, page -> scan(list, range, page)));
  }

  private static void scan(Items list, Range range, Listing.Page page) {
    long[] left = {range.count() - page.skipped()};
    if (left[0] > 0) {
      list.scan(
          End.FIRST,
          range.from() + page.skipped(),
          (place, item) -> {
            page.add(item);
            return page.next() && --left[0] > 0;
          });
    }
  }

  private static Reply at(Arguments arguments, Database database) {
    Items list = list(arguments, database);
    if (list.size() == 0) {
      return Reply.NIL;
    }
    List<Reply> found = new ArrayList<>();
    scanFrom(arguments.integer(2), list, (place, item) -> !found.add(new Reply.Bulk(item.bytes())));
    return found.isEmpty() ? Reply.NIL : found.get(0);
  }

  /** Visits nothing if there is no item with this index. */
  private static void scanFrom(long index, Items list, Items.ItemVisitor visitor) {
    if (index >= 0) {
      list.scan(End.FIRST, index, visitor);
    } else if (index >= -list.size()) {
      list.scan(End.LAST, -1 - index, visitor);
    }
  }

  // ---------------------------------------------------------------- ends

  private static String pushEvent(End end) {
    return end == End.FIRST ? "lpush" : "rpush";
  }

  private static String popEvent(End end) {
    return end == End.FIRST ? "lpop" : "rpop";
  }

  private static RedisCommand.Function push(End end, boolean onlyIfThere) {
    return (arguments, database) -> {
      long before = list(arguments, database).size();
      if (onlyIfThere && before == 0) {
        return new Reply.Int(0);
      }
      return new Reply.Int(
          before
              + Bulk.inOrder(
                  database,
                  arguments.from(2),
                  items -> {
                    Items list = list(arguments, database);
                    list.addAll(end, items);
                    database.key(arguments.get(1)).emit(pushEvent(end));
                    return items.size();
                  }));
    };
  }

  private static RedisCommand.Function pop(End end) {
    return (arguments, database) -> {
      if (arguments.size() > 3) {
        throw CommandError.of("wrong number of arguments for '" + arguments.name() + "' command");
      }
      Optional<Long> count =
          arguments.size() > 2 ? Optional.of(notNegative(arguments.get(2))) : Optional.empty();
      Items list = list(arguments, database);
      if (count.isEmpty()) {
        return list.size() == 0 ? Reply.NIL : new Reply.Bulk(list.remove(end));
      }
      return list.size() == 0 ? Reply.NO_ARRAY : pop(list, end, count.get(), database);
    };
  }

  private static long notNegative(Bytes argument) {
    long count = Decimal.parse(argument).orElse(-1);
    if (count < 0) {
      throw CommandError.of("value is out of range, must be positive");
    }
    return count;
  }

  private static Reply pop(Items list, End end, long count, Database database) {
    MemoryLimit limit = MemoryLimit.ofReply(database);
    List<Reply> popped = new ArrayList<>();
    if (count > 0) {
      list.scan(
          end, 0, (place, item) -> popped.add(limit.bulk(item.bytes())) && popped.size() < count);
    }
    list.remove(end, popped.size());
    return new Reply.Array(popped);
  }

  /** {@code index} is that of the number of keys. */
  public static Reply popOfSeveral(Arguments arguments, int index, Database database) {
    MultiPopArguments several = MultiPopArguments.of(arguments, index);
    End end = end(arguments, several.end());
    long count = several.count(arguments);
    for (Bytes key : several.keys(arguments)) {
      Items list = database.key(key).items();
      if (list.size() > 0) {
        Reply popped = pop(list, end, count, database);
        database.key(key).emit(popEvent(end));
        return new Reply.Array(List.of(new Reply.Bulk(key), popped));
      }
    }
    return Reply.NO_ARRAY;
  }

  public static Reply move(Arguments arguments, End from, End to, Database database) {
    Items source = list(arguments, database);
    if (source.size() == 0) {
      return Reply.NIL;
    }
    boolean isSame = arguments.get(1).equals(arguments.get(2));
    Items target = isSame ? source : database.key(arguments.get(2)).items();
    List<Bytes> item = new ArrayList<>();
    source.scan(from, 0, (place, first) -> !item.add(first.bytes()));
    // In this order, a list of one item that is turned keeps its lifetime.
    target.add(to, item.get(0));
    database.key(arguments.get(2)).emit(pushEvent(to));
    source.remove(from);
    database.key(arguments.get(1)).emit(popEvent(from));
    return new Reply.Bulk(item.get(0));
  }

  // ---------------------------------------------------------------- indexes

  private static Reply set(Arguments arguments, Database database) {
    Items list = list(arguments, database);
    if (list.size() == 0) {
      throw CommandError.of("no such key");
    }
    List<Long> places = new ArrayList<>();
    scanFrom(arguments.integer(2), list, (place, item) -> !places.add(place));
    if (places.isEmpty()) {
      throw CommandError.of("index out of range");
    }
    list.set(places.get(0), arguments.get(3));
    return Reply.OK;
  }

  private static Reply trim(Arguments arguments, Database database) {
    arguments.integer(2);
    arguments.integer(3);
    Items list = list(arguments, database);
    Range range = Range.of(arguments, list.size());
    Database.Key key = database.key(arguments.get(1));
    if (list.size() > 0) {
      key.emit("ltrim");
    }
    if (range.count() == 0) {
      if (key.delete()) {
        key.emit("del");
      }
    } else if (range.count() < list.size()) {
      list.keep(range.from(), range.count());
    }
    return Reply.OK;
  }
}
