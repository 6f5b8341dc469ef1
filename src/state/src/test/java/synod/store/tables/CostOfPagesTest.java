package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.tables.LongValue.PAGE;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandLimits;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.events.ChangeHistory;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** A small change of a long string costs its pages: in the digest, the slot and the history. */
class CostOfPagesTest {
  private static final CallLimits LIMITS = new CallLimits(1000, 16 << 20, true);
  private static final int LENGTH = 160 * PAGE;
  private static final int KEYS = 12;

  private final StateMachineFixture state = new StateMachineFixture();
  private final ChangeHistory history = state.machine().changes();

  /** Each {@code %} is the number of a key. */
  static Stream<String> smallChanges() {
    return Stream.of(
        "setbit s% 5 1",
        "append s% text;append s% more",
        "setrange s% 16380 across-a-border",
        "bitfield s% incrby u8 0 1 incrby u8 #2000000 1",
        "pexpire s% 9000;ttl s%;persist s%",
        "rename s% t%;setbit t% 5 1;scan 0;move t% 1",
        "eval return~redis.call('append',KEYS[1],'x') 1 s%");
  }

  private static Command call(String request) {
    return new Command.Call(argumentsOf(request), LIMITS);
  }

  private static Command transaction(int keys, String requests) {
    Stream<String> all =
        IntStream.range(0, keys)
            .boxed()
            .flatMap(key -> Stream.of(requests.replace("%", "" + key).split(";")));
    return new Command.Transaction(
        List.of(), all.map(StateMachineFixture::argumentsOf).toList(), LIMITS);
  }

  private static Command create(int key) {
    return call("setrange s" + key + " " + LENGTH + " x");
  }

  /** The strings take 30 MiB, and a slot may take 24. */
  private void fill(long maxSteps) {
    IntStream.range(0, KEYS).forEach(key -> state.apply(create(key)));
    var limits = new CommandLimits(maxSteps, 1 << 20, 16 << 20);
    var capacity = new Command.Capacity(40 << 20, 100 << 20, 1 << 20, limits);
    state.apply(new Command.Announce(new ReplicaId(1), capacity));
  }

  private static void loadFromSnapshot(StateMachineFixture of) {
    Tables tables = of.store.tables();
    try (FrozenLeaves leaves = tables.freeze(Table::isOfKeys).leaves()) {
      tables.clearKeys();
      leaves.forEach(tables::put);
    }
  }

  private void assertSucceeds(Command command) {
    Answer answer = state.applyOne(command);
    assertTrue(answer instanceof Answer.Replied, answer::toString);
    assertFalse(answer.toString().contains("Failure"), answer::toString);
  }

  /** A slot that hashed the damaged page would get another digest than its twin. */
  @ParameterizedTest
  @MethodSource("smallChanges")
  @ValueSource(strings = {"del s%", "copy s% t%"})
  void aSlotHashesNoOtherPageButAnAuditDoes(String change) throws ReflectiveOperationException {
    StateMachineFixture twin = new StateMachineFixture();
    Stream.of(state, twin).forEach(each -> each.apply(create(0)));
    loadFromSnapshot(state);
    Field pages = LongValue.class.getDeclaredField("pages");
    pages.setAccessible(true);
    KeyRecord record = state.store.tables().findKey(Table.DATA, Bytes.utf8("s0")).record();
    ((byte[][]) pages.get(record.tail()))[50][0]++;
    assertFalse(state.machine().audit().isConsistent());

    Stream.of(state, twin).forEach(each -> each.apply(transaction(1, change)));

    assertEquals(twin.machine().summary(), state.machine().summary());
    assertTrue(twin.machine().audit().isConsistent());
  }

  @Test
  void theSumDependsOnThePositionsOfWords() {
    byte[] words = Bytes.utf8("aaaaaaaabbbbbbbbaaaaaaaa").array();

    assertNotEquals(WordSum.of(words, 0, 16), WordSum.of(words, 8, 24));
  }

  /** The pages of the loaded string begin with its header. */
  @ParameterizedTest
  @ValueSource(ints = {PAGE - 10, PAGE, 3 * PAGE - 3})
  void aStringOfAnEarlierLevelHasOneDigestWhateverItsPagesAre(int length) {
    StateMachineFixture twin = new StateMachineFixture();
    Stream.of(state, twin)
        .forEach(
            each -> each.applyAt(Level.SHARED_PAGES - 1, call("set s0 " + "x".repeat(length))));
    loadFromSnapshot(state);

    for (String change : smallChanges().toList()) {
      assertEquals(twin.apply(transaction(1, change)), state.apply(transaction(1, change)));
      assertEquals(twin.machine().summary(), state.machine().summary());
      assertTrue(state.machine().audit().isConsistent());
    }
  }

  /** Copying one of the strings would take more steps than the limit. */
  @ParameterizedTest
  @MethodSource("smallChanges")
  @Tag("slow")
  void aTransactionChangesAllStringsOfAStoreAndTheHistoryStays(String change) {
    fill(40_000);
    history.limitTo(2 << 20);
    long start = history.next();

    assertSucceeds(transaction(KEYS, "setbit s% 9 1"));
    assertSucceeds(transaction(KEYS, change));

    assertTrue(history.isKnown(start));
  }

  @Test
  void aTransactionThatChangesEachPageIsRefusedAndLeavesItsMemoryToTheNext() {
    fill(25_000_000);
    String eachPage = "eval for~i=0,159~do~redis.call('setbit',KEYS[1],i*131072,1)~end 1 s%";

    List<Answer> answers = state.apply(transaction(KEYS, eachPage), transaction(6, eachPage));

    assertTrue(answers.get(0).toString().contains("OOM"), answers::toString);
    assertEquals(state.call("bitcount s6"), state.call("bitcount s11"));
    assertNotEquals(state.call("bitcount s5"), state.call("bitcount s6"));
  }

  /** The slot keeps the old strings, while other data takes their place in the state. */
  @Test
  void aSlotIsChargedForTheStringsThatItReplaces() {
    fill(25_000_000);

    Answer answer =
        state.applyOne(transaction(6, "rename s% t%;del t%;setrange u% " + LENGTH + " x"));

    assertTrue(answer.toString().contains("OOM"), answer::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "del s0",
        "set s0 x",
        "rename s0 t;del t",
        "flushall",
        "swapdb 0 1;select 1;del s0"
      })
  void theHistoryForgetsAStringThatOnlyItKeeps(String removal) {
    history.limitTo(1 << 20);
    state.apply(create(0));
    long ofBit = history.next();
    state.apply(call("setbit s0 0 1"));
    assertTrue(history.isKnown(ofBit));
    long start = history.next();

    assertSucceeds(transaction(1, removal));

    assertFalse(history.isKnown(ofBit));
    assertTrue(history.read(ChangeHistory.Place.of(start), key -> true).isPresent());
  }

  @Test
  void aReaderOfTheHistoryGetsNoMoreStringsAtOnceThanItMayCopy() {
    history.limitTo(1 << 20);
    state.apply(create(0), create(1));
    var start = ChangeHistory.Place.of(history.next());

    state.apply(transaction(2, "setbit s% 1 1"), transaction(2, "setbit s% 2 1"));

    assertEquals(1, history.read(start, Bytes.utf8("s0")::equals).orElseThrow().changes().size());
    assertTrue(history.read(start, key -> true).isEmpty());
  }

  @Test
  void theHistoryCountsThePagesThatTheStateHasReplaced() {
    history.limitTo(1 << 20);
    state.apply(create(0));
    long[] versions = new long[100];

    for (int page = 0; page < versions.length; page++) {
      versions[page] = history.next();
      state.apply(call("setrange s0 " + page * PAGE + " x"));
    }

    long known = LongStream.of(versions).filter(history::isKnown).count();
    assertTrue(known > 32 && known < 64, known + " changes");
  }
}
