package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Capacity;
import synod.store.members.StoredCapacities;
import synod.store.tables.RestoreOffset;

/** No command here knows that the store is full: its replica has seen an empty one. */
class AgreedLimitTest {
  private static final long MIB = 1 << 20;
  private static final long LIMIT = 6 * MIB;

  private final StateMachineFixture state = new StateMachineFixture();

  private void announce(int replica, long maxMemory, long heap) {
    state.apply(new Command.Announce(new ReplicaId(replica), new Capacity(maxMemory, heap, MIB)));
  }

  private static Command call(String request) {
    return new Command.Call(StateMachineFixture.argumentsOf(request), CallLimits.NONE);
  }

  private List<String> slot(int commands, IntFunction<Command> command) {
    return state
        .apply(IntStream.range(0, commands).mapToObj(command).toArray(Command[]::new))
        .stream()
        .map(AgreedLimitTest::text)
        .toList();
  }

  private static String text(Answer answer) {
    return answer instanceof Answer.Refused refused
        ? refused.reason()
        : shown(((Answer.Replied) answer).reply());
  }

  private String run(String request) {
    return text(state.applyOne(call(request)));
  }

  private long used() {
    return state.store.tables().footprint();
  }

  private void fill() {
    slot(200, i -> call("setrange fill" + i + " 50000 x"));
    assertTrue(used() > LIMIT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "setrange k# 500000 x",
        "append k# BIG",
        "eval return~redis.call('setrange','k#',500000,'x') 0",
        "eval redis.call('del','x')~return~redis.call('setrange','k#',500000,'x') 0",
        "eval return~redis.call('restore','k#',0,redis.call('dump','set')) 0",
        "eval return~redis.call('rpush','list',string.rep('x',90000)) 0",
        "eval return~redis.call('xadd','stream','*','f',string.rep('x',90000)) 0",
        "sunionstore k# set",
        "sdiffstore k# set none",
        "sinterstore k# set set",
        "script load return~'#BIG'"
      })
  @Tag("slow")
  void oneSlotCannotTakeTheStateFarBeyondTheLimit(String request) {
    announce(1, LIMIT, 1024 * MIB);
    run("eval for~i=1,100~do~redis.call('sadd','set',string.rep('m',1000)..i)~end 0");
    String big = "x".repeat(90_000);

    List<String> answers = slot(100, i -> call(request.replace("#", "" + i).replace("BIG", big)));

    assertTrue(answers.get(99).contains("OOM "), answers.get(99));
    assertTrue(used() > LIMIT && used() < LIMIT + LIMIT / 5, "used " + used());
  }

  /** The memory of the trees depends on their history, and so differs between replicas. */
  @Test
  void theFootprintDecidesAndNotTheMemoryOfTheTrees() {
    slot(2_000, i -> call("set key" + i + " value"));
    announce(1, LIMIT, 1024 * MIB);
    long memory = state.store.tables().memory();
    assertTrue(Math.abs(memory - used()) > 2_000, memory + " is too near to " + used());
    long limit = (memory + used()) / 2;
    announce(1, limit, 1024 * MIB);

    assertEquals(used() > limit, run("set one more").startsWith("OOM "));
  }

  @Test
  void aTransactionThatAddsTooMuchChangesNothing() {
    announce(1, LIMIT, 1024 * MIB);
    List<List<Bytes>> calls =
        IntStream.range(0, 20)
            .mapToObj(i -> StateMachineFixture.argumentsOf("setrange k" + i + " 500000 x"))
            .toList();

    Answer answer = state.applyOne(new Command.Transaction(List.of(), calls, CallLimits.NONE));

    assertTrue(text(answer).startsWith("OOM "), text(answer));
    assertEquals(0, state.machine().summary().keys());
  }

  private Answer transaction(int level, String... requests) {
    List<List<Bytes>> calls = Stream.of(requests).map(StateMachineFixture::argumentsOf).toList();
    CallLimits reserve = new CallLimits(1000, 1000, Command.SpacePressure.RESERVE, Bytes.EMPTY);
    return applyAt(level, new Command.Transaction(List.of(), calls, reserve));
  }

  private Answer applyAt(int level, Command command) {
    Batch batch = state.batch(command);
    long now = StateMachineFixture.NOW;
    return state.apply(new Batch(level, now, now, batch.commands())).get(0);
  }

  @Test
  void aFullStoreRefusesATransactionAsAWhole() {
    run("rpush jobs a");

    String refused = text(transaction(Level.NEWEST, "rpush done a", "lrem jobs 1 a"));
    String inReserve = text(transaction(Level.NEWEST, "lrem jobs 1 a", "rpush done a"));

    assertTrue(refused.startsWith("OOM "), refused);
    assertEquals("[1 1]", inReserve);
  }

  private Answer moveInAFullStore(int level) {
    applyAt(level, call("rpush jobs a"));
    String move = "redis.call('rpush', 'done', redis.call('lpop', 'jobs'))";
    List<Bytes> eval = Stream.of("eval", move, "0").map(Bytes::utf8).toList();
    CallLimits full = new CallLimits(1000, 1000, Command.SpacePressure.FULL, Bytes.EMPTY);
    return applyAt(level, new Command.Call(eval, full));
  }

  @Test
  void aScriptThatAFullStoreRefusesHalfWayChangesNothing() {
    String refused = text(moveInAFullStore(Level.NEWEST));

    assertTrue(refused.startsWith("OOM "), refused);
    assertEquals(1, state.machine().summary().keys());
  }

  @Test
  void anOldLevelKeepsTheChangesOfSuchAScript() {
    String refused = text(moveInAFullStore(Level.REFUSED_SCRIPTS - 1));

    assertTrue(refused.startsWith("OOM "), refused);
    assertEquals(0, state.machine().summary().keys());
  }

  @Test
  void anOldLevelRefusesOnlyTheCommandsOfATransactionThatAdd() {
    String answer = text(transaction(Level.APPLIED_LIMITS - 1, "set a 1", "del b"));

    assertTrue(answer.startsWith("[OOM ") && answer.endsWith(" 0]"), answer);
  }

  @Test
  void aDeleteMakesRoomForTheNextCommandOfItsSlot() {
    announce(1, LIMIT, 1024 * MIB);
    fill();

    List<Answer> answers = state.apply(call("set a 1"), call("del fill0 fill1"), call("set a 1"));

    assertTrue(text(answers.get(0)).startsWith("OOM "));
    assertEquals(new Answer.Replied(Reply.OK), answers.get(2));
  }

  @Test
  void workersEmptyAStoreWhoseLimitHasFallen() {
    run("rpush jobs a b");
    fill();
    announce(1, LIMIT / 4, 1024 * MIB);

    assertEquals("a", run("lmove jobs taken left right"));
    assertEquals("b", run("lpop jobs"));
  }

  @Test
  void commandsThatRemoveCannotFillTheHeap() {
    announce(1, MIB, 4 * MIB);
    run("rpush jobs" + " j".repeat(2000));

    List<String> answers =
        slot(2000, i -> call("lmove jobs " + "k".repeat(3000) + i + " left left"));

    assertTrue(answers.get(1999).startsWith("OOM "));
    assertTrue(used() < 3 * MIB, "used " + used());
  }

  @ParameterizedTest
  @ValueSource(strings = {"bitop not k# k#", "getex k#", "set k# x", "delifeq k# x"})
  @Tag("slow")
  void aSlotHoldsNoMoreThanTheHeapHasLeft(String request) {
    slot(40, i -> call("setrange k" + i + " 1000000 x"));
    announce(1, 50 * MIB, 128 * MIB);

    long before = state.machine().applied();

    List<String> answers = slot(40, i -> call(request.replace("#", "" + i)));

    assertEquals(1, answers.stream().distinct().count());
    assertFalse(answers.get(39).startsWith("TRYAGAIN "));
    assertTrue(state.machine().applied() > before + 1);
  }

  @Test
  void aSlotOfLevel8RefusesWhatItCannotHold() {
    Command[] commands = new Command[41];
    Arrays.setAll(commands, i -> call("setrange k" + i + " 1000000 x"));
    state.applyAt(8, commands);
    state.applyAt(
        8, new Command.Announce(new ReplicaId(1), new Capacity(50 * MIB, 128 * MIB, MIB)));
    Arrays.setAll(commands, i -> call(i == 40 ? "set small 1" : "pexpire k" + i + " 100000"));

    List<Answer> answers = state.applyAt(8, commands);

    assertTrue(text(answers.get(39)).startsWith("TRYAGAIN "));
    assertEquals("OK", text(answers.get(40)));
  }

  @Test
  @Tag("slow")
  void aCommandThatIsCrowdedOutOfItsSlotTakesEffectOnce() {
    slot(40, i -> call("setrange k" + i + " 1000000 x"));
    announce(1, 50 * MIB, 128 * MIB);
    String script = "eval redis.call('incr','runs')~redis.call('bitop','not',KEYS[1],KEYS[1]) 1 k";
    long before = state.machine().applied();

    slot(40, i -> call(script + i));

    assertTrue(state.machine().applied() > before + 1);
    assertEquals("41", run("incr runs"));
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aSlotGivesAGatewayFewLargeAnswers() {
    run("setrange k 999999 x");

    assertEquals(
        3,
        state.applyAt(9, Collections.nCopies(9, call("getex k")).toArray(Command[]::new)).size());
  }

  @Test
  void aCommandThatNeverFitsIsNotToldToTryAgain() {
    announce(1, 50 * MIB, 100 * MIB);

    String answer = run("eval for~i=1,30~do~redis.call('setrange',i,1000000,'x')~end 0");

    assertTrue(answer.startsWith("OOM the command needs more than the 24 MiB"), answer);
  }

  @Test
  void aScriptHasLessMemoryInASmallHeap() {
    String script = "eval return~#string.rep('x',30000000) 0";
    assertEquals("30000000", run(script));

    announce(1, 50 * MIB, 100 * MIB);

    assertTrue(run(script).contains("nothing has changed"));
  }

  @Test
  void savedAnswersTakeASmallPartOfTheHeap() {
    announce(1, 50 * MIB, 128 * MIB);
    run("setrange k 10000 x");

    state.apply(
        Collections.nCopies(50, call("eval return~string.rep('x',200000) 0"))
            .toArray(Command[]::new));

    assertTrue(state.store.tables().bytes() < 3 * MIB, "bytes " + state.store.tables().bytes());
  }

  // ---------------------------------------------------------------- agreement

  @Test
  void theSmallestMemberSetsTheLimitUntilItGrowsOrLeaves() {
    announce(1, 30 * MIB, 100 * MIB);
    announce(2, 20 * MIB, 200 * MIB);
    announce(3, 10 * MIB, 300 * MIB);
    state.reopen();
    assertEquals(new Capacity(10 * MIB, 100 * MIB, MIB), state.machine().capacities().agreed());

    announce(1, 40 * MIB, 400 * MIB);
    Epoch two = Epoch.of(Members.of(Stream.of(1, 2).map(ReplicaId::new).toList()));
    Bytes change = two.next(Level.NEWEST, two.members(), two.quorums()).encode();
    state.apply(new Batch(StateMachineFixture.NOW, change));
    announce(3, 10 * MIB, 300 * MIB);

    assertEquals(new Capacity(20 * MIB, 200 * MIB, MIB), state.machine().capacities().agreed());
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aRestoredStoreForgetsTheMachinesOfTheLostOne() {
    announce(7, MIB, 100 * MIB);

    StateRepair.startEpoch(new RestoreOffset(1_000_000), state.store.tables());

    assertEquals(Capacity.UNLIMITED, StoredCapacities.read(state.store.tables()).agreed());
    assertTrue(Audit.of(state.store.tables()).isConsistent());
  }

  @Test
  void aLogWithoutAnnouncementsHasNoLimit() {
    assertEquals("50001", slot(200, i -> call("setrange k" + i + " 50000 x")).get(199));
  }

  @ParameterizedTest
  @CsvSource({"sadd k BIG a, srem k BIG", "zadd k 1 BIG 2 a, zremrangebyrank k 0 0"})
  @Tag("slow")
  void aMemberWhoseCopiesWouldFillTheHeapLeavesWithItsKey(String add, String remove) {
    String big = "x".repeat(16 << 20);
    announce(1, 100 * MIB, 256 * MIB);
    assertEquals("2", run(add.replace("BIG", big)));
    for (int i = 0; used() <= 100 * MIB; i++) {
      run("setrange fill" + i + " 4000000 x");
    }

    assertTrue(run(remove.replace("BIG", big)).startsWith("OOM the command needs more"));
    assertEquals("1", run("del k"));
  }

  @Test
  @Tag("slow")
  void aSlotDeletesOnlyAFewLongMembersOfADeletedKey() {
    announce(1, 100 * MIB, 1024 * MIB);
    for (int i = 0; i < 40; i++) {
      assertEquals("1", run("sadd k " + i + "m".repeat(1_000_000)));
    }
    run("del k");

    state.noOp();

    assertTrue(used() > 10 * MIB, "used " + used());
    IntStream.range(0, 40).forEach(slot -> state.noOp());
    assertTrue(used() < MIB, "used " + used());
  }

  @ParameterizedTest
  @CsvSource({
    "set k BIG, del k",
    "set k BIG, getdel k",
    "rpush k BIG, lpop k",
    "hset k f BIG, hgetdel k fields 1 f"
  })
  @Tag("slow")
  void theLargestValueCanLeaveAFullStore(String add, String remove) {
    long heap = 256 * MIB;
    Capacity capacity =
        new Capacity(heap * 2 / 5, heap, heap / 10, CommandLimits.DEFAULTS.within(heap));
    state.apply(new Command.Announce(new ReplicaId(1), capacity));
    run(add.replace("BIG", "x".repeat(16 << 20)));
    for (int i = 0; used() <= capacity.maxMemory(); i++) {
      assertEquals("4000001", run("setrange fill" + i + " 4000000 x"));
    }

    String answer = run(remove);

    assertEquals("0", run("exists k"), () -> answer.substring(0, Math.min(200, answer.length())));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 8191, 8192})
  void aScriptWithoutTheMemoryToBeginIsRefusedByItsLimit(int bytes) {
    var limits = new CommandLimits(1_000_000, MIB, bytes);
    state.apply(new Command.Announce(new ReplicaId(1), new Capacity(MIB, 1L << 30, MIB, limits)));

    String inLog = StateMachineFixture.shown(state.call("eval string.rep(1,9000) 0"));
    String asRead = StateMachineFixture.shown(state.read("eval_ro", "string.rep(1,9000)", "0"));

    assertTrue(inLog.contains(CommandLimits.MEMORY), inLog);
    assertTrue(asRead.contains(CommandLimits.MEMORY), asRead);
  }

  @Test
  void aLibraryWithoutTheMemoryToBeginIsRefusedByItsLimit() {
    var limits = new CommandLimits(1_000_000, MIB, 10);
    String load = "function load #!lua~name=l\nredis.register_function('f',function()end)";

    String answer = answerAt(Level.NEWEST, limits, load);

    assertTrue(answer.contains(CommandLimits.MEMORY), answer);
    assertEquals(FAULT, answerAt(8, limits, load));
  }

  @Test
  void aScriptWithoutTheStepsToBeginIsRefusedByItsLimit() {
    var limits = new CommandLimits(1, MIB, MIB);

    String answer = answerAt(Level.NEWEST, limits, "eval return~1 0");

    assertTrue(answer.contains(CommandLimits.STEPS), answer);
  }

  private static final String FAULT = "ERR a fault of Synod, see its log file; nothing has changed";

  private static String answerAt(int level, CommandLimits limits, String request) {
    StateMachineFixture log = new StateMachineFixture();
    Capacity capacity = new Capacity(MIB, 1L << 30, MIB, limits);
    log.applyAt(level, new Command.Announce(new ReplicaId(1), capacity));
    return StateMachineFixture.shown(log.applyAt(level, 0, StateMachineFixture.command(request)));
  }
}
