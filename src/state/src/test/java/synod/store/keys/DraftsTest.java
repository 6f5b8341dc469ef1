package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.FrozenState;
import synod.store.InterimState;
import synod.store.StateMachineFixture;
import synod.store.events.ChangeHistory;
import synod.store.events.InterimDeletions;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.CommandId;

/** A slot changes a long string in place, and nobody can tell but by the cost. */
final class DraftsTest {
  private static final CallLimits LIMITS = new CallLimits(1000, 16 << 20, true);

  /** Each {@code #} is a number below 3000. */
  private static final List<String> REQUESTS =
      List.of(
          "setbit s # 1",
          "setbit s #0 1",
          "setrange s # text#",
          "setrange t # text#",
          "append s #",
          "append t #",
          "bitfield s incrby u8 # 3 get u16 #0 overflow fail incrby u2 #0 3",
          "bitfield s set u8 1 7 set i16 2#0 #",
          "pexpire s 1#",
          "persist s",
          "set s " + "a".repeat(300) + "#" + "b".repeat(300) + " keepttl",
          "pfadd h # # #",
          "pfdebug todense h",
          "get s",
          "getrange s # -#",
          "bitcount s",
          "pttl s",
          "memory usage t",
          "scan 0 type string",
          "lpush s x",
          "copy s t replace",
          "rename t s");

  private static final List<String> OF_LARGE =
      List.of(
          "setbit s # 1",
          "setrange t # text#",
          "append s #",
          "pexpire t 1#",
          "rename s t",
          "rename t s",
          "copy s t",
          "copy t s",
          "bitop xor s s t",
          "bitop not t s",
          "bitop and t t s",
          "scan 0");

  private static final List<String> PARTS =
      List.of("getrange s 0 3100", "getrange t 0 3100", "strlen s", "getrange t -9 -1", "pttl t");

  private final StateMachineFixture state = new StateMachineFixture();

  @AfterEach
  void theDigestIsThatOfTheRecords() {
    assertTrue(state.machine().audit().isConsistent());
  }

  private static Command call(String request) {
    return new Command.Call(argumentsOf(request), LIMITS);
  }

  private static Command transaction(Stream<String> requests) {
    return new Command.Transaction(
        List.of(), requests.map(StateMachineFixture::argumentsOf).toList(), LIMITS);
  }

  /** That of a heap of 256 MiB. */
  private void announceSmallHeap() {
    long heap = 256 << 20;
    var capacity =
        new Command.Capacity(100 << 20, heap, 25 << 20, CommandLimits.DEFAULTS.within(heap));
    state.apply(new Command.Announce(new ReplicaId(1), capacity));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "setbit s #000 1",
        "setbit s #000 1,pexpire s 1#,strlen s,type s,scan 0,object encoding s",
        "setrange s #00 x",
        "append s #",
        "bitfield s incrby u8 #0 1 incrby u8 99999000 1",
        "pfadd h #"
      })
  @Tag("slow")
  void thousandsOfSmallChangesFitIntoOneTransaction(String requests) {
    announceSmallHeap();
    state.apply(call("setbit s 99999999 1"), call("pfadd h a"), call("pfdebug todense h"));

    Answer answer =
        state.applyOne(
            transaction(
                IntStream.rangeClosed(1, 10_000)
                    .boxed()
                    .flatMap(i -> Stream.of(requests.replace("#", "" + i).split(",")))));

    assertTrue(answer instanceof Answer.Replied, answer::toString);
    List<Reply> replies = ((Reply.Array) ((Answer.Replied) answer).reply()).items();
    assertTrue(replies.stream().noneMatch(Reply.Failure.class::isInstance));
  }

  /** The limits are the defaults for strings of 12.5 MB and a heap of 640 MiB, divided by ten. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "setbit s% #000 1",
        "rename s0 t,rename t s0",
        "setbit s0 #000 1,move s0 1,select 1,move s0 0,select 0",
        "bitop xor t s0 s1",
        "bitop or s0 s0 s1"
      })
  @Tag("slow")
  void thirtyChangesOfLargeStringsFitIntoOneTransaction(String requests) {
    var limits = new CommandLimits(2_500_000, 1 << 20, 16 << 20);
    state.apply(
        new Command.Announce(
            new ReplicaId(1), new Command.Capacity(25 << 20, 64 << 20, 1 << 20, limits)));
    IntStream.range(0, 8).forEach(i -> state.apply(call("setbit s" + i + " 9999999 1")));

    Answer answer =
        state.applyOne(
            transaction(
                IntStream.rangeClosed(1, 30)
                    .mapToObj(i -> requests.replace("#", "" + i).replace("%", "" + i % 8))
                    .flatMap(some -> Stream.of(some.split(",")))));

    assertTrue(answer instanceof Answer.Replied, answer::toString);
    List<Reply> replies = ((Reply.Array) ((Answer.Replied) answer).reply()).items();
    assertTrue(replies.stream().noneMatch(Reply.Failure.class::isInstance), answer::toString);
  }

  /** Alone in their slots, the calls neither change a stored record nor drop an undo action. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void transactionsOnLargeStringsDoWhatTheirCallsDoAlone(int seed) {
    Random random = new Random(seed);
    StateMachineFixture alone = new StateMachineFixture();
    List<Reply> between = new ArrayList<>();
    List<Reply> expected = new ArrayList<>();
    var limits = new CommandLimits(25_000_000, 150_000, 64 << 20);
    var capacity = new Command.Capacity(100 << 20, 1L << 30, 25 << 20, limits);
    for (StateMachineFixture of : List.of(state, alone)) {
      of.apply(new Command.Announce(new ReplicaId(1), capacity));
      of.apply(call("setrange s 1100000 s"), call("setrange t 1050000 t"));
    }
    state.machine().observeWith(partsBetween(between));

    for (int slot = 0; slot < 10; slot++) {
      List<Command> commands = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        List<String> calls = Stream.generate(() -> request(OF_LARGE, random)).limit(6).toList();
        PARTS.forEach(read -> expected.add(alone.call(read)));
        if (random.nextInt(3) == 0) {
          commands.add(undone(calls.stream()));
        } else {
          commands.add(transaction(calls.stream()));
          calls.forEach(request -> alone.apply(call(request)));
        }
      }
      state.apply(commands.toArray(Command[]::new));
      for (String key : List.of("s", "t")) {
        assertEquals(alone.call("digest " + key), state.call("digest " + key), "slot " + slot);
      }
    }

    assertTrue(expected.equals(between));
  }

  /** Level 8 reads each string whole. */
  @ParameterizedTest
  @ValueSource(strings = {"and t a b", "or t b a none", "xor t a b a b a", "not t a"})
  void bitsThatAreCombinedInBlocksHaveTheSameResult(String operation) {
    StateMachineFixture whole = new StateMachineFixture();
    Command[] commands =
        Stream.of(
                "setrange a 65530 across-a-border",
                "setrange a 200000 end",
                "setrange b 65533 within-the-other",
                "setrange b 131071 x",
                "bitop " + operation)
            .map(DraftsTest::call)
            .toArray(Command[]::new);

    assertEquals(whole.applyAt(8, commands), state.apply(commands));
    assertTrue(whole.call("get t").equals(state.call("get t")));
  }

  private static InterimState.Observer partsBetween(List<Reply> values) {
    return new InterimState.Observer() {
      @Override
      public void before(CommandId command, InterimState interim) {
        PARTS.forEach(
            read -> values.add(interim.read(Query.of(argumentsOf(read)), LIMITS).orElseThrow()));
      }
    };
  }

  @Test
  void aWatcherGetsTheLastValueOfAPipelineThatIsTooLargeToKeep() {
    announceSmallHeap();
    state.apply(call("setbit s 39999999 1"));
    long from = state.machine().changes().next();

    state.apply(
        IntStream.range(0, 500)
            .mapToObj(i -> call("setbit s " + i + " 1"))
            .toArray(Command[]::new));

    long last = state.version("s");
    assertEquals(from + 499, last);
    assertEquals(state.call("get s"), Reply.of(changes(state, last).get(0).value()));
    assertEquals("501", shown(state.call("bitcount s")));
  }

  private static List<KeyChange> changes(StateMachineFixture of, long from) {
    List<KeyChange> all = new ArrayList<>();
    ChangeHistory.Page page =
        new ChangeHistory.Page(
            all,
            InterimDeletions.of(List.of()),
            ChangeHistory.Place.of(from),
            ChangeHistory.Page.End.SLOT);
    while (!page.isLast()) {
      page = of.machine().changes().read(page.next(), key -> true).orElseThrow();
      all.addAll(page.changes());
    }
    return all;
  }

  private static List<String> values(StateMachineFixture of) {
    return changes(of, 1 << 20).stream()
        .map(change -> change.key().utf8() + change.value().map(Bytes::hashCode))
        .toList();
  }

  private static String request(Random random) {
    return request(REQUESTS, random);
  }

  private static String request(List<String> requests, Random random) {
    String request = requests.get(random.nextInt(requests.size()));
    while (request.contains("#")) {
      request = request.replaceFirst("#", "" + (1 + random.nextInt(3000)));
    }
    return request;
  }

  /** Fails after its changes, since its replies are too large. */
  private static Command undone(Stream<String> changes) {
    return transaction(Stream.concat(changes, Stream.of("setrange u 200000 x", "get u")));
  }

  /** Alone in their slots, the same commands change nothing in place. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void commandsInOneSlotDoWhatTheyDoInManySlots(int seed) {
    Random random = new Random(seed);
    StateMachineFixture alone = new StateMachineFixture();
    var limits = new CommandLimits(25_000_000, 150_000, 64 << 20);
    var capacity = new Command.Capacity(100 << 20, 1L << 30, 25 << 20, limits);
    Stream.of(state, alone)
        .forEach(of -> of.apply(new Command.Announce(new ReplicaId(1), capacity)));
    List<Reply> between = new ArrayList<>();
    List<FrozenState> frozen = new ArrayList<>();
    state.machine().observeWith(readsBetween(between, frozen));
    List<Reply> expected = new ArrayList<>();

    for (int slot = 0; slot < 8; slot++) {
      List<Command> commands = new ArrayList<>();
      List<Answer> answers = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        Command command =
            random.nextInt(5) == 0
                ? undone(Stream.generate(() -> request(random)).limit(8))
                : call(request(random));
        commands.add(command);
        expected.add(alone.call("get s"));
        answers.add(alone.applyOne(command));
      }
      assertEquals(answers, state.apply(commands.toArray(Command[]::new)));
    }

    assertEquals(values(alone), values(state));
    assertEquals(expected, between);
    assertEquals(expected, frozen.stream().map(DraftsTest::valueIn).toList());
  }

  private static Reply valueIn(FrozenState frozen) {
    return ((Reply.Slow) frozen.read(Query.of(argumentsOf("get s")), LIMITS)).read().get();
  }

  private static InterimState.Observer readsBetween(List<Reply> values, List<FrozenState> frozen) {
    return new InterimState.Observer() {
      @Override
      public void before(CommandId command, InterimState interim) {
        values.add(interim.read(Query.of(argumentsOf("get s")), LIMITS).orElseThrow());
        frozen.add(interim.freeze(null).orElseThrow().state());
      }
    };
  }
}
