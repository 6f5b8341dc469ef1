package synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.commands.CalledCommands;
import synod.paxos.CommandResult;
import synod.store.keys.Keyspace;
import synod.store.keys.StagedSlot;
import synod.store.log.Command;
import synod.store.log.CommandId;
import synod.store.sessions.ExactlyOnce;

/** Runs the commands of one slot in order: each once, and as far as its {@link SlotWork} lasts. */
final class SlotCommands {
  private final StagedSlot slot;
  private final Keyspace keys;
  private final Hooks hooks;
  private final InterimState interim;

  SlotCommands(StagedSlot slot, Hooks hooks, TableReader reader) {
    this.slot = slot;
    this.keys = slot.keys();
    this.hooks = hooks;
    this.interim = new InterimState(keys, reader);
  }

  List<CommandResult> runAll(List<Command.Numbered> commands, ExactlyOnce sessions) {
    List<CommandResult> results = new ArrayList<>(commands.size());
    KvStateMachine.Meter meter = hooks.meter;
    meter.begins();
    SlotWork work = new SlotWork(keys.rules());
    for (Command.Numbered command : commands) {
      CommandId id = command.id();
      if (work.admits(id.session()) && !slot.isBehind()) {
        long workBefore = keys.work();
        Optional<CommandResult> result = sessions.apply(command, effect -> run(id, effect));
        long steps = keys.work() - workBefore;
        work.add(id.session(), steps);
        List<Clearing> clearings = keys.events().takeClearings();
        if (result.isPresent()) {
          results.add(hooks.handOver.apply(result.get().withWork(steps).with(clearings)));
        }
        meter.applied(command);
      } else if (work.defer(id.session())) {
        results.add(CommandResult.deferred(id.session(), id.number()));
      }
    }
    return results;
  }

  private Bytes run(CommandId id, Command command) {
    hooks.observer.before(id, interim);
    Bytes answer = slot.apply(command);
    CalledCommands called = keys.takeCalled();
    if (called != null) {
      hooks.scriptsCalled(OptionalLong.of(id.session()), called);
    }
    hooks.ran(command, keys.nextVersion());
    slot.makeRoom();
    return answer;
  }
}
