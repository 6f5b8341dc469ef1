package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.commands.Versions;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.events.ChangeHistory;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.RestoreOffset;
import synod.store.tables.VersionCounter;

/** Versions that Lua and JavaScript can compare (rule 52). */
class CountedVersionsTest {
  private static final int OLD = Level.COUNTED_VERSIONS - 1;
  private static final long YEAR = 365L * 24 * 3600 * 1000;
  private static final long HIGH = 1_700_000_000_000_000_000L;

  /** Writes only if the key still has the version that the client has read. */
  private static final String WRITE_IF_UNCHANGED =
      """
      local version = redis.call('SYNOD', 'VERSION', 'k')[1]
      if version ~= tonumber(ARGV[1]) and version ~= ARGV[1] then return 0 end
      redis.call('SET', 'k', 'mine')
      return 1\
      """;

  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return shown(state.call(request));
  }

  private long set() {
    call("set k theirs");
    return state.version("k");
  }

  private Reply eval(String script, Object argument) {
    List<Bytes> words = new ArrayList<>(argumentsOf("eval script 0 " + argument));
    words.set(1, Bytes.utf8(script));
    return state.call(words);
  }

  private void restore(long ms) {
    StateRepair.startEpoch(new RestoreOffset(ms), state.store.tables());
    state.reopen();
  }

  @Test
  void growByTheCommandsAndNotByTheSlots() {
    assertEquals(1, set());
    state.noOp();
    state.noOp();
    state.apply(command("set a 1"), command("mset b 1 c 1"));

    assertEquals(
        List.of(2L, 3L, 3L, 4L),
        List.of(state.version("a"), state.version("b"), state.version("c"), set()));
  }

  @Test
  void anExpiryHasAVersionOfItsOwn() {
    call("set short 1 px 5");

    state.advance(10);

    assertEquals(3, set());
    assertEquals(List.of(1L, 2L, 3L), versionsSince(1));
  }

  private List<Long> versionsSince(long version) {
    var page = state.machine().changes().read(ChangeHistory.Place.of(version), key -> true);
    return page.orElseThrow().changes().stream().map(KeyChange::version).toList();
  }

  @Test
  void continueAboveThoseOfAnOldLevelAndAWatchResumesFromThem() {
    state.applyAt(OLD, command("set k 1"));
    long first = state.version("k");
    state.applyAt(OLD, command("set k 2"));
    long second = state.version("k");

    long third = set();

    assertTrue(third > second);
    assertEquals(third + 1, set());
    assertEquals(List.of(second, third, third + 1), versionsSince(first + 1));
  }

  @Test
  void stayExactThroughRestoresUntil2040() {
    long last = set();
    for (int year = 1; year <= 14; year++) {
      restore(year * YEAR);
      long next = set();

      assertTrue(last + YEAR * 1_000 < next && next < Versions.FIRST_INEXACT, last + ", " + next);
      last = next;
    }
  }

  @Test
  void aBusyOldStoreIsRestoredAboveWhatItHasGivenSinceTheBackupAndStaysExact() {
    StateRepair.skipTo(4_000_000_000L, 0, state.store.tables());
    state.reopen();
    state.applyAt(OLD, command("set k 1"));
    state.applyAt(Level.NEWEST, RestoreOffset.START_OF_2026 + YEAR, command("set k 2"));
    long saved = state.version("k");

    restore(2 * YEAR);

    long next = set();
    assertTrue(saved + YEAR * VersionCounter.PER_MS <= next + 1 && next < Versions.FIRST_INEXACT);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, Versions.FIRST_INEXACT - 3, Versions.FIRST_INEXACT, HIGH})
  void aScriptThatComparesVersionsSparesANewerWrite(long fence) {
    set();
    restore(YEAR);
    call("synod fence " + fence);
    for (int round = 0; round < 4; round++) {
      long older = set();
      long newer = set();

      assertEquals(new Reply.Int(0), eval(WRITE_IF_UNCHANGED, older));
      assertEquals(new Reply.Int(1), eval(WRITE_IF_UNCHANGED, newer));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis.call('SYNOD', 'VERSION', 'k')[1]",
        "redis.call('SYNOD', 'TOKEN', 'k')[1]",
        "redis.call('SYNOD', 'CAS', 'k', 0, 'v')[1]",
        "redis.pcall('SYNOD', 'LOCK', 'k', 'theirs', 'PX', 9)",
        "redis.call('SYNOD', 'RENEW', 'k', 'theirs', 'PX', 9)"
      })
  void aScriptGetsANumberWhileThatIsExactAndThenAString(String expression) {
    long low = set();
    assertEquals(new Reply.Int(low), eval("return " + expression, 0));

    call("synod fence " + HIGH);
    long high = set();
    assertEquals(Reply.text(Long.toString(high)), eval("return " + expression, 0));
  }

  @Test
  void otherIntegersStayNumbersAsInRedis() {
    assertEquals(
        Reply.text("number"), eval("return type(redis.call('INCRBY', 'n', ARGV[1]))", HIGH));
  }

  @ParameterizedTest
  @ValueSource(longs = {Versions.FIRST_INEXACT, 50_000_000_000_000_000L, HIGH})
  void aRoundedVersionIsRefusedAndAnOlderOneIsAConflict(long fence) {
    call("synod fence " + fence);
    for (int round = 0; round < 200; round++) {
      long older = set();
      long version = set();
      String shortest = new BigDecimal(Double.toString((double) version)).toPlainString();
      for (Object rounded : List.of((long) (double) version, shortest)) {
        assertTrue(call("synod cas k " + rounded + " v").contains("rounded"), rounded::toString);
      }

      assertTrue(state.call("synod cas k " + older + " v") instanceof Reply.Array);
      assertTrue(state.call("synod cas k " + version + " v") instanceof Reply.Int);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tonumber(ARGV[1])", "tostring(tonumber(ARGV[1]))"})
  void aVersionThatAScriptHasRoundedIsRefused(String argument) {
    call("synod fence " + (HIGH + 12_345));

    Reply reply = eval("return redis.call('SYNOD', 'CAS', 'k', " + argument + ", 'v')", set());

    assertTrue(shown(reply).contains("rounded"), () -> shown(reply));
    assertEquals("theirs", state.describe("k"));
  }

  @Test
  void anOldLevelKeepsItsReplies() {
    state.applyAt(OLD, command("synod fence " + HIGH), command("set k 1"));

    String script = "return(type(redis.call('synod','version','k')[1]))";
    assertEquals(Reply.text("number"), state.applyAt(OLD, 0, command("eval " + script + " 0")));
    assertFalse(shown(state.applyAt(OLD, 0, command("synod cas k 1.7e+18 v"))).contains("rounded"));
    assertFalse(shown(state.applyAt(OLD, 0, command("synod fence 1.7e+18"))).contains("rounded"));
  }

  @Test
  void theStateMachineKnowsTheSlotsOfRecentVersionsOnly() {
    long first = set();
    state.noOp();
    state.apply(command("set a 1"), command("set b 1"));

    assertEquals(OptionalLong.of(1), state.machine().slotOf(first));
    assertEquals(OptionalLong.of(3), state.machine().slotOf(state.version("b")));
    assertEquals(OptionalLong.empty(), state.machine().slotOf(state.version("b") + 1));
    for (int slot = 0; slot < 20_000; slot++) {
      set();
    }
    assertEquals(OptionalLong.empty(), state.machine().slotOf(first));
    assertEquals(OptionalLong.of(20_003), state.machine().slotOf(state.version("k")));
  }
}
