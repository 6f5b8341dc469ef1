package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.commands.HeldPops.Orphans;
import synod.commands.Reply;
import synod.commands.table.WaitingCommands;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.Orphaned;
import synod.store.held.Holder;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.OfPops;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.RestoreOffset;
import synod.store.tables.Table;

/** What the log does with the elements of blocking pops. */
class TakesTest {
  private static final ReplicaId REPLICA = new ReplicaId(1);
  private static final long HALF = Holder.LAPSE_MS / 2;

  private final StateMachineFixture state = new StateMachineFixture();
  private final List<SlotEvents> events = new ArrayList<>();
  private Orphans orphans = Orphans.RETURN;
  private long number;

  @BeforeEach
  void follow() {
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public boolean wantsNotifications() {
                return true;
              }

              @Override
              public void applied(SlotEvents slot) {
                events.add(slot);
              }

              @Override
              public void skipped() {}
            });
  }

  @AfterEach
  void theDigestCoversWhatIsHeld() {
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aDeliveredElementNeverComesBack() {
    state.call("rpush jobs a b");
    assertEquals("[jobs a]", take("blpop jobs 0"));
    assertEquals(1, state.machine().heldPops());

    deliver(1);
    withhold(1);
    lapse();

    assertEquals("[b]", call("lrange jobs 0 -1"));
    assertEquals(0, state.store.tables().size(Table.HELD));
  }

  @ParameterizedTest
  @CsvSource({
    "rpush jobs a b c d e, blpop none jobs 0, lrange jobs 0 -1",
    "rpush jobs a b c d e, brpop jobs 0, lrange jobs 0 -1",
    "rpush jobs a b c, blmpop 0 1 jobs left count 2, lrange jobs 0 -1",
    "rpush jobs a b c d e, blmpop 0 1 jobs right count 2, lrange jobs 0 -1",
    "zadd jobs -inf a 0.1 b 3 c, bzpopmin jobs 0, zrange jobs 0 -1 withscores",
    "zadd jobs 1 a 2 b inf c, bzmpop 0 1 jobs max count 2, zrange jobs 0 -1 withscores"
  })
  void undeliveredElementsGoBackOnceAndInTheirOrder(String fill, String pop, String read) {
    state.call(fill);
    String before = call(read);
    take(pop);
    take(pop);

    withhold(1, 2);
    withhold(1, 2);
    lapse();

    assertEquals(before, call(read));
  }

  @Test
  void aKeyThatComesBackHasItsTimeToLiveAndItsEvent() {
    state.call("rpush jobs a");
    state.call("pexpire jobs 3000");
    take("blpop jobs 0");
    state.advance(1000);

    withhold(1);

    assertEquals("lpush", events.getLast().notifications().get(0).event());
    assertEquals(new Reply.Int(2000), state.call("pttl jobs"));
  }

  @Test
  void aMemberThatWasAddedAgainKeepsItsNewScore() {
    state.call("zadd jobs 1 a");
    take("bzpopmin jobs 0");
    state.call("zadd jobs 7 a");

    withhold(1);

    assertEquals(new Reply.Real(7), state.call("zscore jobs a"));
  }

  // ---------------------------------------------------------------- orphans

  @Test
  void aPopIsAnOrphanOnlyAfterTheWholeTimeWithoutAReport() {
    state.call("rpush jobs a b c");
    take("blpop jobs 0");
    take("blpop jobs 0");
    state.advance(HALF + 1).noOp();
    deliver();
    state.advance(HALF + 1).noOp();
    state.advance(HALF).noOp();
    assertEquals("[c]", call("lrange jobs 0 -1"));
    assertFalse(state.machine().hasDueHolder(state.machine().time()));
    assertTrue(state.machine().hasDueHolder(state.machine().time() + 1));

    state.advance(1).noOp();

    assertEquals("[a b c]", call("lrange jobs 0 -1"));
    assertEquals(List.of(new Orphaned(REPLICA, 2, 0)), orphaned());
  }

  @Test
  void aReplicaCanStillReportAfterAnOutageOfTheWholeLog() {
    state.call("rpush jobs a");
    take("blpop jobs 0");
    state.advance(3_600_000).noOp();

    deliver(1);
    lapse();

    assertEquals("[]", call("lrange jobs 0 -1"));
  }

  @Test
  void theNextProcessOfAReplicaMakesItsPopsOrphansAtOnce() {
    state.call("rpush jobs a");
    take("blpop jobs 0");
    state.reopen();

    pingFrom(new SessionId(new ReplicaId(2), 9));
    assertEquals(1, state.machine().heldPops());
    pingFrom(new SessionId(REPLICA, 2));

    assertEquals(0, state.machine().heldPops());
    assertEquals(new Reply.Int(1), state.machine().read(argumentsOf("llen jobs"), LIMITS));
  }

  @Test
  void aRestoredStoreReturnsWhatItsBackupHeld() {
    state.call("rpush jobs a");
    take("blpop jobs 0");

    StateRepair.startEpoch(new RestoreOffset(1), state.store.tables());
    state.reopen();
    lapse();

    assertEquals("[a]", call("lrange jobs 0 -1"));
  }

  @Test
  void aPopMayAskToBeDroppedAsAnOrphan() {
    orphans = Orphans.DROP;
    state.call("rpush jobs a b");
    take("blpop jobs 0");
    take("blpop jobs 0");

    withhold(2);
    lapse();

    assertEquals("[b]", call("lrange jobs 0 -1"));
    assertEquals(List.of(new Orphaned(REPLICA, 0, 1)), orphaned());
  }

  @Test
  void manyOrphansTakeSeveralSlotsAndKeepTheirOrder() {
    List<String> jobs = LongStream.range(0, 3000).mapToObj(job -> "job" + job).toList();
    state.call("rpush jobs " + String.join(" ", jobs));
    jobs.forEach(job -> take("blpop jobs 0"));

    lapse();
    assertTrue(state.machine().heldPops() > 0);
    while (state.machine().hasBacklog()) {
      state.noOp();
    }

    assertEquals("[" + String.join(" ", jobs) + "]", call("lrange jobs 0 -1"));
  }

  // ---------------------------------------------------------------- other commands

  @ParameterizedTest
  @ValueSource(strings = {"del jobs", "unlink other jobs", "flushdb", "flushall", "set jobs text"})
  void aDeletedQueueStaysDeleted(String deletion) {
    state.call("rpush jobs a");
    take("blpop jobs 0");

    state.call(deletion);
    lapse();

    assertFalse(call("type jobs").contains("list"));
  }

  @ParameterizedTest
  @CsvSource({
    "a, pexpire jobs 100, ping",
    "a b, ping, pexpire jobs 100",
    "a b, ping, expire jobs 0"
  })
  void aQueueThatHasExpiredStaysDeleted(String jobs, String beforePop, String afterPop) {
    state.call("rpush jobs " + jobs);
    state.call(beforePop);
    take("blpop jobs 0");
    state.call(afterPop);

    lapse();

    assertEquals("[]", call("lrange jobs 0 -1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ltrim jobs 0 99", "lpop jobs", "del job jobs2", "rename other another"})
  void otherCommandsOnTheEmptiedKeyLoseNothing(String command) {
    state.call("set other text");
    state.call("rpush jobs a");
    take("blpop jobs 0");

    state.call(command);
    withhold(1);

    assertEquals("[a]", call("lrange jobs 0 -1"));
  }

  @ParameterizedTest
  @CsvSource({
    "pexpire jobs 100, persist jobs, -1",
    "pexpire jobs 100, pexpire jobs 3000, 2000",
    "ping, pexpire jobs 100, -2"
  })
  void aKeyThatComesBackHasItsLastTimeToLive(String beforePop, String afterPop, long left) {
    state.call("rpush jobs a b");
    state.call(beforePop);
    take("blpop jobs 0");
    state.call(afterPop);
    state.call("lpop jobs");
    state.advance(1000);

    withhold(1);

    assertEquals(new Reply.Int(left), state.call("pttl jobs"));
  }

  @ParameterizedTest
  @CsvSource({"rename jobs old, 0, old", "move jobs 1, 1, jobs"})
  void anElementFollowsItsKey(String move, int database, String name) {
    state.call("rpush jobs a b");
    take("blpop jobs 0");

    state.call(move);
    withhold(1);

    assertEquals("[]", call("lrange jobs 0 -1"));
    assertEquals(
        Reply.texts(List.of("a", "b")),
        state.machine().read(argumentsOf("lrange " + name + " 0 -1"), LIMITS.in(database)));
  }

  @ParameterizedTest
  @CsvSource({"a b, [new]", "a, [a new]"})
  void aRenameReplacesTheHeldElementsOnlyWithTheirKey(String jobs, String afterwards) {
    state.call("rpush jobs " + jobs);
    state.call("rpush next new");
    take("blpop jobs 0");

    state.call("rename next jobs");
    withhold(1);

    assertEquals(afterwards, call("lrange jobs 0 -1"));
  }

  @Test
  void aDeletionThatIsUndoneLosesNothing() {
    state.call("rpush jobs a");
    take("blpop jobs 0");
    String script = "redis.call('del', 'jobs') redis.call('flushall') while true do end";

    state.applyOne(StateMachineFixture.arguments("eval", script, "0"));
    withhold(1);

    assertEquals("[a]", call("lrange jobs 0 -1"));
  }

  @Test
  void anElementFollowsItsDatabaseThroughASwapAndOutlastsTheFlushOfAnother() {
    state.call("rpush jobs a");
    take("blpop jobs 0");

    state.call("swapdb 0 1");
    state.call("flushdb");
    withhold(1);

    assertEquals(new Reply.Int(1), state.machine().read(argumentsOf("llen jobs"), LIMITS.in(1)));
  }

  @Test
  void aStoreFarBeyondItsLimitGivesOutJobsAndTakesThemBack() {
    state.call("rpush jobs a b");
    for (int i = 0; i < 90; i++) {
      state.call("set filler" + i + " " + "x".repeat(100_000));
    }
    state.applyOne(new Command.Announce(REPLICA, new Command.Capacity(1, 16 << 20, 1 << 20)));

    assertEquals("[jobs a]", take("blpop jobs 0"));
    withhold(1);

    assertEquals("[a b]", call("lrange jobs 0 -1"));
  }

  @Test
  void theHeldPopsAreListedNewestFirstAndInPages() {
    state.call("rpush jobs a b");
    take("blpop jobs 0");
    take("blpop jobs 0");
    long session = StateMachineFixture.SESSION;

    assertTrue(call("synod held").matches(".*-1 .lpush jobs b.*-1 .lpush jobs a.*"));
    assertFalse(call("synod held " + session + " 2").contains("jobs b"));
    assertEquals("[]", call("synod held " + session + " 1"));
  }

  @Test
  void anOlderLevelHoldsNothing() {
    state.applyAt(9, StateMachineFixture.command("rpush jobs a"));

    assertTrue(state.applyAt(9, nextTake("blpop jobs 0")).get(0) instanceof Answer.Refused);
    assertEquals(0, state.store.tables().size(Table.HELD));
  }

  // ---------------------------------------------------------------- steps

  private String call(String request) {
    return StateMachineFixture.shown(state.call(request));
  }

  private Command nextTake(String pop) {
    var call = new Command.Call(WaitingCommands.take(argumentsOf(pop), Long.MAX_VALUE, 1), LIMITS);
    return new OfPops.Take(++number, orphans, call);
  }

  private String take(String pop) {
    return StateMachineFixture.shown(((Answer.Replied) state.applyOne(nextTake(pop))).reply());
  }

  private void deliver(long... numbers) {
    state.applyOne(new OfPops.Report(LongStream.of(numbers).boxed().toList(), List.of()));
  }

  private void withhold(long... numbers) {
    state.applyOne(new OfPops.Report(List.of(), LongStream.of(numbers).boxed().toList()));
  }

  private void lapse() {
    state.advance(HALF + 1).noOp();
    state.advance(HALF + 1).noOp();
  }

  private void pingFrom(SessionId session) {
    CommandId id = new CommandId(session.value(), 1, 1);
    state.apply(
        new Batch(
            Level.NEWEST,
            StateMachineFixture.NOW,
            0,
            CommandCodec.encode(id, Command.Call.of("ping"))));
  }

  private List<Orphaned> orphaned() {
    return events.stream().flatMap(slot -> slot.orphaned().stream()).toList();
  }

  @Test
  void aPopThatReachesTheLogAfterItsDeadlineTakesNothing() {
    state.applyOne(Command.Call.of("rpush", "jobs", "a"));
    String deadline = Long.toString(StateMachineFixture.NOW - 1);

    Answer late =
        state.applyOne(Command.Call.of("synod", "take", deadline, "1", "blpop", "jobs", "0"));

    assertEquals(new Answer.Replied(Reply.NIL), late);
    assertEquals(1, state.machine().summary().keys());
  }
}
