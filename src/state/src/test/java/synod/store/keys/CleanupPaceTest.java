package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/**
 * Each slot has one request that causes much deferred work, and no slot is left for clean-up alone
 * (rule 43).
 */
class CleanupPaceTest {
  private static final int ROUNDS = 12;

  private enum Way {
    TRANSACTION,
    SCRIPT
  }

  /** {@code $r} is the round, and {@code $i} the number of the call. */
  private enum Work {
    EXPIRED_KEYS(1000, "set $r:$i v px 5", "ping"),
    EXPIRED_FIELDS(5000, "hsetex $r px 5 fields 1 $i v", "hset $r stays v"),
    HASHES_WITH_EXPIRED_FIELDS(2500, "hsetex $r:$i px 5 fields 1 f v", "ping"),
    DELETED_COLLECTION(3000, "sadd $r $i", "del $r"),
    EXPIRED_COLLECTION(3000, "sadd $r $i", "pexpire $r 5"),
    FLUSHED_KEYS(9000, "set $r:$i v", "flushdb");

    private final int calls;
    private final String each;
    private final String last;

    Work(int calls, String each, String last) {
      this.calls = calls;
      this.each = each;
      this.last = last;
    }

    Command command(Way way, int round) {
      String call = each.replace("$r", "r" + round);
      String end = last.replace("$r", "r" + round);
      if (way == Way.SCRIPT) {
        return StateMachineFixture.arguments(
            "eval", "for i = 1, " + calls + " do " + inLua(call) + " end " + inLua(end), "0");
      }
      return new Command.Transaction(
          List.of(),
          Stream.concat(numbered(call, calls), Stream.of(end))
              .map(StateMachineFixture::argumentsOf)
              .toList(),
          StateMachineFixture.LIMITS);
    }
  }

  private static String inLua(String call) {
    return "redis.call('" + call.replace(" ", "', '").replace("$i", "' .. i .. '") + "')";
  }

  private static Stream<String> numbered(String text, int count) {
    return IntStream.range(0, count).mapToObj(i -> text.replace("$i", "" + i));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void keepsPaceWithTransactionsAndScripts(Work work) {
    for (Way way : Way.values()) {
      assertStaysSmall(round -> work.command(way, round));
    }
  }

  @Test
  void keepsPaceWithACommandOfManyKeys() {
    assertStaysSmall(
        round ->
            StateMachineFixture.command(
                numbered(round + ":$i v", 1000)
                    .collect(Collectors.joining(" ", "msetex 1000 ", " px 5"))));
  }

  private static void assertStaysSmall(IntFunction<Command> writer) {
    StateMachineFixture state = new StateMachineFixture();
    state.call("set other v");
    state.call("move other 1");
    String answer =
        assertInstanceOf(Answer.Replied.class, state.applyOne(writer.apply(0))).toString();
    assertFalse(answer.contains("ERR"), answer);
    // A deleted collection can be gone within its slot.
    long ofOneRound = Math.max(records(state), 1000);

    for (int round = 1; round < ROUNDS; round++) {
      state.advance(10).applyOne(writer.apply(round));
    }

    assertTrue(records(state) < 3 * ofOneRound, records(state) / ofOneRound + " rounds are left");
    assertEquals(state.machine().summary(), state.machine().audit().counted());
  }

  private static long records(StateMachineFixture state) {
    return Stream.of(Table.values()).mapToLong(state.store.tables()::size).sum();
  }
}
