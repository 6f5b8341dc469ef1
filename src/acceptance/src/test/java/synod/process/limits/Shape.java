package synod.process.limits;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Data that fills a store by numbered commands, and commands that change it without growth. */
enum Shape {
  TINY_KEYS((n, round) -> many(1000, n, key -> List.of(scattered(key), "" + round), "MSET")),
  HALF_A_LEAF((n, round) -> many(50, n, key -> List.of(scattered(key), text(2100, round)), "MSET")),
  JUST_OVER_A_PAGE((n, round) -> List.of("SET", scattered(n), text(16_400, round))),
  LONG_NAMES((n, round) -> List.of("SET", scattered(n) + text(3000, 0), "1", "EX", "900" + round)),
  /** Each would take twice its size as one array of G1. */
  BITMAPS((n, round) -> List.of("SETBIT", "day:" + n, round == 0 ? "34000000" : "7", "1")),
  LARGE_FIELDS((n, round) -> List.of("HSET", "hash", scattered(n), text(4_250_000, round))),
  SMALL_HASHES(
      (n, round) -> many(20, 0, field -> List.of("" + field, "" + round), "HSET", "h" + n)),
  ONE_SORTED_SET((n, round) ->
      many(500, n, member -> List.of("" + (member + round), scattered(member)), "ZADD", "z")),
  /** Each list begins beside a large item of its neighbour. */
  QUEUES((n, round) ->
      round == 0
          ? many(2000, 0, item -> List.of(item == 0 ? text(5000, 0) : "" + item), "LPUSH", "q" + n)
          : List.of("LMOVE", "q" + n, "q" + n, "RIGHT", "LEFT"));

  @SuppressWarnings("ImmutableEnumChecker") // a function without a state
  private final Commands commands;

  private interface Commands {
    List<String> of(int number, int round);
  }

  Shape(Commands commands) {
    this.commands = commands;
  }

  List<String> write(int number) {
    return commands.of(number, 0);
  }

  /** Changes each key that the {@link #write} of this number has made. */
  List<String> change(int number) {
    return commands.of(number, 1);
  }

  /** A command with the arguments of the nth group of so many items. */
  private static List<String> many(
      int count, int group, IntFunction<List<String>> item, String... beginning) {
    List<String> command = new ArrayList<>(List.of(beginning));
    for (int i = 0; i < count; i++) {
      command.addAll(item.apply(group * count + i));
    }
    return command;
  }

  private static String scattered(int number) {
    return Integer.toHexString(number * 0x9e3779b1);
  }

  private static String text(int length, int round) {
    return (round == 0 ? "a" : "b").repeat(length);
  }
}
