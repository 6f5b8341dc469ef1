package synod.commands.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.Names;
import synod.commands.MemoryLimit;
import synod.commands.RefusalCode;
import synod.commands.Reply;

/** Draws elements of a set, a hash or a sorted set. All replicas draw the same ones. */
final class RandomElements {
  /** Even of empty members, no more fitted into a reply before its limit was a setting. */
  private static final int OLD_MAX_CHOSEN = 1 << 20;

  /** A scan finds one in so many members at less cost than a search for each. */
  private static final int DENSE = 8;

  private RandomElements() {}

  /**
   * Answers {@code key [count [option]]}, as {@code HRANDFIELD} and {@code ZRANDMEMBER} do.
   *
   * @param option asks for the value of each element
   * @param open finds the elements, after the arguments have been checked
   */
  static Reply reply(Arguments arguments, String option, Supplier<Source> open, Database database) {
    long count = arguments.size() > 2 ? checkCount(arguments.integer(2)) : 1;
    boolean withValues = arguments.size() == 4 && arguments.is(3, option);
    if (arguments.size() > 3 && !withValues) {
      throw CommandError.syntax();
    }
    if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
      throw CommandError.of("value is out of range");
    }
    Source source = open.get();
    List<Bytes> chosen = choose(count, source.names(), database);
    if (arguments.size() == 2) {
      return Reply.of(chosen.stream().findFirst());
    }
    MemoryLimit limit = MemoryLimit.ofReply(database);
    Map<Bytes, Reply> values = new LinkedHashMap<>();
    List<Reply> items = new ArrayList<>();
    for (Bytes name : chosen) {
      items.add(limit.bulk(name));
      if (withValues) {
        Reply value = values.computeIfAbsent(name, source.value());
        limit.add(value instanceof Reply.Bulk bulk ? bulk.bytes().size() : Double.BYTES);
        items.add(value);
      }
    }
    return withValues ? new Reply.Tuples(items) : new Reply.Array(items);
  }

  /** The names of elements, and the value of each. */
  record Source(Names names, Function<Bytes, Reply> value) {}

  static long checkCount(long count) {
    if (count == Long.MIN_VALUE) {
      throw CommandError.of(
          "value is out of range, value must between -"
              + Long.MAX_VALUE
              + " and "
              + Long.MAX_VALUE);
    }
    return count;
  }

  /** A negative count allows repeated names. */
  static List<Bytes> choose(long count, Names set, Database database) {
    int[] places =
        count < 0 ? anyPlaces(-count, set, database) : distinctPlaces(count, set, database);
    return at(places, set, database);
  }

  private static int[] anyPlaces(long count, Names set, Database database) {
    int[] places = newPlaces(set.size() == 0 ? 0 : count, database);
    for (int i = 0; i < places.length; i++) {
      places[i] = database.random((int) set.size());
    }
    return places;
  }

  /** The first steps of a Fisher-Yates shuffle, which remembers only the places that it moves. */
  private static int[] distinctPlaces(long count, Names set, Database database) {
    int size = (int) set.size();
    int[] places = newPlaces(Math.min(count, size), database);
    Map<Integer, Integer> moved = new LinkedHashMap<>();
    for (int i = 0; i < places.length; i++) {
      int chosen = i + database.random(size - i);
      places[i] = moved.getOrDefault(chosen, chosen);
      moved.put(chosen, moved.getOrDefault(i, i));
    }
    return places;
  }

  /** Charges for the places first: a reply that turns out too large costs a script nothing. */
  private static int[] newPlaces(long count, Database database) {
    long most =
        database.rules().takesLargeCommands()
            ? database.limits().maxReply() / database.prices().heap().replyItem()
            : OLD_MAX_CHOSEN;
    if (count > most) {
      throw RefusalCode.MANY_MEMBERS.error(most);
    }
    if (database.rules().chargesForActualWork()) {
      database.addWork(database.prices().steps().randomMember() * count);
    }
    return new int[(int) count];
  }

  /** The members at these places of the set, in the order of the places. */
  private static List<Bytes> at(int[] places, Names set, Database database) {
    if (places.length == 0) {
      return List.of();
    }
    int[] sorted = Arrays.stream(places).sorted().distinct().toArray();
    boolean isSparse = database.rules().usesRanks() && sorted.length < set.size() / DENSE;
    MemoryLimit limit =
        database.rules().chargesForActualWork()
            ? MemoryLimit.ofReply(database)
            : MemoryLimit.none();
    List<Bytes> found = new ArrayList<>(sorted.length);
    if (isSparse) {
      Arrays.stream(sorted).mapToObj(set::nameAt).filter(limit::add).forEachOrdered(found::add);
    } else {
      int[] place = {0};
      set.scanNames(
          Bytes.EMPTY,
          member -> {
            if (place[0]++ == sorted[found.size()] && limit.add(member)) {
              found.add(member);
            }
            return found.size() < sorted.length;
          });
    }
    return Arrays.stream(places).mapToObj(i -> found.get(Arrays.binarySearch(sorted, i))).toList();
  }
}
