package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.log.Command.CallLimits;
import synod.store.tables.Space;

/** {@code PFCOUNT} remembers its counts, and never gives one that is out of date. */
final class KnownCountsTest {
  /** {@code K} stands for a key, and {@code N} for a number. */
  private static final List<String> CHANGES =
      List.of(
          "pfadd K N",
          "pfadd K N N N",
          "pfmerge K K",
          "pfdebug todense K",
          "rename K K",
          "copy K K replace",
          "copy K K db 1 replace",
          "move K 1",
          "swapdb 0 1",
          "del K",
          "flushdb",
          "pexpire K 3",
          "sadd K member",
          "setrange K 20 N",
          "eval for~i=1,2~do~redis.call('pfadd',KEYS[i],i..ARGV[i])~end 2 K K N N");

  private final StateMachineFixture state = new StateMachineFixture();
  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(ints = {Level.OLDEST_SPOKEN, Level.NEWEST})
  void aReadGivesTheCountThatASlotComputes(int level) {
    state.useLevel(level);
    for (int i = 0; i < 600; i++) {
      String change = change();
      state.advance(1).call(change);

      for (String count : List.of("pfcount a", "pfcount b")) {
        assertEquals(shown(state.applyAt(level, 0, command(count))), call(count), change);
      }
    }
  }

  private String change() {
    String change = CHANGES.get(random.nextInt(random.nextBoolean() ? 2 : CHANGES.size()));
    while (change.matches(".* [KN]\\b.*")) {
      change = change.replaceFirst(" K\\b", random.nextBoolean() ? " a" : " b");
      change = change.replaceFirst(" N\\b", " " + random.nextInt(1000));
    }
    return change;
  }

  @Test
  void aScriptSeesEachOfItsChanges() {
    String step = "redis.call('pfadd','a',i)~all[i]=redis.call('pfcount','a')";

    assertEquals("[1 2 3]", call("eval local~all={}~for~i=1,3~do~" + step + "~end~return~all 0"));
  }

  @Test
  void keysWithOneNameAndVersionKeepTheirCountsInSwappedDatabases() {
    String add = "redis.call('pfadd','a',1)~redis.call('select',1)~redis.call('pfadd','a',1,2)";
    call("eval " + add + " 0");
    assertEquals("1", call("pfcount a"));
    CallLimits second = StateMachineFixture.LIMITS.in(1);
    assertEquals("2", shown(state.machine().read(argumentsOf("pfcount a"), second)));

    call("swapdb 0 1");

    assertEquals("2", call("pfcount a"));
  }

  @Test
  void aReplicaCountsOnceForEachVersion() {
    call("pfadd a x");
    assertEquals(1, countAtReplica(() -> 1));
    assertEquals(1, countAtReplica(() -> 2));

    call("pfadd a y");

    assertEquals(3, countAtReplica(() -> 3));
  }

  private long countAtReplica(LongSupplier counter) {
    return state.machine().inspect(0, keys -> keys.string(Bytes.utf8("a")).count(counter));
  }

  @Test
  void theLeastRecentlyUsedCountsAndThoseOfLongNamesAreNotKept() {
    KnownCounts counts = new KnownCounts();
    for (int i = 0; i < 10_000; i++) {
      counts.get(key("key" + i), 1, () -> 1);
      counts.get(key("used"), 1, () -> 1);
    }
    counts.get(key("long".repeat(100)), 1, () -> 1);

    assertEquals(1, counts.get(key("used"), 1, () -> 2));
    assertEquals(2, counts.get(key("key0"), 1, () -> 2));
    assertEquals(2, counts.get(key("long".repeat(100)), 1, () -> 2));
  }

  private static KnownCounts.Key key(String name) {
    return new KnownCounts.Key(Space.FIRST, Bytes.utf8(name));
  }

  private String call(String request) {
    return shown(state.call(request));
  }
}
