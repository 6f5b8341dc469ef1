package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** The memory that the log counts bounds the memory that the state takes. */
class OccupancyTest {
  /** The roots of all trees. */
  private static final long CONSTANT = 32 << 10;

  private final StateMachineFixture state = new StateMachineFixture();
  private final Tables tables = new Tables();

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 12);
  }

  private static void assertWithinBound(Tables some) {
    ObjectSizes measured = ObjectSizes.of(some);
    assertTrue(
        measured.bytes() <= 1.25 * some.footprint() + CONSTANT,
        measured.bytes() + " bytes are counted as " + some.footprint());
    assertTrue(measured.largest() < 2 * LongValue.PAGE, "an object of " + measured.largest());
  }

  // ---------------------------------------------------------------- commands

  /** Each phase sweeps over the names of one type in one order, with values of one size. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void anyHistoryOfCommandsKeepsTheBound(int seed) {
    Random random = new Random(seed);
    List<Integer> types = List.of(random.nextInt(6), random.nextInt(6));
    for (int phase = 0; phase < 14; phase++) {
      int type = types.get(random.nextInt(2));
      int size = List.of(0, 1, 8, 60, 700, 2100, 5000, 40_000).get(random.nextInt(8));
      int spared = List.of(2, 10, 1000).get(random.nextInt(3));
      boolean removes = random.nextInt(3) == 0;
      List<Command> commands = new ArrayList<>();
      for (int name : names(removes ? 2000 : Math.min(2000, 2_000_000 / (size + 1)), random)) {
        if (!removes || name % spared != 0) {
          commands.add(call(removes ? removal(type, name) : write(type, name, "v".repeat(size))));
        }
      }
      state.apply(commands.toArray(Command[]::new));
      assertWithinBound(state.store.tables());
    }
    assertTrue(state.machine().audit().isConsistent());
  }

  private static List<Integer> names(int count, Random random) {
    List<Integer> names = new ArrayList<>(IntStream.range(0, count).boxed().toList());
    switch (random.nextInt(3)) {
      case 0 -> Collections.reverse(names);
      case 1 -> Collections.shuffle(names, random);
      default -> {}
    }
    return names;
  }

  private static String[] write(int type, int number, String value) {
    String name = String.format(Locale.ROOT, "%05d", number);
    String member = name + value.substring(0, Math.min(value.length(), 5000));
    return switch (type) {
      case 0 -> new String[] {"set", name, value, "ex", "9000"};
      case 1 -> new String[] {"hset", "hash" + number / 500, name, value};
      case 2 -> new String[] {number % 3 == 0 ? "rpush" : "lpush", "list" + number % 7, value};
      case 3 -> new String[] {"sadd", "set", member};
      case 4 -> new String[] {"zadd", "sorted", name, member};
      default -> new String[] {"xadd", "stream" + number % 3, "*", name, value};
    };
  }

  private static String[] removal(int type, int number) {
    String name = String.format(Locale.ROOT, "%05d", number);
    return switch (type) {
      case 0 -> new String[] {"del", name};
      case 1 -> new String[] {"hdel", "hash" + number / 500, name};
      case 2 -> new String[] {number % 3 == 0 ? "rpop" : "lpop", "list" + number % 7};
      case 3 -> new String[] {"spop", "set"};
      case 4 -> new String[] {"zremrangebyscore", "sorted", name, name};
      default -> new String[] {"xtrim", "stream" + number % 3, "maxlen", "" + number / 3};
    };
  }

  private static Command call(String... arguments) {
    return new Command.Call(Command.Call.of(arguments).arguments(), CallLimits.NONE);
  }

  @Test
  void theItemsOfAQueueShareLeavesBesideALargeField() {
    state.apply(call("hset", "settings", "json", "x".repeat(5000)));

    state.apply(
        IntStream.range(0, 5000).mapToObj(n -> call("lpush", "q", "" + n)).toArray(Command[]::new));

    assertWithinBound(state.store.tables());
  }

  // ---------------------------------------------------------------- records

  @ParameterizedTest
  @CsvSource({"3000, 0", "3000, 100", "20000, 10", "300, 0"})
  void valuesThatShrinkShareLeaves(int before, int after) {
    for (int size : new int[] {before, after}) {
      for (int i = 0; i < 2000; i++) {
        put("key" + i, new byte[size]);
      }
    }

    assertWithinBound(committed());
  }

  /** Each leaf keeps a short key, and loses the long ones at which it was split. */
  @Test
  void longKeysLeaveNothingBehind() {
    List<String> gone = new ArrayList<>();
    for (int i = 1000; i < 1400; i++) {
      put(i + "z", new byte[1900]);
      put(i + "zz", new byte[1900]);
      gone.addAll(List.of(i + "y".repeat(9000) + 1, i + "y".repeat(9000) + 2));
    }
    gone.forEach(key -> put(key, new byte[0]));

    gone.forEach(key -> tables.set(Table.DATA, Bytes.utf8(key), Optional.empty(), null));

    assertWithinBound(committed());
  }

  /** The lengths lie around those at which a record gets its own leaf, and its value pages. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void longValuesKeepTheirBytesThroughEachKindOfChange(int seed) {
    Random random = new Random(seed);
    TreeMap<Bytes, Bytes> expected = new TreeMap<>();
    for (int step = 0; step < 1000; step++) {
      Bytes key = Bytes.utf8("k" + random.nextInt(30));
      byte[] bytes = new byte[length(random)];
      random.nextBytes(bytes);
      if (random.nextInt(4) == 0) {
        List<Records> gone = new ArrayList<>();
        tables.cut(Table.DATA, key, Bytes.utf8(key.utf8() + 5), gone::add);
        gone.forEach(tables::putBack);
      } else {
        Place place = tables.find(Table.DATA, key).map(Tables.Found::place).orElse(null);
        tables.set(Table.DATA, key, Optional.of(Bytes.of(bytes)), place);
        expected.put(key, Bytes.of(bytes));
      }
      int from = length(random);
      int to = from + length(random);
      assertEquals(
          Optional.ofNullable(expected.get(key)).map(whole -> part(whole, from, to)),
          tables.part(Table.DATA, key, from, to).map(part -> Bytes.of(part.bytes())));
    }

    for (Tables some : List.of(committed(), tables.copy())) {
      expected.forEach((key, value) -> assertEquals(Optional.of(value), some.get(Table.DATA, key)));
      assertEquals(tables.footprint(), some.footprint());
      assertEquals(tables.bytes(), some.bytes());
      assertWithinBound(some);
    }
  }

  private static int length(Random random) {
    int near = List.of(1, 1, 2036, 4084, LongValue.PAGE, 2 * LongValue.PAGE).get(random.nextInt(6));
    return near - 1 + random.nextInt(3);
  }

  private static Bytes part(Bytes whole, int from, int to) {
    return Bytes.of(Arrays.copyOfRange(Arrays.copyOf(whole.array(), to), from, to));
  }

  private void put(String key, byte[] value) {
    tables.set(Table.DATA, Bytes.utf8(key), Optional.of(Bytes.of(value)), null);
  }

  private Tables committed() {
    tables.commit(new Changes());
    return tables;
  }
}
