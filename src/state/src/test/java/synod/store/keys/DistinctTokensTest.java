package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.commands.Versions;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.events.ChangeHistory;
import synod.store.log.Command;
import synod.store.tables.RestoreOffset;
import synod.store.tables.VersionCounter;

/** Versions and tokens in programs that keep them in doubles, or print only 14 digits. */
class DistinctTokensTest {
  private static final int OLD = Level.DISTINCT_TOKENS - 1;
  private static final long YEAR = 365L * 24 * 3600 * 1000;
  private static final long TODAY = RestoreOffset.START_OF_2026 + YEAR;
  private static final long HIGH = 1_695_344_645_026_873_300L;
  private static final long OF_15_DIGITS = 105_062_400_000_000L;

  private final StateMachineFixture state = new StateMachineFixture();

  static LongStream inexactFences() {
    return LongStream.of(
        Versions.FIRST_INEXACT - 30,
        50_000_000_000_000_000L,
        HIGH,
        (1L << 61) - 20_000,
        8_600_000_000_000_000_000L);
  }

  /** As node-redis and ioredis read an integer. */
  private static double inNode(long version) {
    double number = 0;
    for (char digit : Long.toString(version).toCharArray()) {
      number = number * 10 + (digit - '0');
    }
    return number;
  }

  /** As JavaScript writes a number. */
  private static long printed(double number) {
    return new BigDecimal(Double.toString(number)).longValueExact();
  }

  private static void assertRiseAsDoubles(List<Long> tokens) {
    for (int i = 1; i < tokens.size(); i++) {
      long earlier = tokens.get(i - 1);
      long later = tokens.get(i);
      assertTrue(
          inNode(earlier) < inNode(later) && (double) earlier < (double) later,
          earlier + ", then " + later);
    }
  }

  private String call(String request) {
    return shown(state.call(request));
  }

  private long set() {
    call("set k v");
    return state.version("k");
  }

  private long token(String key) {
    return state.machine().inspect(0, keys -> keys.key(Bytes.utf8(key)).token());
  }

  private String eval(String script, Object argument) {
    List<Bytes> words = new ArrayList<>(argumentsOf("eval script 0 " + argument));
    words.set(1, Bytes.utf8("local v = redis.call('SYNOD', 'VERSION', 'k')[1] " + script));
    return shown(state.call(words));
  }

  // ---------------------------------------------------------------- above 2^53

  @Test
  void aGapOutweighsTheRoundingOfAnyVersion() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 50_000; i++) {
      long least = 1L << random.nextInt(53, 63);
      long version = least + random.nextLong(least / 100 * 99);

      assertRiseAsDoubles(List.of(version, version + Versions.gapAfter(version)));
    }
  }

  @ParameterizedTest
  @MethodSource("inexactFences")
  void theWritesOfDifferentSlotsRiseAsDoubles(long fence) {
    List<Long> tokens = new ArrayList<>(List.of(fence));
    state.apply(command("synod fence " + fence), command("set k v"));
    for (int slot = 0; slot < 100; slot++) {
      tokens.add(state.version("k"));
      set();
    }

    assertRiseAsDoubles(tokens);
  }

  @ParameterizedTest
  @MethodSource("inexactFences")
  void theGrantsAndHandOversOfOneSlotRiseAsDoubles(long fence) {
    call("synod fence " + fence);
    String acquire = "synod acquire pool o%d px 9000 permits 20 wait";
    state.apply(
        IntStream.range(0, 40)
            .mapToObj(i -> command(acquire.formatted(i)))
            .toArray(Command[]::new));
    List<String> permits = IntStream.rangeClosed(1, 20).mapToObj(i -> "pool/" + i).toList();
    List<Long> tokens = new ArrayList<>(permits.stream().map(this::token).toList());

    call("del " + String.join(" ", permits));

    tokens.addAll(permits.stream().map(this::token).toList());
    assertRiseAsDoubles(tokens.stream().sorted().toList());
  }

  @Test
  void anIdleSlotAndARenewalLeaveNoFurtherGap() {
    call("synod fence " + HIGH);
    call("synod lock l ann px 9000");
    long before = state.machine().tokenBound();

    state.noOp();
    assertEquals(before, state.machine().tokenBound());
    state.apply(command("synod renew l ann px 9000"), command("set k v"));
    assertTrue(state.version("k") - state.version("l") < 100);
  }

  /** Each second has 2 million writes, among them 100,000 grants, in 16,000 slots. */
  @Test
  void theCounterOfARestoredStoreLastsForCenturiesAtTheFullPace() {
    call("synod fence " + HIGH);
    state.apply(command("set a 1"), command("set b 1"));
    long step = state.version("b") - state.version("a");

    double version = HIGH;
    for (int year = 0; year < 300; year++) {
      version += YEAR / 1e3 * (2e6 * step + 116_000.0 * (Versions.gapAfter((long) version) + step));
    }

    assertTrue(version < Long.MAX_VALUE, "reaches " + version);
  }

  @ParameterizedTest
  @MethodSource("inexactFences")
  void aRestoreOfAnEarlierBackupExceedsAYearOfGaps(long fence) {
    state.applyAt(OLD, TODAY, command("synod fence " + fence));
    long widest = Versions.gapAfter(Long.MAX_VALUE) + 20;
    long given = fence + YEAR / 1_000 * (2_000_000 * 20 + 58_000 * widest);

    StateRepair.startEpoch(new RestoreOffset(2 * YEAR), state.store.tables());
    state.reopen();

    assertRiseAsDoubles(List.of(given, set()));
  }

  @ParameterizedTest
  @MethodSource("inexactFences")
  void comparisonsRefuseWhatNodeMakesOfAVersion(long fence) {
    call("synod fence " + Math.max(fence, Versions.FIRST_INEXACT));
    for (int round = 0; round < 50; round++) {
      long version = set();
      long rounded = printed(inNode(version));
      for (String request :
          List.of("cas k %d v", "if not version k %d then", "if token k %d then")) {
        assertTrue(call("synod " + request.formatted(rounded)).contains("rounded"), request);
      }

      assertTrue(Versions.mayBeRounded(rounded));
      assertFalse(Versions.mayBeRounded(version));
      assertFalse(Versions.mayBeRounded(version + 1));
    }
  }

  @ParameterizedTest
  @MethodSource("inexactFences")
  void eachRoundingOfAnOddVersionIsRecognized(long fence) {
    long first = Math.max(fence, Versions.FIRST_INEXACT) | 1;
    for (long version = first; version < first + 2_000; version += 2) {
      for (double rounded : new double[] {inNode(version), (double) version}) {
        assertTrue(Versions.mayBeRounded((long) rounded), "all digits of " + rounded);
        assertTrue(Versions.mayBeRounded(printed(rounded)), "the shortest form of " + rounded);
      }
    }
  }

  @Test
  void anEvenVersionOfAnOldLevelStillMatchesAndThenConflicts() {
    state.applyAt(Level.COUNTED_VERSIONS - 1, command("synod fence " + HIGH));
    state.applyAt(Level.COUNTED_VERSIONS - 1, command("set k v"));
    long even = state.version("k");
    assertTrue(Versions.mayBeRounded(even));

    assertTrue(state.call("synod cas k " + even + " w") instanceof Reply.Int);
    assertTrue(state.call("synod cas k " + even + " w") instanceof Reply.Array);
    assertFalse(state.machine().changes().isKnown(even));
  }

  @Test
  void theLevelBeforeLeavesNoGaps() {
    state.useLevel(OLD);
    call("synod fence " + HIGH);

    assertEquals(set() + 2, set());
  }

  // ---------------------------------------------------------------- in scripts

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tostring(v)",
        "v .. ''",
        "cjson.encode(v)",
        "cjson.encode({ v }):sub(2, -2)",
        "string.format('%s', v)",
        "table.concat({ v })",
        "(('x'):gsub('x', v))"
      })
  void aScriptWritesAllDigitsOfAVersion(String text) {
    for (long fence : List.of(0L, OF_15_DIGITS, Versions.FIRST_INEXACT - 9)) {
      call("synod fence " + fence);

      assertEquals(Long.toString(set()), eval("return " + text, 0));
    }
  }

  @Test
  void aScriptWritesOtherNumbersAsRedisDoes() {
    call("synod fence " + OF_15_DIGITS);
    set();

    assertEquals(
        "1e+14 1.050624e+14 [1.2345678901235e+14]",
        eval("return 1e14 .. ' ' .. v + 1 .. ' ' .. cjson.encode({ 123456789012346 })", 0));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, OF_15_DIGITS, Versions.FIRST_INEXACT - 3, HIGH})
  void oneComparisonFitsEveryStore(long fence) {
    call("synod fence " + fence);
    String script = "return tostring(v) == ARGV[1] and 1 or 0";
    long older = set();
    long newer = set();

    assertEquals(List.of("0", "1"), List.of(eval(script, older), eval(script, newer)));
  }

  @Test
  void aVersionOf15DigitsIsStillANumberAndTheLevelBeforeShortensIt() {
    state.useLevel(OLD);
    call("synod fence " + OF_15_DIGITS);
    long version = set();
    assertEquals("1.050624e+14", eval("return tostring(v)", 0));

    state.useLevel(Level.NEWEST);
    assertEquals("1", eval("return v == tonumber(ARGV[1])", version));
  }

  // ---------------------------------------------------------------- a new store

  private static long firstVersion(StateMachineFixture store, int level, long timeOfDay) {
    store.applyAt(level, timeOfDay, command("set k v"));
    return store.version("k");
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000, 3_600_000, YEAR / 12, YEAR, 20 * YEAR})
  void aStoreThatBeginsLaterHasNoChangesSinceAVersionOfAnEarlierOne(long later) {
    long old = firstVersion(new StateMachineFixture(), Level.NEWEST, TODAY);

    long first = firstVersion(state, Level.NEWEST, TODAY + later);

    ChangeHistory history = state.machine().changes();
    assertTrue(Math.abs(first - old) > 1_000_000);
    assertNotEquals(history.isKnown(old), old <= history.next());
    assertTrue(history.isKnown(first));
    assertTrue(first < OF_15_DIGITS / 10 && first <= VersionCounter.ofClock(TODAY + later));
  }

  @Test
  void aStoreOfTheLevelBeforeBeginsAtOne() {
    assertEquals(1, firstVersion(state, OLD, TODAY));
  }
}
