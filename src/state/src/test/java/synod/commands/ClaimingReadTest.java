package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;

import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SpacePressure;

/** {@code XREADGROUP} with {@code CLAIM}. */
class ClaimingReadTest {
  private final StateMachineFixture state = new StateMachineFixture();

  @BeforeEach
  void createGroup() {
    call("xgroup create s g 0 mkstream");
  }

  private String call(String request) {
    return shown(state.call(request));
  }

  private static String shown(Reply reply) {
    return switch (reply) {
      case Reply.ByKey streams -> shown(new Reply.Array(streams.flat()));
      case Reply.NoArray _ -> "-";
      default -> StateMachineFixture.shown(reply);
    };
  }

  private String applyAt(int level, Command command) {
    return shown(state.applyAt(level, StateMachineFixture.NOW, command));
  }

  private String read(String options) {
    return call("xreadgroup group g " + options + " streams s >");
  }

  private void add(int count) {
    String script = "for i = ARGV[1], ARGV[2] do redis.call('xadd', 's', i, 'f', 'v') end";
    for (int from = 1; from <= count; from += 5_000) {
      int to = Math.min(count, from + 4_999);
      state.apply(StateMachineFixture.arguments("eval", script, "0", "" + from, "" + to));
    }
    assertEquals("" + count, call("xlen s"));
  }

  @Test
  void theLongestIdleComeFirstAndThenTheNewOnes() {
    add(4);
    read("a count 3");
    state.advance(100);
    call("xclaim s g a 0 1");
    state.advance(50);

    assertEquals(
        "[s [[2-0 [f v] 150 1] [3-0 [f v] 150 1] [1-0 [f v] 50 2] [4-0 [f v] 0 0]]]",
        read("b claim 50"));
    assertEquals("[[1-0 b 0 3] [2-0 b 0 2] [3-0 b 0 2] [4-0 b 0 1]]", call("xpending s g - + 9"));
  }

  @Test
  void anEntryMustHaveBeenIdleForTheWholeTime() {
    add(1);
    read("a claim 100");
    state.advance(99);
    assertEquals("-", read("b claim 100"));
    state.advance(1);

    assertEquals("-", read("b claim " + Long.MAX_VALUE));
    assertEquals("[s [[1-0 [f v] 100 1]]]", read("b claim 100"));
  }

  @Test
  void theCountIncludesClaimedEntriesAndNoAckDoesNot() {
    add(4);
    read("a count 1");

    assertEquals("[s [[1-0 [f v] 0 1] [2-0 [f v] 0 0]]]", read("b count 2 claim 0 noack"));
    assertEquals("[s [[1-0 [f v] 0 2]]]", read("c count 1 claim 0"));
    assertEquals("[[1-0 c 0 3]]", call("xpending s g - + 9"));
  }

  @Test
  void aDeletedEntryIsSkippedAndStaysPending() {
    add(2);
    read("a");
    call("xdel s 1");

    assertEquals("[s [[2-0 [f v] 0 1]]]", read("b count 1 claim 0"));
    assertEquals("[[1-0 a 0 1] [2-0 b 0 2]]", call("xpending s g - + 9"));
    assertEquals("1", call("xgroup delconsumer s g a"));
  }

  @Test
  void aReleasedEntryThatKeepsFailingHoldsUpNoOther() {
    add(2);
    read("a");
    call("xnack s g fail ids 2 1 2");
    assertTrue(read("a count 1 claim 9999").startsWith("[s [[1-0"));

    call("xnack s g fail ids 1 1");

    assertTrue(read("a count 1 claim 9999").startsWith("[s [[2-0"));
  }

  /** Each command that changes pending entries must also change their index. */
  @Test
  void itClaimsWhatXpendingReportsAsIdleAfterAnyHistory() {
    SplittableRandom random = new SplittableRandom(1);
    add(200);
    for (int step = 0; step < 600; step++) {
      state.advance(random.nextInt(5));
      call(anyChange(random).replace("ID", "" + random.nextInt(1, 60)));
      if (step % 10 == 9) {
        int minIdle = random.nextInt(40);
        List<String> expected = idleEntries(minIdle);
        Reply reply = state.call("xreadgroup group g c0 claim " + minIdle + " streams s >");
        assertEquals(expected, claimedIn(reply), "step " + step);
        call("xgroup setid s g " + random.nextInt(60));
      }
    }
  }

  private static String anyChange(SplittableRandom random) {
    String consumer = "c" + random.nextInt(3);
    List<String> changes =
        List.of(
            "xreadgroup group g " + consumer + " count 3 streams s >",
            "xreadgroup group g " + consumer + " count 2 streams s ID",
            "xack s g ID",
            "xclaim s g " + consumer + " 0 ID force idle " + random.nextInt(5_000_000),
            "xautoclaim s g " + consumer + " 5 ID count 2",
            "xnack s g fail ids 1 ID",
            "xgroup delconsumer s g c" + random.nextInt(12));
    return changes.get(random.nextInt(changes.size()));
  }

  private List<String> idleEntries(int minIdle) {
    return items(state.call("xpending s g idle " + minIdle + " - + 1000")).stream()
        .sorted(Comparator.comparingLong(ClaimingReadTest::idleOf).reversed())
        .map(ClaimingReadTest::idOf)
        .toList();
  }

  /** {@code XPENDING} reports a released entry with -1. */
  private static long idleOf(Reply pending) {
    long idle = ((Reply.Int) items(pending).get(2)).value();
    return idle < 0 ? Long.MAX_VALUE - ((Reply.Int) items(pending).get(3)).value() : idle;
  }

  private static List<String> claimedIn(Reply reply) {
    return entriesIn(reply).stream()
        .filter(entry -> !items(entry).get(3).equals(new Reply.Int(0)))
        .map(ClaimingReadTest::idOf)
        .toList();
  }

  private static List<Reply> entriesIn(Reply reply) {
    return reply instanceof Reply.ByKey streams ? items(streams.flat().get(1)) : List.of();
  }

  private static String idOf(Reply entry) {
    return shown(items(entry).get(0));
  }

  private static List<Reply> items(Reply reply) {
    return ((Reply.Array) reply).items();
  }

  @Test
  void theIndexEndsWithItsGroup() {
    add(50);
    long before = settledRecords();
    call("xgroup create s h 0");
    call("xreadgroup group h a claim 0 streams s >");

    call("xgroup destroy s h");

    assertEquals(before, settledRecords());
  }

  private long settledRecords() {
    IntStream.range(0, 20).forEach(_ -> state.noOp());
    return state
        .machine()
        .reader(_ -> 0)
        .inspect(0, keys -> keys.key(Bytes.utf8("s")).stream().size());
  }

  @Test
  @Tag("slow")
  void theFirstCallFindsAnIdleEntryBeyondItsIndex() {
    add(60_000);
    read("a count 30000");
    read("a count 30000");
    call("xclaim s g a 0 59999 60000 idle 5000");
    call("xdel s 59999");

    assertEquals("[s [[60000-0 [f v] 5000 2]]]", read("b claim 5000"));
    assertEquals("-", read("b claim 5000"));
    state.advance(5000);
    assertTrue(read("c count 1 claim 5000").startsWith("[s [[1-0"));
  }

  @Test
  @Tag("slow")
  void atTheLevelBeforeSeveralCallsIndexALargeBacklog() {
    StateMachineFixture old = new StateMachineFixture();
    old.useLevel(Level.UNINDEXED_CLAIMS - 1);
    old.call("xgroup create s g 0 mkstream");
    IntStream.rangeClosed(1, 60_000).forEach(id -> old.call("xadd s " + id + " f v"));
    old.call("xreadgroup group g a count 30000 streams s >");
    old.call("xreadgroup group g a count 30000 streams s >");
    old.call("xclaim s g a 0 60000 idle 5000");
    String claim = "xreadgroup group g b claim 5000 streams s >";

    assertEquals("-", shown(old.call(claim)));
    assertEquals("[s [[60000-0 [f v] 5000 2]]]", shown(old.call(claim)));
  }

  @Test
  void anOverfullStoreGetsNoLargeIndex() {
    add(1_001);
    read("a");
    CallLimits overfull = new CallLimits(1000, 1000, SpacePressure.OVERFULL, Bytes.EMPTY, 0, 16);
    var claim = new Command.Call(argumentsOf("xreadgroup group g a claim 9 streams s >"), overfull);

    assertTrue(applyAt(Level.NEWEST, claim).startsWith("OOM"));
    call("xack s g 1");
    assertEquals("-", applyAt(Level.NEWEST, claim));
  }

  @Test
  void theLevelBeforeAnswersAsItAlwaysHas() {
    StateMachineFixture old = new StateMachineFixture();
    old.useLevel(Level.COORDINATION - 1);
    old.call("xgroup create s g 0 mkstream");
    String read = "xreadgroup group g a block 0 claim 0 streams s >";

    assertEquals("ERR syntax error", shown(old.call(read)));
    assertEquals(
        "ERR 'xreadgroup' does not wait", shown(old.call("synod take 99999999 1 " + read)));
  }
}
