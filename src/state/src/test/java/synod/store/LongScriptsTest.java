package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CalledCommands;
import synod.commands.CalledCommands.MetLimit;
import synod.commands.CommandLimits;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.Sha1;
import synod.paxos.ReplicaId;
import synod.store.keys.Query;
import synod.store.keys.ScriptTrial;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.ScriptGrant;

/** A script that ends is run to its end. The limits are tiny here, so a small backlog is long. */
final class LongScriptsTest {
  private static final CommandLimits TINY = new CommandLimits(200_000, 256 << 10, 512 << 10);
  private static final ScriptGrant ALL = ScriptGrant.of(Long.MAX_VALUE, 0);
  private static final int JOBS = 5000;

  /** The slots of this heap have the least room, 24 MiB. */
  private static final long SMALL_HEAP = 64 << 20;

  private static final String JOB = "('x'):rep(200) .. i";
  private static final String COUNT = "for i = 1, 5000 do redis.call('incr', 'n') end return 1";

  private final StateMachineFixture state = new StateMachineFixture();

  private void announce(long heap, CommandLimits limits) {
    var capacity = new Command.Capacity(heap, heap, 1 << 20, limits);
    state.applyOne(new Command.Announce(new ReplicaId(1), capacity));
  }

  private static List<Bytes> eval(String name, String script) {
    return Stream.of(name, script, "0").map(Bytes::utf8).toList();
  }

  private Reply eval(String script) {
    return call(eval("eval", script));
  }

  private Reply call(List<Bytes> request) {
    Answer answer =
        request.get(0).utf8().equals("eval_ro")
            ? state
                .machine()
                .freeze(0)
                .orElseThrow()
                .trial(Query.of(request), LIMITS.with(Optional.of(ALL)))
                .run(1, () -> false)
                .answer()
            : afterTrial(new Command.Call(request, LIMITS));
    return answer instanceof Answer.Refused refused
        ? new Reply.Failure(refused.reason())
        : ((Answer.Replied) answer).reply();
  }

  private ScriptTrial trial(Command command) {
    return state.machine().trial(ALL.addTo(command)).orElseThrow();
  }

  /** The log runs each script that has ended, with the grant of its trial. */
  private Answer afterTrial(Command command) {
    ScriptTrial.Result result = trial(command).run(1, () -> false);
    return result.end() == ScriptTrial.End.FAILED
        ? result.answer()
        : state.applyOne(result.grant().addTo(command));
  }

  /** The sorted set {@code due} and the list {@code all} have each job, in 1 MB. */
  private void addJobs() {
    String add =
        "for i = 1, %d do redis.call('zadd', 'due', i, %s) redis.call('rpush', 'all', %s) end";
    state.call(eval("eval", add.formatted(JOBS, JOB, JOB)));
    announce(1 << 30, TINY);
  }

  private Answer transaction(List<List<Bytes>> calls) {
    return afterTrial(new Command.Transaction(List.of(), calls, LIMITS));
  }

  private static void assertRefused(RefusalCode code, Reply reply) {
    String error = assertInstanceOf(Reply.Failure.class, reply).text();
    assertTrue(error.startsWith(code.beginning()), error);
  }

  @Test
  void noCreditLetsOneStringExceedTheLimitOfMemory() {
    addJobs();
    String start = "redis.call('lrange', 'all', 0, -1) return #";

    assertEquals(new Reply.Int(500_000), eval(start + "('x'):rep(500000)"));
    assertInstanceOf(Reply.Failure.class, eval(start + "('x'):rep(600000)"));
  }

  // ---------------------------------------------------------------- scripts that end

  @ParameterizedTest
  @ValueSource(
      strings = {
        // Many commands, and a reply of one of them that is larger than both limits of memory.
        "local due = redis.call('zrange', 'due', 0, -1) for i, job in ipairs(due) do "
            + "redis.call('rpush', 'ready', job) redis.call('zrem', 'due', job) end return #due",
        // Few commands that each search the backlog.
        "for i = 4901, 5000 do redis.call('lrem', 'all', 1, " + JOB + ") end return 5000",
        // One command that needs more steps than it has outside a script.
        "return redis.call('zunionstore', 'copy', 1, 'due')",
        // One command, and then much work in Lua.
        "local due = redis.call('zrange', 'due', 0, -1) table.sort(due, function(a, b) "
            + "return a:sub(201) < b:sub(201) end) return #due",
        // More old values than a command may keep for its undo log.
        "for i = 0, 4999 do redis.call('lset', 'all', i, ('y'):rep(200)) end return 5000"
      })
  @Tag("slow")
  void aScriptClearsABacklog(String script) {
    addJobs();

    assertEquals(new Reply.Int(JOBS), eval(script));
  }

  @ParameterizedTest
  @ValueSource(strings = {"eval", "eval_ro"})
  void aScriptReturnsItsBacklog(String name) {
    addJobs();

    Reply reply = call(eval(name, "return redis.call('lrange', 'all', 0, -1)"));

    assertEquals(JOBS, assertInstanceOf(Reply.Array.class, reply).items().size());
  }

  @Test
  void soDoesAScriptInATransaction() {
    addJobs();

    Answer answer = transaction(List.of(eval("eval", "return redis.call('lrange', 'all', 0, -1)")));

    assertInstanceOf(Answer.Replied.class, answer);
  }

  @Test
  void aFunctionHasTheLimitsOfAScript() {
    announce(1 << 30, TINY);
    String library = "#!lua name=l\nredis.register_function('f', function() " + COUNT + " end)";
    state.call(Stream.of("function", "load", library).map(Bytes::utf8).toList());

    assertEquals(new Reply.Int(1), call(argumentsOf("fcall f 0")));
  }

  @Test
  void aScriptThatOnlyComputesMayBeLong() {
    announce(1 << 30, TINY);
    String script = "eval for~i=1,#ARGV~do~for~j=1,#ARGV~do~end~end~return~1 0";

    assertEquals(new Reply.Int(1), call(argumentsOf(script + " a".repeat(1000))));
  }

  @Test
  void aTransactionHasTheStepsOfItsScripts() {
    announce(1 << 30, TINY);

    transaction(Collections.nCopies(5, eval("eval", COUNT)));

    assertEquals(new Reply.Bulk(Bytes.utf8("25000")), state.call("get n"));
  }

  @Test
  void theLevelBeforeKeepsItsLimit() {
    var capacity = new Command.Capacity(1 << 30, 1 << 30, 1 << 20, TINY);
    state.applyAt(Level.LONG_SCRIPTS - 1, new Command.Announce(new ReplicaId(1), capacity));

    List<Answer> answers =
        state.applyAt(Level.LONG_SCRIPTS - 1, new Command.Call(eval("eval", COUNT), LIMITS));

    assertInstanceOf(Answer.Refused.class, answers.get(0));
  }

  /** Each would take more than the room of the slot if its calls left all their traces. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "for i = 1, 200000 do redis.call('exists', 'missing' .. i) end return 1",
        "local items = {} for i = 1, 1000 do items[i] = i end "
            + "for i = 1, 130 do redis.call('rpush', 'list', unpack(items)) end return 1"
      })
  @Tag("slow")
  void aCallLeavesOnlyWhatTheScriptNeeds(String script) {
    announce(SMALL_HEAP, CommandLimits.DEFAULTS);

    assertEquals(new Reply.Int(1), eval(script));
  }

  // ---------------------------------------------------------------- scripts that do not

  /** Each restart replays this work. */
  @Test
  void theLogSpendsOnlyOneInitialBudgetOnAGeneration() {
    announce(1 << 30, CommandLimits.DEFAULTS);
    Command script =
        ScriptGrant.initial(1).addTo(command("eval while~1~do~redis.call('get','k')~end 0"));

    var result = state.machine().apply(state.machine().applied() + 1, state.batch(script)).get(0);
    state.reopen();

    assertEquals(new Answer.Postponed(true, 1), AnswerCodec.decode(result.answer()));
    assertTrue(result.work() < 5_100_000, result::toString);
    assertEquals(new Answer.Postponed(false, 1), state.applyOne(script));
  }

  @Test
  void noScriptCatchesTheEndOfItsInitialBudget() {
    addJobs();
    Command script = command("eval redis.pcall('zunionstore','copy',1,'due') 0");

    assertInstanceOf(Answer.Postponed.class, state.applyOne(ScriptGrant.INITIAL.addTo(script)));
  }

  @Test
  void aKilledTrialLeavesTheStateAsItWas() {
    addJobs();
    Audit before = state.machine().audit();
    int[] questions = {0};

    var result =
        trial(command("eval while~1~do~pcall(redis.call,'zpopmin','due')~end 0"))
            .run(1, () -> ++questions[0] > 5);

    assertEquals(ScriptTrial.KILLED, result);
    assertEquals(before.counted(), state.machine().audit().counted());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          while true do redis.pcall('get', 'k') end                               | SCRIPT_STEPS
          redis.call('lrange', 'all', 0, -1) while true do end                    | SCRIPT_STEPS
          local t = {} while true do t = {t} end                                  | SMALL_HEAP
          local s, t = ('x'):rep(1e5), {} for i = 1, 999 do t[i] = s end return t | SMALL_HEAP
          while true do redis.call('rpush', 'all', ('x'):rep(1e4)) end            | SMALL_HEAP
          local t = {} while true do t = {t, redis.call('lrange', 'all', 0, -1)} end | SMALL_HEAP
          while true do redis.call('flushall') end                                | SMALL_HEAP
          """)
  @Tag("slow")
  void aScriptWithoutEndChangesNothing(String script, RefusalCode code) {
    addJobs();
    announce(SMALL_HEAP, TINY);
    long digest = state.machine().summary().digest();

    assertRefused(code, eval(script));

    assertEquals(digest, state.machine().summary().digest());
  }

  @Test
  void aFailedScriptTakesBackEachKindOfChange() {
    addJobs();
    state.call("set counter 1 px 100000");
    long digest = state.machine().summary().digest();

    List<Bytes> script =
        eval(
            "eval",
            "for i = 1, 5000 do redis.call('exists', 'k' .. i) redis.call('incr', 'counter') "
                + "redis.call('set', 'k' .. i, i) redis.pcall('lpush', 'k' .. i, i) "
                + "redis.call('del', 'k' .. i - 1) redis.call('lmove', 'all', 'new', 'left', "
                + "'right') redis.call('zpopmin', 'due') end while true do end");

    assertInstanceOf(
        Answer.Postponed.class, state.applyOne(ALL.addTo(new Command.Call(script, LIMITS))));
    assertEquals(digest, state.machine().summary().digest());
    Audit audit = state.machine().audit();
    assertEquals(audit.recorded(), audit.counted());
  }

  @Test
  void allScriptsOfATransactionShareTheMostSteps() {
    announce(1 << 30, TINY);
    String script = "for i = 1, 40000 do redis.call('get', 'k') end";

    Answer answer = transaction(Collections.nCopies(100, eval("eval", script)));

    String error = assertInstanceOf(Answer.Refused.class, answer).reason();
    assertTrue(error.startsWith(RefusalCode.SCRIPT_STEPS.beginning()), error);
  }

  @Test
  void theNextCommandOfTheSlotHasThePlainLimits() {
    addJobs();
    Command script = command("eval redis.call('lrange','all',0,-1) 0");

    List<Answer> answers = state.apply(ALL.addTo(script), command("zunionstore copy 1 due"));

    assertInstanceOf(Answer.Replied.class, answers.get(0));
    assertInstanceOf(Answer.Refused.class, answers.get(1));
  }

  // ---------------------------------------------------------------- followers

  private List<MetLimit> followLimits() {
    List<MetLimit> met = new ArrayList<>();
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public void scriptsCalled(OptionalLong session, CalledCommands called) {
                called.limit().ifPresent(met::add);
              }

              @Override
              public void skipped() {}
            });
    return met;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          eval    | while true do end                                     | commands.max-steps
          eval_ro | while true do end                                     | commands.max-steps
          eval    | return ('x'):rep(1e6)                                 | commands.max-memory
          eval    | return ('x'):rep(3e5)                                 | commands.max-reply
          eval    | redis.pcall('set', 'k', ('x'):rep(2e5))               | clients.max-value
          """)
  void aReplicaHearsWhichScriptHasMetWhichLimit(String name, String script, String setting) {
    announce(SMALL_HEAP, TINY);
    List<MetLimit> met = followLimits();

    state.call(eval(name, script));

    assertEquals(List.of(new MetLimit(Sha1.hex(Bytes.utf8(script)).utf8(), setting)), met);
  }

  @Test
  void aTrialTellsThatTheHeapWasItsLimit() {
    announce(SMALL_HEAP, TINY);

    var result = trial(command("eval while~1~do~redis.call('flushall')~end 0")).run(1, () -> false);

    assertEquals("-Xmx", result.called().limit().orElseThrow().setting());
  }

  @Test
  void aScriptIsNotBlamedForTheNextCommandOfItsTransaction() {
    addJobs();
    List<MetLimit> met = followLimits();

    var calls = List.of(eval("eval", "return 1"), argumentsOf("zunionstore copy 1 due"));
    state.applyOne(ALL.addTo(new Command.Transaction(List.of(), calls, LIMITS)));

    assertEquals(List.of(), met);
  }

  @Test
  void aReplicaHearsOfAScriptForAsLongAsItWorks() {
    announce(1 << 30, TINY);
    List<Boolean> notices = new ArrayList<>();
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public void works(boolean isFirst) {
                notices.add(isFirst);
              }

              @Override
              public void skipped() {}
            });

    state.applyOne(ALL.addTo(command("eval while~true~do~end 0")));

    assertEquals(0, notices.lastIndexOf(true));
    assertTrue(notices.size() > 50, notices::toString);
  }
}
