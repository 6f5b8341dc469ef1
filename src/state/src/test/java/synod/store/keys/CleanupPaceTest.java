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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.HeldPops.Orphans;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.held.Holder;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.tables.Table;

/**
 * Each slot has one request that causes much deferred work, and no slot is left for clean-up alone
 * (rule 43). Work that no single request can multiply must be reported as a backlog.
 */
class CleanupPaceTest {
  private static final int ROUNDS = 12;
  private static final int MIB = 1 << 20;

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
    assertStaysSmall(round ->
        StateMachineFixture.command(
            numbered(round + ":$i v", 1000)
                .collect(Collectors.joining(" ", "msetex 1000 ", " px 5"))));
  }

  @Test
  void keepsPaceWithATransactionOfExpiringKeys() {
    assertStaysSmall(round -> Work.EXPIRED_KEYS.command(Way.TRANSACTION, round));
  }

  @ParameterizedTest
  @EnumSource(names = {"EXPIRED_KEYS", "EXPIRED_FIELDS", "FLUSHED_KEYS", "EXPIRED_WAITERS"})
  @Tag("slow")
  void aLargeWriteRemovesOnlyAPartOfABacklog(Work work) {
    StateMachineFixture state = new StateMachineFixture();
    prepare(state);
    state.apply(
        IntStream.range(0, 25_000 / work.calls + 1)
            .mapToObj(round -> work.command(Way.SCRIPT, round))
            .toArray(Command[]::new));
    long before = records(state);

    writeExpiring(state.advance(10), "file", 1, 2 * MIB);

    long removed = before - records(state);
    assertTrue(removed < before / 3, removed + " of " + before + " records are removed");
    assertTrue(state.machine().hasBacklog());
  }

  @ParameterizedTest
  @CsvSource({"2000, 5000", "100, 100000", "4, 3000000"})
  @Tag("slow")
  void keepsPaceWithLargeValues(int values, int bytes) {
    StateMachineFixture state = new StateMachineFixture();
    long ofOneRound = (long) values * bytes;

    for (int round = 0; round < ROUNDS; round++) {
      writeExpiring(state.advance(10), "r" + round, values, bytes);
      assertTrue(state.store.tables().footprint() < 2 * ofOneRound, "in round " + round);
    }
  }

  @Test
  @Tag("slow")
  void largeValuesThatExpireBehindSmallKeysDoNotFillTheStore() {
    StateMachineFixture state = new StateMachineFixture();
    var capacity = new Command.Capacity(16 * MIB, 1024 * MIB, 8 * MIB, CommandLimits.DEFAULTS);
    state.apply(new Command.Announce(new ReplicaId(1), capacity));
    for (int part = 0; part < 6; part++) {
      writeExpiring(state, "small" + part, 10_000, 1);
    }

    for (int round = 0; round < 30; round++) {
      writeExpiring(state.advance(10), "large" + round, 1, MIB);
    }
  }

  private static void writeExpiring(StateMachineFixture state, String name, int count, int bytes) {
    String script =
        "local value = ('x'):rep(ARGV[3]) for i = 1, ARGV[2] + 0 do "
            + "redis.call('set', ARGV[1] .. ':' .. i, value, 'px', 5) end return 'written'";
    List<Bytes> words =
        Stream.of("eval", script, "0", name, "" + count, "" + bytes).map(Bytes::utf8).toList();
    Answer answer = state.applyOne(new Command.Call(words, new CallLimits(100, 4 * MIB, true)));
    assertEquals(new Answer.Replied(Reply.text("written")), answer);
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
    prepare(state);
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

  private static void prepare(StateMachineFixture state) {
    state.call("set other v");
    state.call("move other 1");
    state.call("synod lock held owner px 60000");
  }

  private static long records(StateMachineFixture state) {
    return state.store.tables().records();
  }
}
