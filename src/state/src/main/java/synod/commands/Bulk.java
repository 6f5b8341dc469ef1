package synod.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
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

  /** The same for names whose records may be large. Returns for how many the effect was true. */
  public static long eachByName(Database database, List<Bytes> names, Predicate<Bytes> effect) {
    int count = names.size();
    IntUnaryOperator order = IntUnaryOperator.identity();
    if (areMany(count, database)) {
      int[] sorted = StringSorter.of(count, names::get);
      order = index -> sorted[index];
    }
    IntUnaryOperator position = order;
    return database.inParts(
        count,
        1,
        (from, to) -> {
          long found = 0;
          for (int i = from; i < to; i++) {
            found += effect.test(names.get(position.applyAsInt(i))) ? 1 : 0;
          }
          return found;
        });
  }
}
