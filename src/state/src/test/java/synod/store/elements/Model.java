package synod.store.elements;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** The value of the key {@code k} in plain Java. It draws requests, and knows their replies. */
abstract class Model {
  static final String NIL = "(nil)";

  private static final List<String> LIKE_INTEGERS =
      List.of("", "-", "-0", "007", "+1", "1.0", " 1", "9223372036854775808", "1e3");

  /** {@code reply}: all strings and numbers in it, whatever its structure is. */
  record Step(List<String> request, List<String> reply, boolean hasOrder) {
    Step inAnyOrder() {
      return new Step(request, reply, false);
    }
  }

  final SplittableRandom random;

  Model(SplittableRandom random) {
    this.random = random;
  }

  abstract Model copy();

  abstract int size();

  /** Changes the model. The steps mostly bring its size nearer to the goal. */
  abstract Step change(int goal);

  abstract Step readPart();

  abstract Step readAll();

  /** Whether the key exists. */
  boolean exists() {
    return size() > 0;
  }

  void advance(long ms) {}

  /** The command that scans the {@link #names}, if the type has one. */
  Optional<String> scan() {
    return Optional.empty();
  }

  Set<String> names() {
    return Set.of();
  }

  static Step step(Object reply, Object... request) {
    return new Step(flat(List.of(request)), flat(reply), true);
  }

  static List<String> flat(Object value) {
    List<String> all = new ArrayList<>();
    if (value instanceof Collection<?> items) {
      items.forEach(item -> all.addAll(flat(item)));
    } else {
      all.add(value == null ? NIL : value.toString());
    }
    return all;
  }

  <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** An integer of any width, often the first or last of that width. */
  String integer() {
    long power = 1L << (8 * random.nextInt(1, 9) - 1);
    return Long.toString(
        switch (random.nextInt(4)) {
          case 0 -> (random.nextBoolean() ? power : -power) - random.nextInt(2);
          case 1 -> random.nextInt(-2, 130);
          default -> random.nextLong() >> random.nextInt(64);
        });
  }

  /** A string that a packed collection takes. */
  String shortString() {
    return switch (random.nextInt(8)) {
      case 0 -> oneOf(LIKE_INTEGERS);
      case 1 -> ofLength(64);
      case 2, 3, 4 -> integer();
      default -> ofLength(random.nextInt(1, 20));
    };
  }

  /** Now and then it is near a limit of an item, a run, a leaf or a page. */
  String anyString() {
    return random.nextInt(40) > 0
        ? shortString()
        : ofLength(oneOf(List.of(127, 256, 511, 4096, 8192, 16_384)) + random.nextInt(-8, 3));
  }

  String ofLength(int length) {
    return ("s" + random.nextInt(100_000) + "x".repeat(length)).substring(0, length);
  }
}
