package synod.commands.types;

import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.Items;
import synod.commands.Database.Items.End;
import synod.commands.Decimal;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.Slice;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on lists that search for an item. */
public final class ListSearchCommands {
  public static final List<RedisCommand> ALL =
      Category.LIST.since(
          Level.LISTS,
          reads(
              "lpos",
              -3,
              Keys.FIRST,
              O_N,
              "key item [RANK n] [COUNT n] [MAXLEN n]: the indexes of equal items",
              ListSearchCommands::positions),
          adds(
                  "linsert",
                  5,
                  Keys.FIRST,
                  O_N,
                  "key BEFORE|AFTER item new: adds an item beside another",
                  ListSearchCommands::insert)
              .onlyWrites()
              .mayTakeLong(),
          removes(
                  "lrem",
                  4,
                  Keys.FIRST,
                  O_N,
                  "key count item: removes equal items, from the end if count is negative",
                  ListSearchCommands::remove)
              .onlyWrites()
              .mayTakeLong());

  private ListSearchCommands() {}

  /** A search for equal items. */
  private static final class Search {
    private final Bytes wanted;
    private final long most;
    private final long maxSearched;
    private final List<Long> places = new ArrayList<>();
    private final List<Long> indexes = new ArrayList<>();
    private long skipped;
    private long searched;

    /**
     * @param most 0 for all
     * @param maxSearched the search ends after as many items; 0 for none
     */
    Search(Bytes wanted, long most, long skipped, long maxSearched) {
      this.wanted = wanted;
      this.most = most;
      this.skipped = skipped;
      this.maxSearched = maxSearched;
    }

    Search run(Items list, End from, Database database) {
      long limit = database.maxSteps() / database.prices().steps().limitPerSearched();
      list.scan(from, 0, (place, item) -> visit(place, item, limit));
      return this;
    }

    private boolean visit(long place, Slice item, long limit) {
      if (searched == limit) {
        throw RefusalCode.LONG_SEARCH.error(searched);
      }
      if (item.is(wanted) && skipped-- <= 0) {
        places.add(place);
        indexes.add(searched);
      }
      searched++;
      return searched != maxSearched && (most == 0 || places.size() < most);
    }
  }

  private static Reply positions(Arguments arguments, Database database) {
    long rank = 1;
    long count = -1;
    long length = 0;
    for (int i = 3; i < arguments.size(); i += 2) {
      if (i + 1 == arguments.size()) {
        throw CommandError.syntax();
      }
      if (arguments.is(i, "RANK")) {
        rank = rank(invertible(arguments, i + 1));
      } else if (arguments.is(i, "COUNT")) {
        count = notNegative("COUNT", arguments.get(i + 1));
      } else if (arguments.is(i, "MAXLEN")) {
        length = notNegative("MAXLEN", arguments.get(i + 1));
      } else {
        throw CommandError.syntax();
      }
    }
    Items list = ListCommands.list(arguments, database);
    Search search = new Search(arguments.get(2), count < 0 ? 1 : count, Math.abs(rank) - 1, length);
    List<Long> found = search.run(list, rank > 0 ? End.FIRST : End.LAST, database).indexes;
    boolean isUp = rank > 0;
    List<Reply> indexes =
        found.stream()
            .map(index -> (Reply) new Reply.Int(isUp ? index : list.size() - 1 - index))
            .toList();
    if (count >= 0) {
      return new Reply.Array(indexes);
    }
    return indexes.isEmpty() ? Reply.NIL : indexes.get(0);
  }

  private static long invertible(Arguments arguments, int index) {
    long number = arguments.integer(index);
    if (number == Long.MIN_VALUE) {
      throw CommandError.of(
          "value is out of range, value must between "
              + -Long.MAX_VALUE
              + " and "
              + Long.MAX_VALUE);
    }
    return number;
  }

  private static long rank(long rank) {
    if (rank == 0) {
      throw CommandError.of(
          "RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use"
              + " negative to start from the end of the list");
    }
    return rank;
  }

  private static long notNegative(String option, Bytes argument) {
    long value = Decimal.parse(argument).orElse(-1);
    if (value < 0) {
      throw CommandError.of(option + " can't be negative");
    }
    return value;
  }

  private static Reply insert(Arguments arguments, Database database) {
    boolean isBefore = arguments.is(2, "BEFORE");
    if (!isBefore && !arguments.is(2, "AFTER")) {
      throw CommandError.syntax();
    }
    Items list = ListCommands.list(arguments, database);
    if (list.size() == 0) {
      return new Reply.Int(0);
    }
    List<Long> places = new Search(arguments.get(3), 1, 0, 0).run(list, End.FIRST, database).places;
    if (places.isEmpty()) {
      return new Reply.Int(-1);
    }
    list.insert(places.get(0), isBefore ? End.FIRST : End.LAST, arguments.get(4));
    return new Reply.Int(list.size());
  }

  private static Reply remove(Arguments arguments, Database database) {
    long count = invertible(arguments, 2);
    Items list = ListCommands.list(arguments, database);
    List<Long> places =
        new Search(arguments.get(3), Math.abs(count), 0, 0)
            .run(list, count < 0 ? End.LAST : End.FIRST, database)
            .places;
    list.removeAll(places);
    return new Reply.Int(places.size());
  }
}
