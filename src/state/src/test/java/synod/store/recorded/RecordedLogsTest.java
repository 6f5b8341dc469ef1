package synod.store.recorded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.table.RedisCommands;
import synod.fixtures.Release;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.recorded.RecordedLog.Slot;

/**
 * A released level does what it did when it was released. Version 0.1.0 has computed the results of
 * levels 5 and 7, version 0.2.0 those of level 8 and of the logs of rare arguments up to that
 * level. The results of each later level are those of the version that released it. If this test
 * fails, the code is wrong: keep the old behaviour below the newest level.
 */
class RecordedLogsTest {
  /** A level is recorded shortly before its release. */
  static final int NEWEST_RECORDED =
      Files.exists(RecordedLog.fileOf(Level.NEWEST)) ? Level.NEWEST : Release.last().level();

  static List<Integer> levels() {
    return IntStream.rangeClosed(Level.MEMBERS, NEWEST_RECORDED)
        .filter(Level::isKnown)
        .boxed()
        .toList();
  }

  static Stream<Integer> earlierLevels() {
    return levels().stream().filter(level -> level < NEWEST_RECORDED);
  }

  @Test
  void theNewestRecordedLevelHasItsAnswersChargesAndChecksums() {
    aReleasedLevelHasItsAnswersChargesAndChecksums(NEWEST_RECORDED);
  }

  @ParameterizedTest
  @MethodSource("earlierLevels")
  @Tag("slow")
  void aReleasedLevelHasItsAnswersChargesAndChecksums(int level) {
    List<String> differences =
        RecordedLog.read(RecordedLog.fileOf(level)).parallelStream()
            .flatMap(log -> Replay.firstDifference(log).stream())
            .toList();

    assertEquals("", String.join("\n", differences));
  }

  @ParameterizedTest
  @MethodSource("levels")
  void eachCommandOfALevelIsInItsRecording(int level) {
    Set<String> missing = new TreeSet<>();
    RedisCommands.all().stream()
        .filter(command -> command.level() <= level)
        .forEach(command -> missing.add(command.usage().name()));

    RecordedLog.read(RecordedLog.fileOf(level)).stream()
        .flatMap(log -> log.slots().stream().map(Slot::batch))
        .filter(batch -> batch.level() == level)
        .flatMap(batch -> CommandCodec.decode(batch.commands()).stream())
        .flatMap(numbered -> callsOf(numbered.command()))
        .flatMap(call -> RedisCommands.find(new Arguments(call)).stream())
        .forEach(command -> missing.remove(command.usage().name()));

    assertEquals(Set.of(), missing);
  }

  private static Stream<List<Bytes>> callsOf(Command command) {
    if (command instanceof SessionRequest.Execute execute) {
      return callsOf(execute.numbered().command());
    }
    if (command instanceof Command.Transaction transaction) {
      return transaction.calls().stream();
    }
    return command instanceof Command.Call call ? Stream.of(call.arguments()) : Stream.empty();
  }

  @Test
  void aDifferenceNamesItsSlotAndItsCommand() {
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    List<Slot> slots = new ArrayList<>();
    for (Batch batch : List.of(batch(1, "set k 1"), batch(2, "incr k"))) {
      slots.add(Slot.of(batch, machine.apply(slots.size() + 1, batch), machine.summary()));
    }
    slots.set(1, new Slot(batch(2, "decr k"), slots.get(1).results(), slots.get(1).checksum()));

    String difference = Replay.firstDifference(new RecordedLog("counter", slots)).orElseThrow();

    assertTrue(difference.matches("log 'counter', slot 2 .*decr.* another answer.*"), difference);
  }

  private static Batch batch(long number, String request) {
    CommandId id = new CommandId(StateMachineFixture.SESSION, number, number);
    return new Batch(8, 0, 0, CommandCodec.encode(id, StateMachineFixture.command(request)));
  }
}
