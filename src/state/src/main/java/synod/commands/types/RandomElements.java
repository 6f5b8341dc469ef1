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
public final class RandomElements {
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
    long most = database.limits().maxReply() / database.prices().heap().replyItem();
    int drawn = howMany(count, most, set);
    // It pays first: a reply that turns out too large would cost a script nothing.
    database.addWork((long) database.prices().steps().randomMember() * drawn);
    int[] places = places(drawn, count < 0, set, database);
    return at(places, set, set.size() / DENSE, MemoryLimit.ofReply(database));
  }

  /** The number of names that a count asks for. Refuses more than {@code most}. */
  public static int howMany(long count, long most, Names set) {
    long drawn = count < 0 && set.size() > 0 ? -count : Math.min(Math.max(0, count), set.size());
    if (drawn > most) {
      throw RefusalCode.MANY_MEMBERS.error(most);
    }
    return (int) drawn;
  }

  /** Draws ranks. */
  public static int[] places(int count, boolean mayRepeat, Names set, Database database) {
    return mayRepeat ? anyPlaces(count, set, database) : distinctPlaces(count, set, database);
  }

  private static int[] anyPlaces(int count, Names set, Database database) {
    int[] places = new int[count];
    for (int i = 0; i < places.length; i++) {
      places[i] = database.random((int) set.size());
    }
    return places;
  }

  /** The first steps of a Fisher-Yates shuffle, which remembers only the places that it moves. */
  private static int[] distinctPlaces(int count, Names set, Database database) {
    int size = (int) set.size();
    int[] places = new int[count];
    Map<Integer, Integer> moved = new LinkedHashMap<>();
    for (int i = 0; i < places.length; i++) {
      int chosen = i + database.random(size - i);
      places[i] = moved.getOrDefault(chosen, chosen);
      moved.put(chosen, moved.getOrDefault(i, i));
    }
    return places;
  }

  /**
   * The members at these places of the set, in the order of the places.
   *
   * @param minScanned so many places are found by one scan, and fewer by a search for each
   */
  public static List<Bytes> at(int[] places, Names set, long minScanned, MemoryLimit limit) {
    if (places.length == 0) {
      return List.of();
    }
    int[] sorted = Arrays.stream(places).sorted().distinct().toArray();
    List<Bytes> found = new ArrayList<>(sorted.length);
    if (sorted.length < minScanned) {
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
