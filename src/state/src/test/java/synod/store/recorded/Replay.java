package synod.store.recorded;

import java.util.List;
import java.util.Optional;
import synod.memory.state.MemoryState;
import synod.paxos.CommandResult;
import synod.store.KvStateMachine;
import synod.store.log.AnswerCodec;
import synod.store.log.CommandCodec;
import synod.store.recorded.RecordedLog.Result;
import synod.store.recorded.RecordedLog.Slot;

/** Applies a recorded log with the present code. */
final class Replay {
  private static final int WIDTH = 300;

  private Replay() {}

  /** Describes the first slot with other results than the recorded ones, if there is one. */
  static Optional<String> firstDifference(RecordedLog log) {
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    for (Slot recorded : log.slots()) {
      List<CommandResult> results = machine.apply(machine.applied() + 1, recorded.batch());
      if (!Slot.of(recorded.batch(), results, machine.summary()).equals(recorded)) {
        return Optional.of(
            "log '%s', slot %s at level %s: %s"
                .formatted(
                    log.name(), machine.applied(), machine.level(), describe(recorded, results)));
      }
    }
    return Optional.empty();
  }

  private static String describe(Slot recorded, List<CommandResult> results) {
    for (int i = 0; i < Math.min(results.size(), recorded.results().size()); i++) {
      CommandResult now = results.get(i);
      Result then = recorded.results().get(i);
      if (Result.of(now).answer() != then.answer()) {
        Object answer = now.wasDeferred() ? "deferred" : AnswerCodec.decode(now.answer());
        return commandOf(now, recorded) + " has another answer: " + shortened(answer);
      }
      if (now.work() != then.work()) {
        return "%s takes %s steps, not %s"
            .formatted(commandOf(now, recorded), now.work(), then.work());
      }
    }
    String commands = CommandCodec.describe(recorded.batch().commands(), WIDTH);
    return results.size() == recorded.results().size()
        ? "another checksum after " + commands
        : "another number of answers to " + commands;
  }

  private static String commandOf(CommandResult result, Slot slot) {
    return CommandCodec.decode(slot.batch().commands()).stream()
        .filter(each -> each.id().session() == result.session())
        .filter(each -> each.id().number() == result.number())
        .map(each -> shortened(each.command()))
        .findFirst()
        .orElseThrow();
  }

  private static String shortened(Object value) {
    String text = value.toString();
    return text.length() > WIDTH ? text.substring(0, WIDTH) + "..." : text;
  }
}
