package synod.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import synod.base.Bytes;
import synod.base.StringSorter;

/**
 * Runs a command with very many arguments {@linkplain Database#inParts in parts}. The effect gets
 * some of the arguments each time, and returns an amount, such as the number of added members.
 */
public final class Bulk {
  /** The items of one part. */
  public static final int PART = 512;

  private Bulk() {}

  /** For items whose order matters. Returns the sum of the amounts. */
  public static long inOrder(
      Database database, List<Bytes> items, ToLongFunction<List<Bytes>> effect) {
    return areMany(items.size(), database)
        ? database.inParts(
            items.size(), PART, (from, to) -> effect.applyAsLong(items.subList(from, to)))
        : effect.applyAsLong(items);
  }

  /**
   * For items that begin with a name. They run in the order of their names, so each part changes a
   * few neighbouring leaves. Items with equal names keep their order.
   *
   * @param width the arguments of an item
   */
  public static long byName(
      Database database, List<Bytes> arguments, int width, ToLongFunction<List<Bytes>> effect) {
    int count = arguments.size() / width;
    if (!areMany(count, database)) {
      return effect.applyAsLong(arguments);
    }
    int[] order = StringSorter.of(count, item -> arguments.get(item * width));
    return database.inParts(
        count,
        PART,
        (from, to) -> {
          List<Bytes> part = new ArrayList<>((to - from) * width);
          for (int i = from * width; i < to * width; i++) {
            part.add(arguments.get(order[i / width] * width + i % width));
          }
          return effect.applyAsLong(part);
        });
  }

  /** Whether a command should run so many items in parts. Fewer run in the order of the request. */
  public static boolean areMany(long items, Database database) {
    return items > database.prices().quotas().itemsAtOnce();
  }

  /** Deletes keys, whose records may be large. Returns how many have existed. */
  public static long delete(Database database, List<Bytes> keys) {
    int count = keys.size();
    if (!areMany(count, database)) {
      return database.inParts(count, 1, deleting(database, keys));
    }
    List<Bytes> sorted = new ArrayList<>(count);
    for (int index : StringSorter.of(count, keys::get)) {
      sorted.add(keys.get(index));
    }
    return database.deleteInParts(sorted, deleting(database, sorted));
  }

  private static Database.Part deleting(Database database, List<Bytes> keys) {
    return (from, to) -> {
      long found = 0;
      for (int i = from; i < to; i++) {
        found += database.key(keys.get(i)).delete() ? 1 : 0;
      }
      return found;
    };
  }
}
