package synod.commands.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.CommandError;
import synod.commands.CommandLimits;
import synod.commands.Dialect;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/** What {@code SameStreamsAsRedisTest} cannot compare: times, limits, and what the state keeps. */
class StreamsTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return StateMachineFixture.shown(state.call(request));
  }

  private void fill(int entries, String value) {
    Command add = StateMachineFixture.command("xadd s 1-* f " + value);
    for (int left = entries; left > 0; left -= 100) {
      state.apply(
          IntStream.range(0, Math.min(100, left)).mapToObj(i -> add).toArray(Command[]::new));
    }
  }

  private static List<Reply> items(Reply reply) {
    return ((Reply.Array) reply).items();
  }

  private int read(String request) {
    return state.call(request) instanceof Reply.ByKey found ? items(found.flat().get(1)).size() : 0;
  }

  private List<Integer> readEach(String request) {
    List<Reply> flat = ((Reply.ByKey) state.call(request)).flat();
    return IntStream.range(0, flat.size() / 2)
        .mapToObj(i -> items(flat.get(2 * i + 1)).size())
        .toList();
  }

  /** A field of the first map in a reply. */
  private Reply field(String request, String name) {
    List<Reply> flat = ((Reply.Pairs) items(state.call(request)).get(0)).flat();
    return flat.get(flat.indexOf(Reply.text(name)) + 1);
  }

  @Test
  @Tag("slow")
  void queuesThatAreUsedForLongGiveTheirMemoryBack() {
    call("xgroup create s g 0 mkstream");
    call("rpush q last");
    long empty = state.store.tables().memory();
    for (int round = 0; round < 5; round++) {
      fill(3000, "job");
      call("rpush q" + " job".repeat(3000));
      assertEquals(3000, read("xreadgroup group g ann streams s >"));
      String ids =
          IntStream.range(3000 * round, 3000 * (round + 1))
              .mapToObj(i -> " 1-" + i)
              .collect(Collectors.joining());
      assertEquals("3000", call("xack s g" + ids));
      call("xtrim s maxlen 0");
      call("lpop q 3000");
      for (int i = 0; i < 51; i++) { // until the session has forgotten the large answers
        call("del none");
      }

      long left = state.store.tables().memory() - empty;
      assertTrue(left < 8192, left + " bytes are left");
    }
  }

  @Test
  void anIdOfTheStoreIsTheTimeOfDayAndNeverFalls() {
    long now = StateMachineFixture.NOW;
    assertEquals(now + "-0", call("xadd s * f v"));
    assertEquals(now + "-1", call("xadd s * f v"));
    state.advance(5);
    assertEquals((now + 5) + "-0", call("xadd s * f v"));

    call("xadd s 9223372036854775807-18446744073709551615 f v");
    assertEquals("9223372036854775808-0", call("xadd s * f v"));
    call("xadd s 18446744073709551615-18446744073709551615 f v");
    assertTrue(call("xadd s * f v").contains("exhausted"));
    assertEquals(6, items(state.call("xrevrange s + -")).size());
  }

  @Test
  void anEntryIsClaimedOnlyAfterItsIdleTimeAndAlsoAfterARestart() {
    call("xadd s 1 f v");
    call("xgroup create s g 0");
    state.call("xreadgroup group g first streams s >");
    state.reopen();

    state.advance(999);
    assertEquals("[0-0 [] []]", call("xautoclaim s g second 1000 0"));
    assertEquals("[[1-0 first 999 1]]", call("xpending s g - + 9"));
    assertEquals(new Reply.Int(999), field("xinfo consumers s g", "inactive"));
    state.advance(1);
    assertEquals("[0-0 [[1-0 [f v]]] []]", call("xautoclaim s g second 1000 0"));
    assertEquals("[[1-0 second 0 2]]", call("xpending s g - + 9"));
  }

  @Test
  void aLagThatIsToldIsRight() {
    SplittableRandom random = new SplittableRandom(1);
    call("xgroup create s g 0 mkstream");
    int told = 0;
    for (int ms = 10; ms < 2_010; ms++) {
      state.call(
          switch (random.nextInt(16)) {
            case 0 -> "xdel s " + (ms - random.nextInt(9));
            case 1 -> "xtrim s maxlen " + random.nextInt(9);
            case 2 -> "xgroup setid s g " + (ms - random.nextInt(-2, 9));
            case 3, 4, 5, 6 -> "xreadgroup group g c count 2 streams s >";
            default -> "xadd s " + ms + " f v";
          });
      if (field("xinfo groups s", "lag") instanceof Reply.Int lag) {
        String last = StateMachineFixture.shown(field("xinfo groups s", "last-delivered-id"));
        assertEquals(read("xread streams s " + last), lag.value());
        told++;
      }
    }
    assertTrue(told > 1_000, told + " lags were told");
  }

  @Test
  void aReadWithinTheLogGetsAllEntriesOrAnError() {
    fill(100, "x".repeat(100_000));

    assertTrue(call("xread streams s 0").contains("give a smaller count"));
    assertEquals(50, read("xread count 50 streams s 0"));
  }

  @Test
  void aConsumerWhoseBacklogExceedsAReplyCatchesUp() {
    fill(100, "x".repeat(100_000));
    call("xgroup create s g 0");

    long first = read("xreadgroup group g c streams s >");
    long second = read("xreadgroup group g c streams s >");

    assertTrue(first > 30 && first < 100, "" + first);
    assertEquals(100 - first - second, read("xreadgroup group g c streams s >"));
    assertEquals(first, read("xreadgroup group g c streams s 0"));
  }

  @Test
  void theEntriesForAConsumerFitAReplyEvenIfTheirFieldsAreTiny() {
    fill(2_000, "v" + " f v".repeat(99));
    call("xgroup create s g 0");

    Reply first = state.call("xreadgroup group g c streams s >");
    int entries = items(((Reply.ByKey) first).flat().get(1)).size();

    Reply entry = items(state.call("xrange s - + count 1")).get(0);
    assertTrue(entries * Reply.memoryOf(entry) < CommandLimits.INITIAL.maxReply(), "" + entries);
  }

  @Test
  @Tag("slow")
  void aConsumerGetsAsManyEntriesAsOneCommandCanAssignAndThenTheRest() {
    fill(50_001, "v");
    call("xgroup create s g 0");
    state.apply(
        new Command.Announce(
            new ReplicaId(1),
            new Command.Capacity(1 << 30, 1L << 32, 1 << 20, CommandLimits.DEFAULTS)));

    assertEquals(50_000, read("xreadgroup group g c streams s >"));
    assertEquals(1, read("xreadgroup group g c streams s >"));
    assertTrue(call("xpending s g").startsWith("[50001 1-0 "));
  }

  @Test
  void belowItsLevelAReaderFarBehindGetsPortionsAndNoError() {
    state.useLevel(Level.WHOLE_STREAM_READS - 1);
    fill(100, "x".repeat(100_000));
    call("xgroup create s g 0");

    assertTrue(call("xrange s - +").contains("give a smaller count"));
    assertEquals(42, read("xread streams s 0"));
    assertEquals(
        List.of(42, 42, 16, 0),
        IntStream.range(0, 4).mapToObj(i -> read("xreadgroup group g c streams s >")).toList());
    assertEquals(Reply.text("1-42"), items(state.call("xautoclaim s g d 0 0")).get(0));
  }

  @ParameterizedTest
  @CsvSource({
    "xinfo stream s full count 1, too many groups or consumers",
    "xinfo stream s full, too many groups or consumers",
    "xinfo stream s full count 0, give a smaller count",
    "xinfo groups s, too many groups or consumers",
    "xinfo consumers s g, too many groups or consumers",
    "xpending s g, too many groups or consumers",
    "xpending s g - + 500, give a smaller count"
  })
  void aRefusalAsksForASmallerCountOnlyIfThatHelps(String request, String advice) {
    addConsumersBeyondTheReplyLimit(Level.NEWEST);

    String reply = call(request);

    assertTrue(reply.contains(advice), reply);
  }

  @Test
  void belowItsLevelAScriptSeesTheOldCodeOfThatRefusal() {
    int level = Level.CONSUMER_REFUSALS - 1;
    addConsumersBeyondTheReplyLimit(level);
    Command script =
        StateMachineFixture.arguments("eval", "return redis.pcall('xpending', 's', 'g').err", "0");

    assertEquals(
        List.of(new Answer.Replied(Reply.text("ERR LARGE_ENTRIES 20000"))),
        state.applyAt(level, script));
  }

  /** Each consumer has one pending entry, and there are as many further groups. */
  private void addConsumersBeyondTheReplyLimit(int level) {
    String script =
        "redis.call('xgroup', 'create', 's', 'g', 0, 'mkstream') for i = 1, 500 do "
            + "redis.call('xadd', 's', i, 'f', 'v') redis.call('xgroup', 'create', 's', i, 0) "
            + "redis.call('xreadgroup', 'group', 'g', 'worker' .. i, 'streams', 's', '>') end";
    state.applyAt(level, StateMachineFixture.arguments("eval", script, "0"));
    var limits = new CommandLimits(25_000_000, 20_000, 1 << 20);
    state.applyAt(
        level,
        new Command.Announce(
            new ReplicaId(1), new Command.Capacity(1 << 30, 1L << 32, 1 << 20, limits)));
  }

  @Test
  void belowItsLevelAStreamWithLargeEntriesLeavesTheNextOneItsPart() {
    state.useLevel(Level.WHOLE_STREAM_READS - 1);
    fill(100, "small");
    call("rename s second");
    fill(100, "x".repeat(100_000));
    call("xgroup create s g 0");
    call("xgroup create second g 0");

    assertEquals(List.of(42, 100), readEach("xread count 100 streams s second 0 0"));
    assertEquals(List.of(42, 21), readEach("xread count 100 streams s s 0 0"));
    assertEquals(List.of(42, 100), readEach("xreadgroup group g c count 100 streams s second > >"));
  }

  @Test
  @Tag("slow")
  void belowItsLevelAConsumerOfLongStreamsGetsAPartOfEach() {
    state.useLevel(Level.WHOLE_STREAM_READS - 1);
    List<String> keys = List.of("a", "b", "c", "d");
    for (String key : keys) {
      fill(10_100, "v");
      call("rename s " + key);
      call("xgroup create " + key + " g 0");
    }

    assertEquals(
        List.of(10_000, 2500, 2500, 2500),
        readEach("xreadgroup group g c streams a b c d > > > >"));
  }

  @Test
  @Tag("slow")
  void aClaimThatWouldTakeLongIsRefusedOrDoneInParts() {
    fill(1, "v" + " f v".repeat(50_000));
    call("xgroup create s g 0");
    read("xreadgroup group g c streams s >");

    assertTrue(call("xclaim s g d 0" + " 1-0".repeat(60) + " justid").contains("give fewer ids"));
    assertEquals("[[1-0 c 0 1]]", call("xpending s g - + 9"));

    fill(60, "v" + " f v".repeat(50_000));
    IntStream.rangeClosed(1, 60).forEach(i -> call("xclaim s g c 0 1-" + i + " force justid"));
    String cursor = StateMachineFixture.shown(items(state.call("xautoclaim s g d 9 0")).get(0));
    assertTrue(cursor.startsWith("1-"), cursor);
    assertEquals("[0-0 [] []]", call("xautoclaim s g d 9 " + cursor));
  }

  @Test
  void countersStopAtTheGreatestNumber() {
    fill(3, "v");
    call("xsetid s 1-2 entriesadded " + Long.MAX_VALUE);
    call("xgroup create s g 1-1 entriesread " + Long.MAX_VALUE);
    call("xadd s 2 f v");
    read("xreadgroup group g c count 1 streams s >");
    assertEquals(new Reply.Int(Long.MAX_VALUE), field("xinfo groups s", "entries-read"));

    call("xclaim s g c 0 1-2 retrycount " + Long.MAX_VALUE);
    call("xclaim s g c 0 1-2");
    read("xreadgroup group g c streams s 0");
    assertEquals("[[1-2 c 0 " + Long.MAX_VALUE + "]]", call("xpending s g - + 9"));
  }

  /** A script can name one long string many times. */
  @Test
  void theSizeOfAnEntryDoesNotOverflow() {
    List<Bytes> fields = Collections.nCopies(4096, Bytes.of(new byte[1 << 20]));

    assertThrows(
        CommandError.class,
        () ->
            new StreamEntry(EntryId.MAX, fields)
                .checkSize(
                    Dialect.PRESENT.maxEntryBytes(CommandLimits.DEFAULTS, Rules.NEWEST.prices())));
  }

  @Test
  @Tag("slow")
  void onlyAnApproximateTrimHasALimit() {
    fill(60_010, "v");

    assertEquals(new Reply.Int(10_000), trimAbout("5"));
    assertEquals(new Reply.Int(3), trimAbout("5", "limit", "3"));
    assertEquals("50001", call("xtrim s maxlen 6"));
    assertEquals(new Reply.Int(1), trimAbout("5", "limit", "0"));
    assertEquals("5", call("xlen s"));
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "199, 1", "200, 2", "1000, 10", "10000, 100", "10100, 100"})
  void anApproximateTrimWaitsForARunOfEntries(int kept, int run) {
    fill(kept + run - 1, "v");
    assertEquals(new Reply.Int(0), trimAbout("" + kept));
    assertEquals(new Reply.Int(0), approximately("xtrim s minid ~ 1-" + (run - 1)));

    approximately("xadd s maxlen ~ " + kept + " 1-* f v");

    assertEquals("" + kept, call("xlen s"));
  }

  @Test
  void anExactTrimWaitsForNoRun() {
    fill(1_001, "v");

    assertEquals("1", call("xtrim s maxlen 1000"));
  }

  @ParameterizedTest
  @ValueSource(ints = {Level.STREAMS, Level.RANKS, Level.REDIS_8, Level.TRIMMED_RUNS - 1})
  void belowItsLevelAnApproximateTrimRemovesSingleEntries(int level) {
    Command add = StateMachineFixture.arguments("xadd", "s", "maxlen", "~", "300", "1-*", "f", "v");
    state.applyAt(level, Collections.nCopies(301, add).toArray(Command[]::new));

    assertEquals(
        List.of(new Answer.Replied(new Reply.Int(1))),
        state.applyAt(level, StateMachineFixture.arguments("xtrim", "s", "maxlen", "~", "299")));
  }

  /** The fixture gives a tilde in a line another meaning. */
  private Reply approximately(String request) {
    return state.call(Stream.of(request.split(" ", -1)).map(Bytes::utf8).toList());
  }

  private Reply trimAbout(String... arguments) {
    return approximately("xtrim s maxlen ~ " + String.join(" ", arguments));
  }

  @Test
  void laterSlotsDeleteWhatAGroupLeavesAndNothingElse() {
    fill(3_000, "v");
    call("xgroup create s stays 0");
    read("xreadgroup group stays c count 2 streams s >");
    long before = state.store.tables().size(Table.ELEMENTS);
    call("xgroup create s g 0");
    read("xreadgroup group g c streams s >");

    call("xgroup destroy s g");
    call("xgroup create s g 0");
    assertEquals(1, read("xreadgroup group g c count 1 streams s >"));
    IntStream.range(0, 10).forEach(i -> state.noOp());

    assertEquals("[1 1-0 1-0 [[c 1]]]", call("xpending s g"));
    assertEquals("[2 1-0 1-1 [[c 2]]]", call("xpending s stays"));
    assertEquals("1", call("xgroup delconsumer s g c"));
    call("xgroup destroy s g");
    assertEquals(before, state.store.tables().size(Table.ELEMENTS));
    assertEquals(0, state.store.tables().size(Table.GARBAGE));
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aStreamThatHasExpiredLeavesNothingToTheNextOne() {
    call("xadd s 5 f v");
    call("xgroup create s g 0");
    call("pexpire s 10");
    state.advance(11);

    assertEquals("1-0", call("xadd s 1 f w"));
    assertEquals("[]", call("xinfo groups s"));
  }
}
