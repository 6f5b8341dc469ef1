package synod.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.server.RawClient.frame;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.server.ExampleSettings;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.server.call.ServerSettings;
import synod.server.net.DepartureTest.End;

/** A write follows the writes to its keys that clients had sent before they left, and no others. */
final class DepartedWritesTest extends SimulatedFixture {
  private static final String WORK = "for i = 1, 3000000 do end ";
  private static final String SLOW = frame("EVAL", WORK, "0");

  /** No later request of its connection starts, or is parsed, while the script runs. */
  private static final String BARRIER = SLOW + frame("HELLO", "2");

  @Override
  public ServerSettings.Limits limits() {
    return ExampleSettings.DEFAULTS.limits();
  }

  /** Returns a client whose script stays in its trial. */
  private TestClient delayed(TestClient client, String requests) {
    machine.process().orElseThrow().loop().hangWorkers("short-scripts", "long-scripts");
    client.send(requests);
    pass(300);
    return client;
  }

  private void leaveBehind(String requests) {
    delayed(connect(), requests).close();
  }

  @AfterEach
  void endTrials() {
    machine.process().orElseThrow().loop().hangWorkers();
    pass(1_000);
  }

  private static String frames(String requests) {
    return Stream.of(requests.split(";"))
        .map(request -> frame(request.split(" ")))
        .collect(Collectors.joining());
  }

  private void assertWaitsAndWins(String requests) {
    TestClient again = connect().send(frames(requests));
    pass(300);
    assertTrue(ask("CLIENT", "LIST").contains("waits-for=departed-client"));
    endTrials();
    assertTrue(again.hasReply());
    assertEquals("new", ask("GET", "k"));
  }

  // ---------------------------------------------------------------- what waits

  @ParameterizedTest
  @EnumSource
  void aWriteBehindASlowScriptSparesANewerOne(End end) {
    end.accept(delayed(connect(), SLOW + frame("SET", "k", "old")));

    assertWaitsAndWins("SET k new");
  }

  @Test
  void soDoesAWriteInABranchOfAConditionalTransaction() {
    leaveBehind(SLOW + frames("SYNOD IF THEN 3 SET k old"));

    assertWaitsAndWins("SYNOD IF THEN 3 SET k new");
  }

  @Test
  void soDoesTheScriptItself() {
    leaveBehind(frame("EVAL", WORK + "redis.call('set', KEYS[1], 'old')", "1", "k"));

    assertWaitsAndWins("SET k new");
  }

  @Test
  void soDoesAScriptThatTurnsOutToBeLongOnlyAfterItsClientHasTimedOut() {
    String script = "for i = 1, tonumber(ARGV[1]) do end redis.call('set', KEYS[1], 'old')";
    ask("EVAL", script, "1", "k", "1");
    tap.hold();
    leaveBehind(frame("EVAL", script, "1", "k", "3000000"));
    TestClient again = connect().call("SET", "k", "new");

    tap.releaseAll();
    endTrials();

    assertEquals("+OK", again.reply());
    assertEquals("new", ask("GET", "k"));
  }

  @Test
  void soDoesAWriteBehindANewScriptOfAClientThatClosesAtOnce() {
    tap.hold();
    connect().send(SLOW + frame("SET", "k", "old")).close();
    TestClient again = connect().call("SET", "k", "new");

    tap.releaseAll();
    endTrials();

    assertEquals("+OK", again.reply());
    assertEquals("new", ask("GET", "k"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k old",
        "MSET a 1 k old",
        "DEL a b k",
        "FLUSHALL",
        "FLUSHDB",
        "SWAPDB 0 1",
        "MULTI;SET k old;PING;EXEC",
        "SYNOD SESSION OPEN;SYNOD DO 1 SET k old",
        "SYNOD SESSION OPEN;SYNOD DO 1 SYNOD CALL 2 INCR n 3 SET k old"
      })
  void soDoesEachFormOfAWriteThatWasNotEvenParsed(String old) {
    leaveBehind(BARRIER + frames(old));

    assertWaitsAndWins("SET k new");
  }

  @Test
  void soDoesATransactionOfWhichOnlyTheEndWaits() {
    leaveBehind(SLOW + frames("MULTI;SET k old;EXEC"));

    assertWaitsAndWins("SET k new");
  }

  @Test
  void soDoesAnInlineWriteBehindThousandsOfOthersAndALargeValue() {
    String large = frame("SET", "large", "x".repeat(100_000));
    leaveBehind(BARRIER + "INCR n\r\n".repeat(5_000) + large + "SET k old\r\n");

    assertWaitsAndWins("SET k new");
    assertEquals("5000", ask("GET", "n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MSET a 1 k new",
        "MULTI;SET k new;EXEC",
        "EVAL redis.call('set',KEYS[1],'new') 1 k",
        "FLUSHALL;SET k new",
        "SYNOD SESSION OPEN;SYNOD DO 1 SET k new"
      })
  void eachFormOfTheNewerWriteWaits(String newer) {
    leaveBehind(SLOW + frame("SET", "k", "old"));

    assertWaitsAndWins(newer);
  }

  @Test
  void clientsThatLeaveOneAfterTheOtherKeepTheirOrder() {
    leaveBehind(SLOW + frame("APPEND", "k", "0"));

    IntStream.range(1, 6).forEach(n -> connect().call("APPEND", "k", "" + n).close());
    endTrials();

    assertEquals("012345", ask("GET", "k"));
  }

  @Test
  void aScriptInFlightDoesNotHideTheWriteOfAnEarlierClient() {
    TestClient first = delayed(connect(), SLOW + frame("SET", "k", "old"));
    tap.hold();
    TestClient second = connect().call("EVAL", "return 1", "1", "k");
    List.of(first, second).forEach(TestClient::close);

    connect().call("SET", "k", "new").close();
    tap.releaseAll();
    endTrials();

    assertEquals("new", ask("GET", "k"));
  }

  @Test
  void norDoesItHideThatOfALaterClientFromAFlush() {
    TestClient slow = delayed(connect(), SLOW + frame("SET", "k", "old"));
    tap.hold();
    connect().call("EVAL", "return 1", "1", "other").close();
    slow.close();

    connect().call("FLUSHALL").close();
    tap.releaseAll();
    endTrials();

    assertEquals("nil", ask("GET", "k"));
  }

  // ---------------------------------------------------------------- what does not

  @ParameterizedTest
  @ValueSource(strings = {"", "HELLO 2;"})
  void aWriteGoesAheadOfALongTrialAndTheCountOfItsClientRunsLate(String barrier) {
    leaveBehind(SLOW + frames(barrier + "INCR visits"));

    TestClient other = connect().call("INCR", "visits");
    pass(800);

    assertTrue(other.hasReply());
    assertEquals(":1", other.reply());
    endTrials();
    assertEquals("2", ask("GET", "visits"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INCR k;SET k old",
        "HELLO 2;SET k old",
        "FLUSHALL",
        "MULTI;INCR k;DEL k;EXEC",
        "EVAL redis.call('set',KEYS[1],'old') 1 k"
      })
  void aWriteBehindALongTrialIsDroppedIfItCouldReplaceANewerOne(String old) {
    leaveBehind(SLOW + frames(old + ";SET later x"));
    pass(500);

    assertEquals("+OK", ask("SET", "k", "7"));
    endTrials();

    assertEquals(old.startsWith("INCR") ? "8" : "7", ask("GET", "k"));
    assertEquals("nil", ask("GET", "later"));
    assertTrue(ask("INFO", "all").contains("guard_script:1"));
  }

  @Test
  void soIsTheScriptItselfAndItsRetryNeedsNoTrial() {
    String script = WORK + "return redis.call('append', KEYS[1], '+script')";
    leaveBehind(frame("EVAL", script, "1", "k"));
    assertEquals("+OK", ask("SET", "k", "new"));
    endTrials();
    assertEquals("new", ask("GET", "k"));

    TestClient retry = delayed(connect(), frame("EVAL", script, "1", "k"));

    assertEquals(":10", retry.reply());
  }

  @Test
  void aWriteDoesNotWaitForTheCallsThatWaitForALongTrial() {
    String script = WORK + "redis.call('set', KEYS[1], ARGV[1])";
    leaveBehind(frame("EVAL", script, "1", "k", "old"));
    IntStream.range(0, 20).forEach(n -> connect().call("EVAL", script, "1", "k", "" + n).close());

    TestClient other = connect().call("SET", "k", "new");
    pass(800);

    assertTrue(other.hasReply());
    endTrials();
    assertEquals("new", ask("GET", "k"));
  }

  @Test
  void aLongTrialLosesNoWriteToOtherKeysOrToAUserWithoutTheRight() {
    ask("ACL", "SETUSER", "reader", "on", "nopass", "~*", "+@all", "-@write");
    leaveBehind(SLOW + frame("SET", "k", "old"));
    pass(2_000);

    assertEquals("+OK", ask("SET", "other", "new"));
    TestClient reader = connect();
    reader.ask("AUTH reader x");
    assertTrue(reader.ask("SET k new").startsWith("-NOPERM"));
    endTrials();

    assertEquals("old", ask("GET", "k"));
  }

  @ParameterizedTest
  @CsvSource({
    "SET k old, SELECT 1;SET k new, old",
    "SET k old, SELECT 1;FLUSHDB, old",
    "HELLO 2;SET k old, SELECT 1;SET k new, old",
    "HELLO 2;SELECT 1;SET k old;SELECT 0;SET k old, SELECT 1;SET k new, nil",
    "MULTI;SELECT 1;SET k old;SELECT 0;SET k old;EXEC, SELECT 1;SET k new, nil",
    "SET k old, SELECT 1;SET k new;MOVE k 0, new",
    "SET k old, SELECT 1;FLUSHALL, nil"
  })
  void aLongTrialLosesNoWriteToAnotherDatabase(String old, String newer, String value) {
    leaveBehind(SLOW + frames(old));

    connect().send(frames(newer));
    pass(2_000);
    endTrials();

    assertEquals(value, ask("GET", "k"));
  }

  @Test
  void aBulkLoadThatHasClosedDelaysNoLockAndNoRead() {
    String load =
        IntStream.range(0, 3_000)
            .mapToObj(n -> frame("SET", "key:" + n, "v"))
            .collect(Collectors.joining());
    leaveBehind(BARRIER + load);

    assertEquals("+OK", ask("SET", "lock", "me", "NX", "PX", "1000"));
    assertEquals("nil", ask("GET", "key:7"));
    endTrials();
    assertEquals("v", ask("GET", "key:2999"));
  }

  @Test
  void aClientThatStaysDelaysNoWrite() {
    delayed(connect(), SLOW + frame("SET", "k", "old"));

    assertEquals("+OK", ask("SET", "k", "new"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET k", "MULTI;SET k old", "MULTI;SET k old;DISCARD", "SET k"})
  void norDoesARequestThatWillWriteNothing(String requests) {
    leaveBehind(BARRIER + frames(requests));

    assertEquals("+OK", ask("SET", "k", "new"));
  }

  @Test
  void norDoesAWriteBeforeTheSlowScript() {
    leaveBehind(frame("SET", "k", "old") + SLOW);

    assertEquals("+OK", ask("SET", "k", "new"));
  }

  @Test
  void norDoesAUserWithoutTheRightToWriteTheKey() {
    ask("ACL", "SETUSER", "reader", "on", "nopass", "~*", "+@all", "-@write");
    TestClient reader = connect();
    assertEquals("+OK", reader.ask("AUTH reader x"));
    delayed(reader, frame("EVAL_RO", WORK, "0") + frames("HELLO 2;SET k old;FLUSHALL")).close();

    assertEquals("+OK", ask("SET", "k", "new"));
  }

  @Test
  void theWritesOfClientsThatSendAndCloseShareTheirSlots() {
    tap.hold();

    IntStream.range(0, 20).forEach(n -> connect().call("INCR", "n").close());

    assertHeld(20);
  }

  @Test
  void soDoTheirScripts() {
    tap.hold();

    IntStream.range(0, 20).forEach(this::sendAScriptAndClose);

    assertHeld(20);
  }

  @Test
  void soDoTheirScriptsThatHaveQueuedBehindOneThatHasTimedOut() {
    tap.hold();
    leaveBehind(frame("EVAL", "return 1", "1", "n"));
    IntStream.range(0, 20).forEach(this::sendAScriptAndClose);
    assertHeld(1);

    tap.releaseOldest();
    pass(100);

    assertHeld(20);
  }

  private void sendAScriptAndClose(int n) {
    connect().call("EVAL", "return redis.call('incrby', KEYS[1], " + n + ")", "1", "n").close();
  }

  @Test
  void clientsThatHadSentBeforeEitherLeftDoNotWaitForEachOther() {
    TestClient slow = delayed(connect(), SLOW + frame("SET", "k", "slow"));
    tap.hold();
    TestClient other = connect().send(frames("INCR n;HELLO 2;SET k other"));
    List.of(slow, other).forEach(TestClient::close);

    tap.releaseAll();

    assertEquals("other", ask("GET", "k"));
  }

  @Test
  void aClientThatHasClosedItsSideAndReadsNothingDelaysAWriteOnlyBriefly() {
    ask("SET", "large", "x".repeat(1_000_000));
    TestClient stalled = connect();
    stalled.send(frames("GET large;GET large;HELLO 2;SET k old")).closeItsSide();

    TestClient other = connect().call("SET", "k", "new");
    assertFalse(other.hasReply());
    pass(1_100);

    assertTrue(other.hasReply());
  }

  @Test
  void theWaitEndsWhenAnOperatorKillsTheDepartedClient() {
    TestClient first = connect();
    String id = first.ask("CLIENT ID").substring(1);
    delayed(first, BARRIER + frame("SET", "k", "old")).close();
    TestClient again = connect().call("SET", "k", "new");

    assertEquals(":1", ask("CLIENT", "KILL", "ID", id));

    assertEquals("+OK", again.reply());
    endTrials();
    assertEquals("new", ask("GET", "k"));
  }
}
