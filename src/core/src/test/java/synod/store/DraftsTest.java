package synod.store;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.keys.ChangeHistory;
import synod.store.keys.SlotEvents.KeyChange;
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
        "setbit s #000 1,pexpire s 1#,strlen s,type s,scan 0",
        "setrange s #00 x",
        "append s #",
        "bitfield s incrby u8 #0 1 incrby u8 99999000 1",
        "pfadd h #"
      })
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
    assertEquals(from + 500, last);
    assertEquals(state.call("get s"), Reply.of(changes(state, last).get(0).value()));
    assertEquals("501", shown(state.call("bitcount s")));
  }

  private static List<KeyChange> changes(StateMachineFixture of, long from) {
    List<KeyChange> all = new ArrayList<>();
    ChangeHistory.Page page = new ChangeHistory.Page(all, ChangeHistory.Place.of(from), false);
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
    String request = REQUESTS.get(random.nextInt(REQUESTS.size()));
    while (request.contains("#")) {
      request = request.replaceFirst("#", "" + (1 + random.nextInt(3000)));
    }
    return request;
  }

  /** Fails after its changes, since its replies are too large. */
  private static Command undone(Random random) {
    Stream<String> changes = Stream.generate(() -> request(random)).limit(8);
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
        Command command = random.nextInt(5) == 0 ? undone(random) : call(request(random));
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
    return ((Reply.Slow) frozen.read(argumentsOf("get s"), LIMITS)).read().get();
  }

  private static InterimState.Observer readsBetween(List<Reply> values, List<FrozenState> frozen) {
    return new InterimState.Observer() {
      @Override
      public void before(CommandId command, InterimState interim) {
        values.add(interim.read(argumentsOf("get s"), LIMITS).orElseThrow());
        frozen.add(interim.freeze(null).orElseThrow().state());
      }
    };
  }
}
