package synod.server.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.Sha1;
import synod.paxos.ReplicaId;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.log.Command;
import synod.tools.sim.script.WorldSettings;

/** A script that does not end holds up no other client (rule 40). The limit of steps is tiny. */
final class TrialsTest extends SimulatedFixture {
  private static final long STEPS = 4_000;
  private static final String ENDLESS = "repeat local c = redis.call('scan', 0)[1] until c == 0";
  private static final String WORK = "for i = 1, 10000 do end ";
  private static final String APPEND = "return redis.call('append', 'k', ARGV[1])";
  private static final String SELECT_0 = frame("SELECT", "0");
  private static final String KILLED = "-ERR Script killed by user";
  private static final String TOO_LONG = "-ERR the script ran too many steps";

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  @BeforeEach
  void lowerTheLimit() {
    limitTo(1024 * MIB, STEPS);
  }

  private void limitTo(long heap, long steps) {
    var limits = new CommandLimits(steps, 8 * MIB, 64 * MIB);
    write(
        new Command.Announce(
            new ReplicaId(9), new Command.Capacity(heap / 3, heap, 8 * MIB, limits)));
  }

  private void holdLongTrials() {
    machine.process().orElseThrow().loop().hangWorkers("long-scripts");
  }

  @AfterEach
  void releaseTrials() {
    machine.process().orElseThrow().loop().hangWorkers();
  }

  /** Sends requests, of which one stays in its long trial. */
  private TestClient inTrial(String requests) {
    holdLongTrials();
    TestClient client = connect().send(requests);
    pass(300);
    return client;
  }

  private static void assertStarts(String start, String reply) {
    assertTrue(reply.startsWith(start), reply);
  }

  private static String replies(TestClient client, int count) {
    return String.join(" ", Stream.generate(client::reply).limit(count).toList());
  }

  // ---------------------------------------------------------------- scripts that do not end

  @ParameterizedTest
  @CsvSource({"EVAL, SCRIPT", "EVAL_RO, SCRIPT", "FCALL, FUNCTION", "FCALL_RO, FUNCTION"})
  void theStoreServesUntilAnOperatorKillsIt(String command, String parent) {
    String function =
        "{function_name='f', flags={'no-writes'}, callback=function() " + ENDLESS + " end}";
    ask("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function" + function);
    TestClient client = inTrial(frame(command, parent.equals("SCRIPT") ? ENDLESS : "f", "0"));

    assertEquals(":1", ask("EVAL", APPEND, "0", "a"));
    assertFalse(client.hasReply());
    assertTrue(ask("INFO", "clients").contains("long_script:client_id="));
    assertEquals("+OK", ask(parent, "KILL"));
    assertTrue(ask("INFO", "clients").contains("long_script:\r"));
    assertStarts(KILLED, client.reply());
    assertStarts("-NOTBUSY", ask(parent, "KILL"));
  }

  @Test
  void aPipelineGoesOnAfterEachAndKeepsNoneOfItsChanges() {
    String script = frame("EVAL", "redis.call('incr', 'n') " + ENDLESS, "0");
    TestClient client = connect().send((script + frame("INCR", "n")).repeat(3));

    for (int count = 1; count <= 3; count++) {
      assertStarts(TOO_LONG, client.reply());
      assertEquals(":" + count, client.reply());
    }
  }

  @Test
  void itsWholeTransactionChangesNothing() {
    TestClient client = connect().call("MULTI").call("INCR", "n").call("EVAL", ENDLESS, "0");

    assertStarts("+OK +QUEUED +QUEUED " + TOO_LONG, replies(client.call("EXEC"), 4));
    assertEquals(":0", ask("EXISTS", "n"));
  }

  @Test
  void thoseOfManyConnectionsEnterTheLogOneAtATime() {
    ask("EVAL", APPEND, "0", "a");
    holdLongTrials();
    long before = loggedCommands();
    List<TestClient> clients =
        IntStream.range(0, 10)
            .mapToObj(n -> connect().call("EVAL", ENDLESS + " --" + n, "0"))
            .toList();

    assertEquals(":2", ask("EVAL", APPEND, "0", "b"));
    assertTrue(loggedCommands() - before < 6, "commands: " + (loggedCommands() - before));
    releaseTrials();
    clients.forEach(client -> assertStarts(TOO_LONG, client.reply()));
  }

  /** They have all started before the first one turns out to be endless. */
  @Test
  void soDoThoseThatWereInFlightTogether() {
    String script = "for i = 1, ARGV[1] + 0 do end";
    ask("EVAL", script, "0", "1");
    ask("EVAL", APPEND, "0", "a");
    holdLongTrials();
    tap.hold();
    List<TestClient> clients =
        Stream.generate(() -> connect().call("EVAL", script, "0", "1e15")).limit(20).toList();
    TestClient other = connect().call("EVAL", APPEND, "0", "b");
    assertHeld(21);
    long before = loggedCommands();

    tap.releaseAll();

    assertEquals(":2", other.reply());
    long repeats = loggedCommands() - before - 21;
    assertTrue(repeats < 6, "repeats: " + repeats);
    releaseTrials();
    clients.forEach(client -> assertStarts(TOO_LONG, client.reply()));
  }

  @Test
  void duringATrialOnlyReadsThatWereShortBeforeRunOnTheEventLoop() {
    ask("EVAL_RO", "return 1", "0");
    machine.process().orElseThrow().loop().hangWorkers("short-scripts");
    connect().call("EVAL_RO", ENDLESS, "0");
    pass(300);
    TestClient unknown = connect().call("EVAL_RO", "return 2", "0");
    pass(300);

    assertEquals(":1", ask("EVAL_RO", "return 1", "0"));
    assertFalse(unknown.hasReply());
    releaseTrials();
    assertEquals(":2", unknown.reply());
  }

  @Test
  void aKillEndsEqualRequestsAndSparesTheSameScriptWithOtherArguments() {
    String script = "for i = 1, ARGV[1] + 0 do end return 1";
    TestClient endless = inTrial(frame("EVAL", script, "0", "1e15"));
    TestClient equal = inTrial(frame("EVAL", script, "0", "1e15"));
    TestClient finite = inTrial(frame("EVAL", script, "0", "10000"));

    ask("SCRIPT", "KILL");
    releaseTrials();

    assertStarts(KILLED, endless.reply());
    assertStarts(KILLED, equal.reply());
    assertEquals(":1", finite.reply());
  }

  @Test
  void retriesOfClientsThatLeftDoNotRunAgain() {
    for (int retry = 0; retry < 4; retry++) {
      inTrial(frame("EVAL", ENDLESS, "0")).close();
    }
    releaseTrials();
    pass(500);

    assertTrue(ask("INFO", "stats").contains("script_limits_met:1"));
    assertTrue(ask("INFO", "stats").contains("guard_script:3"));
  }

  @Test
  void aServerThatStopsEndsTheTrial() {
    TestClient client = inTrial(frame("EVAL", ENDLESS, "0"));

    restartServer(serverSettings());

    assertStarts("-BUSY this replica is stopping", client.reply());
    assertEquals(":1", ask("EVAL", APPEND, "0", "a"));
  }

  // ---------------------------------------------------------------- scripts that end

  @Test
  void aPipelineKeepsItsOrderAcrossATrialAndANewLeader() {
    String script = "for i = 1, ARGV[2] + 0 do end " + APPEND;
    ask("EVAL", script, "0", "a", "1");
    String length = frame("STRLEN", "k");
    TestClient client =
        inTrial(
            length
                + frame("EVAL", script, "0", "b", "10000")
                + length
                + frame("APPEND", "k", "c")
                + frame("EVAL", script, "0", "d", "10000")
                + frame("APPEND", "k", "e")
                + length);

    lead(3);
    assertEquals(":1", ask("STRLEN", "k"));
    releaseTrials();

    assertEquals(":1 :2 :2 :3 :4 :5 :5", replies(client, 7));
  }

  @ParameterizedTest
  @CsvSource({"EVAL_RO, get", "EVAL, get", "EVAL, incr"})
  void aLongBranchRunsAsOftenAsItsChance(String command, String call) {
    String script =
        "if math.random() >= 0.2 then return 0 end " + WORK + "redis.call(ARGV[1], 'n') return 1";

    long runs =
        Stream.generate(() -> ask(command, script, "0", call))
            .limit(200)
            .filter(":1"::equals)
            .count();

    assertEquals(40, runs, 17);
  }

  @Test
  void aLongReadSeesNoLaterWriteOfItsPipeline() {
    String read = frame("EVAL_RO", WORK + "return redis.call('strlen', 'k')", "0");
    TestClient client = inTrial((frame("APPEND", "k", "a") + read).repeat(2));
    releaseTrials();

    assertEquals(":1 :1 :2 :2", replies(client, 4));
  }

  @Test
  void aBacklogDrainsAfterItsClientHasLeftAndItsPipelineFollows() {
    inTrial(frame("EVAL", WORK + APPEND, "0", "a") + frame("APPEND", "k", "b")).close();
    pass(15_000);

    releaseTrials();
    pass(100);

    assertEquals("ab", ask("GET", "k"));
  }

  @Test
  void aCutEndsTheTrialOfAClientThatItSendsAway() {
    TestClient client = inTrial(frame("EVAL", WORK + APPEND, "0", "a"));
    onLoop(() -> List.of(1, 3).forEach(id -> replica.cut(new ReplicaId(id))));
    assertTrue(client.isClosedByServer());
    onLoop(replica::healAll);
    pass(3000);
    releaseTrials();
    pass(100);

    assertEquals(":0", ask("STRLEN", "k"));
  }

  @Test
  void aScriptThatOutgrowsItsGrantGetsAnotherTrial() {
    ask("SET", "n", "10000");
    TestClient client =
        inTrial(
            frame(
                "EVAL",
                "for i = 1, redis.call('get', 'n') + 0 do end return redis.call('incr', 'n')",
                "0"));
    ask("SET", "n", "40000");
    releaseTrials();

    assertEquals(":40001", client.reply());
  }

  @Test
  void aScriptWithoutAWriteIsAnsweredFromTheCopyAndKept() {
    String script = WORK + "return redis.call('strlen', 'k')";
    TestClient client = inTrial(frame("EVAL", script, "0"));
    ask("SET", "k", "a");
    releaseTrials();

    assertEquals(":0", client.reply());
    assertEquals(":1", ask("EVALSHA", Sha1.hex(Bytes.utf8(script)).utf8(), "0"));
  }

  // ---------------------------------------------------------------- locks that end in a trial

  /** Like a worker of BullMQ, it takes a lock and sends a script that needs the lock. */
  private TestClient underLock(String before, String rounds) {
    String script =
        "if redis.call('del', 'lock') == 0 then return -1 end "
            + "for i = 1, ARGV[1] + 0 do end return redis.call('incr', 'done')";
    TestClient client =
        inTrial(
            before + frame("SET", "lock", "1", "PX", "1000") + frame("EVAL", script, "0", rounds));
    assertEquals("+OK +OK", replies(client, 2));
    return client;
  }

  private String attemptWithSlowTrial(String before) {
    TestClient client = underLock(before, "50000");
    pass(1500);
    releaseTrials();
    return client.reply();
  }

  @Test
  void onlyTheNextAttemptSkipsATrialThatHasOutlastedItsLock() {
    assertEquals(
        List.of(":-1", ":1", ":-1", ":2"),
        Stream.generate(() -> attemptWithSlowTrial(SELECT_0)).limit(4).toList());
  }

  @Test
  void aSmallerCallOfTheScriptLeavesTheGrantToTheRetry() {
    attemptWithSlowTrial(SELECT_0);

    assertEquals(":1", underLock(SELECT_0, "10000").reply());
    assertEquals(":2", attemptWithSlowTrial(SELECT_0));
  }

  @Test
  void aScriptThatChecksItsLockLastSkipsTheNextTrialToo() {
    String script =
        WORK.repeat(5) + "if not redis.call('get', 'lock') then return -1 end " + APPEND;
    for (String expected : List.of("+OK :-1", "+OK :1")) {
      TestClient client =
          inTrial(frame("SET", "lock", "1", "PX", "1000") + frame("EVAL", script, "0", "a"));
      pass(1500);
      releaseTrials();

      assertEquals(expected, replies(client, 2));
    }
  }

  /** ioredis sends the text of a script only once on each connection. */
  @ParameterizedTest
  @CsvSource({"PING, PING", "MULTI, EXEC"})
  void aRetryByHashGetsTheGrantOfTheText(String before, String after) {
    String script = "if not redis.call('get', 'lock') then return end " + WORK.repeat(5) + APPEND;
    String hash = Sha1.hex(Bytes.utf8(script)).utf8();
    for (String call :
        List.of(frame("eval", script, "0", "a"), frame("EVALSHA", hash, "0", "bb"))) {
      inTrial(frame("SET", "lock", "1", "PX", "1000") + frame(before) + call + frame(after));
      pass(1500);
      releaseTrials();
      pass(300);
    }

    assertEquals(":2", ask("STRLEN", "k"));
  }

  @Test
  void aUserWhoseRightsHaveChangedNeedsANewTrial() {
    ask("ACL", "SETUSER", "worker", "on", "nopass", "~*", "+@all");
    String login = frame("AUTH", "worker", "x");
    attemptWithSlowTrial(login);
    ask("ACL", "SETUSER", "worker", "-append");

    assertEquals(":-1", attemptWithSlowTrial(login));
    assertEquals(":1", attemptWithSlowTrial(login));
  }

  @Test
  void aScriptThatHasUsedItsGrantNeedsANewTrial() {
    TestClient client = underLock(SELECT_0, "50000");
    releaseTrials();

    assertEquals(":1", client.reply());
    assertEquals(":-1", attemptWithSlowTrial(SELECT_0));
  }

  @Test
  void anUnusedGrantIsKeptForItsScriptUserAndDatabase() {
    ask("ACL", "SETUSER", "other", "on", "nopass", "~*", "+@all");
    attemptWithSlowTrial(SELECT_0);

    assertEquals(":1", ask("EVAL", WORK + APPEND, "0", "a"));
    assertEquals(":-1", attemptWithSlowTrial(frame("AUTH", "other", "x")));
    assertEquals(":-1", attemptWithSlowTrial(frame("SELECT", "1")));
    assertEquals(":1", attemptWithSlowTrial(SELECT_0));
  }

  @Test
  void anEndlessRetryExceedsTheUnusedGrantAndCanBeKilledInItsTrial() {
    attemptWithSlowTrial(SELECT_0);
    TestClient client = underLock(SELECT_0, "1e15");

    assertEquals("+OK", ask("SCRIPT", "KILL"));
    assertStarts(KILLED, client.reply());
    assertEquals(":-1", attemptWithSlowTrial(SELECT_0));
  }

  // ---------------------------------------------------------------- numbered commands

  private String numbered(String script) {
    String session = ask("SYNOD", "SESSION", "OPEN").substring(1);
    return frame("SYNOD", "DO", session, "1", "EVAL", script, "0", "a");
  }

  @Test
  void twoCopiesInTrialsTakeEffectOnce() {
    String request = numbered(WORK + APPEND);
    List<TestClient> clients = List.of(inTrial(request), inTrial(request));
    releaseTrials();

    clients.forEach(client -> assertEquals(":1", client.reply()));
    assertEquals(":1", ask("STRLEN", "k"));
  }

  @Test
  void retriesShareOneTrial() {
    String request = numbered(ENDLESS);
    List<TestClient> clients = List.of(inTrial(request), inTrial(request), inTrial(request));

    releaseTrials();

    clients.forEach(client -> assertStarts(TOO_LONG, client.reply()));
    assertTrue(ask("INFO", "stats").contains("script_limits_met:1"));
  }

  @Test
  void theRepeatOfAKilledScriptDoesNotRun() {
    String request = numbered(WORK + APPEND);
    TestClient client = inTrial(request);
    ask("SCRIPT", "KILL");
    releaseTrials();

    assertStarts(KILLED, client.reply());
    assertStarts(KILLED, client.send(request).reply());
  }

  // ---------------------------------------------------------------- caches

  /** The cache leaves a slot 24 MiB, and an empty store 56 MiB. */
  @ParameterizedTest
  @CsvSource({"EVAL_RO, 1e9, -OOM", "EVAL, 1e9, -OOM", "EVAL, 280, :1"})
  void aCacheGivesWayOnlyToAScriptThatEnds(String command, String strings, String reply) {
    startAnew(super.worldSettings());
    limitTo(160 * MIB, 25_000_000);
    ask("SYNOD", "CACHE", "ADD", "0");
    for (int page = 0; page < 44; page++) {
      write("setrange", "page" + page, "600000", "x");
    }
    String script =
        "local all = {} for n = 1, ARGV[2] + 0 do all[n] = ('x'):rep(1e5) end " + APPEND;

    assertStarts(reply, ask(command, script, "0", "a", strings));
    assertEquals(reply.equals("-OOM"), ask("INFO", "stats").contains("evicted_keys:0"));
  }
}
