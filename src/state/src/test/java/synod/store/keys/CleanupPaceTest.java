package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.commands.HeldPops.Orphans;
import synod.store.StateMachineFixture;
import synod.store.held.Holder;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.tables.Table;

/**
 * Each slot has one request that causes much deferred work, and no slot is left for clean-up alone
 * (rule 43). Work that no single request can multiply must be reported as a backlog.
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
    FLUSHED_KEYS(9000, "set $r:$i v", "flushdb"),
    EXPIRED_LOCKS(1000, "synod lock $r:$i owner px 5", "ping"),
    EXPIRED_WAITERS(5000, "synod lock held $r:$i px 5 wait", "ping");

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

  @Test
  void keepsPaceWithATransactionOfExpiringKeys() {
    assertStaysSmall(round -> Work.EXPIRED_KEYS.command(Way.TRANSACTION, round));
  }

  /** A request opens one session at most, so a full batch is the fastest way. */
  @Test
  void expiredSessionsGiveWayToNewOnesAndAreABacklog() {
    StateMachineFixture state = new StateMachineFixture();
    Command open = new SessionRequest.Open(new SessionRequest.Limits(5, 500));
    for (int round = 0; round < ROUNDS; round++) {
      state.advance(10).apply(Collections.nCopies(200, open).toArray(Command[]::new));
    }
    assertEquals(500, state.machine().clientSessions());

    drainBacklog(state.advance(10), 63);

    assertEquals(0, state.machine().clientSessions());
  }

  /** Pops in a transaction or script are not held, so a full batch is the fastest way. */
  @Test
  @Tag("slow")
  void theJobsOfASilentReplicaAreABacklogUntilAllHaveReturned() {
    int jobs = 10_000;
    StateMachineFixture state = new StateMachineFixture();
    state.call("rpush jobs" + " job".repeat(jobs));
    var pop = (Command.Call) StateMachineFixture.command("synod take 9999999 1 blpop jobs 0");
    state.apply(
        IntStream.rangeClosed(1, jobs)
            .mapToObj(number -> new Command.OfPops.Take(number, Orphans.RETURN, pop))
            .toArray(Command[]::new));
    assertEquals(jobs, state.machine().holdings().get(0).pops());
    state.advance(Holder.LAPSE_MS).noOp();

    drainBacklog(state.advance(Holder.LAPSE_MS), jobs / 250);

    assertEquals("" + jobs, StateMachineFixture.shown(state.call("llen jobs")));
    assertEquals(0, state.store.tables().size(Table.HELD));
  }

  /** Applies empty slots while the state reports a backlog, as the leader does. */
  private static void drainBacklog(StateMachineFixture state, int maxSlots) {
    state.noOp();
    assertTrue(state.machine().hasBacklog(), "the work exceeds the quota of one slot");
    for (int slots = 1; state.machine().hasBacklog(); slots++) {
      assertTrue(slots < maxSlots, "the backlog outlasts " + slots + " slots");
      state.noOp();
    }
  }

  private static void assertStaysSmall(IntFunction<Command> writer) {
    StateMachineFixture state = new StateMachineFixture();
    state.call("set other v");
    state.call("move other 1");
    state.call("synod lock held owner px 60000");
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
