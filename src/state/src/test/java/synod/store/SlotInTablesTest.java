package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.StoreException;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.keys.Query;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.CommandId;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.Tables;

/** A slot changes the tables while it runs, and only its own reads can tell. */
class SlotInTablesTest {
  private static final Command.CallLimits LARGE = new Command.CallLimits(1000, 16 << 20, true);

  private final StateMachineFixture state = new StateMachineFixture();

  private static Command call(String request) {
    return call(0, request);
  }

  private static Command call(int database, String request) {
    return new Command.Call(argumentsOf(request), LIMITS.in(database));
  }

  /** Runs between the first and the second command of the next slot. */
  private void betweenTwoCommands(Runnable action) {
    int[] commands = {0};
    observe(interim -> {
      if (++commands[0] == 2) {
        action.run();
      }
    });
  }

  private void observe(Consumer<InterimState> reads) {
    state
        .machine()
        .observeWith(
            new InterimState.Observer() {
              @Override
              public void before(CommandId command, InterimState interim) {
                reads.accept(interim);
              }
            });
  }

  @Test
  void aSlotThatFailsHalfWayLeavesNoStateForSnapshotsAndReads() {
    betweenTwoCommands(() -> {
      throw new CancellationException();
    });

    assertThrows(CancellationException.class, () -> state.apply(call("sadd s a"), call("ping")));

    assertThrows(StoreException.class, () -> new SnapshotWriter(state.store.tables()).close());
    assertThrows(StoreException.class, () -> state.read("smembers", "s"));
  }

  @Test
  void anotherThreadWaitsForTheEndOfTheSlot() {
    CompletableFuture<Audit> audit = new CompletableFuture<>();
    Thread auditor = new Thread(() -> audit.complete(state.machine().audit()));
    betweenTwoCommands(() -> {
      auditor.start();
      while (auditor.isAlive() && auditor.getState() != Thread.State.BLOCKED) {
        Thread.yield();
      }
    });

    state.apply(call("sadd s a"), call("sadd s b"));

    assertTrue(audit.join().isConsistent());
    assertEquals(1, audit.join().recorded().applied());
  }

  @Test
  void aSnapshotThatHasBegunGoesOnDuringASlot() {
    state.apply(call("sadd s a"));
    Audit before = state.machine().audit();
    Tables copy = new Tables();

    try (FrozenLeaves leaves = state.store.tables().leaves()) {
      betweenTwoCommands(() ->
          CompletableFuture.runAsync(() -> leaves.forEach(copy::put))
              .orTimeout(1, TimeUnit.MINUTES)
              .join());
      state.apply(call("sadd s b"), call("sadd s c"));
    }

    assertEquals(before, Audit.of(copy));
  }

  @Test
  void aBlockingCommandThatIsTriedAsAReadShowsItsErrorsAndChangesNothing() {
    state.apply(call("xadd s 1-1 f v"), call("xgroup create s g 0"), call("rpush l a"));
    Audit before = state.machine().audit();

    assertEquals("-", tried("xreadgroup group g c block 1 streams s >"));
    assertEquals("-", tried("blpop l 0"));
    assertTrue(tried("xreadgroup group g c block 1 streams none s > >").startsWith("NOGROUP"));
    assertTrue(tried("blmove l s left left 0").startsWith("WRONGTYPE"));
    assertEquals(before, state.machine().audit());
  }

  private String tried(String request) {
    return shown(state.machine().read(argumentsOf(request), LIMITS));
  }

  @Test
  void readsBetweenTheChangesOfALongStringDoNotCopyIt() {
    state.apply(new Command.Call(argumentsOf("setrange s 4000000 x"), LARGE));
    List<String> ends = new ArrayList<>();
    observe(interim ->
        ends.add(shown(interim.read(Query.of(argumentsOf("getrange s -1 -1")), LARGE).get())));

    state.apply(
        IntStream.range(0, 1000)
            .mapToObj(i -> new Command.Call(argumentsOf("append s " + i % 10), LARGE))
            .toArray(Command[]::new));

    assertEquals("x" + "0123456789".repeat(100).substring(0, 999), String.join("", ends));
    assertTrue(state.machine().audit().isConsistent());
    assertTrue(state.store.tables().memory() < 4_100_000, "the spare room is given back");
  }

  /**
   * At level 8 the place of {@code RANDOMKEY}, and the record that ends a scan, are those before
   * the slot. The expected answers and steps are those of the code that kept the tables unchanged.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void level8StillDependsOnTheKeysBeforeTheSlot(boolean hasReads) {
    state.applyAt(
        8,
        call(1, "mset a 1 c 1 e 1 g 1 i 1 k 1"),
        new Command.Call(argumentsOf("setrange m 1000000 x"), LARGE.in(2)));
    if (hasReads) {
      observe(interim -> interim.read(Query.of(argumentsOf("ping")), LIMITS));
    }
    Stream<Command> changes =
        Stream.of(call(1, "del a e"), call(1, "mset b 1 f 1 x 1 y 1 z 1"), call(2, "set l 1"));
    Stream<Command> reads =
        Stream.of("randomkey", "randomkey", "keys *", "randomkey", "randomkey", "keys *")
            .map(request -> call(1, request));
    Batch batch = state.batch(Stream.concat(changes, reads).toArray(Command[]::new));

    List<String> results =
        state.machine().apply(2, new Batch(8, batch.time(), 0, batch.commands())).stream()
            .skip(3)
            .map(
                result -> shown(replyIn(AnswerCodec.decode(result.answer()))) + ":" + result.work())
            .toList();

    assertEquals(
        "c:0 g:0 [b c f g i k x y z]:15688 i:0 c:0 [b c f g i k x y z]:15688",
        String.join(" ", results));
  }

  private static Reply replyIn(Answer answer) {
    return ((Answer.Replied) answer).reply();
  }
}
