package synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.base.Emitted;
import synod.commands.CalledCommands;
import synod.paxos.CommandResult;
import synod.store.keys.Keyspace;
import synod.store.keys.StagedSlot;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.CommandId;
import synod.store.log.ScriptGrant;
import synod.store.sessions.ExactlyOnce;

/** Runs the commands of one slot in order: each once, and as far as its {@link WorkQuota} lasts. */
final class CommandLoop {
  private final StagedSlot slot;
  private final Keyspace keys;
  private final Hooks hooks;
  private final InterimState interim;
  private final WorkQuota work;
  private final boolean tellsCommands;

  CommandLoop(StagedSlot slot, Hooks hooks, TableReader reader) {
    this.slot = slot;
    this.keys = slot.keys();
    this.hooks = hooks;
    this.interim = new InterimState(slot, reader);
    this.work = new WorkQuota(keys.rules());
    this.tellsCommands = hooks.wantCommands();
  }

  /** Ends a command that is deferred. It is an exception, so that no session saves an answer. */
  private static final class Deferred extends RuntimeException {
    private static final long serialVersionUID = 1;

    Deferred() {
      super(null, null, false, false);
    }
  }

  List<CommandResult> runAll(List<Command.Numbered> commands, ExactlyOnce sessions) {
    List<CommandResult> results = new ArrayList<>(commands.size());
    hooks.meter.begins();
    for (int i = 0; i < commands.size(); i++) {
      Command.Numbered command = commands.get(i);
      CommandId id = command.id();
      boolean hasRun =
          work.admits(id.session()) && !slot.isBehind() && tryToRun(command, sessions, results);
      if (!hasRun && work.defer(id.session())) {
        results.add(CommandResult.deferred(id.session(), id.number()));
      }
    }
    return results;
  }

  /** Returns false if the command has changed nothing, for want of room in this slot. */
  private boolean tryToRun(
      Command.Numbered command, ExactlyOnce sessions, List<CommandResult> results) {
    CommandId id = command.id();
    long session = id.session();
    long workBefore = keys.work();
    keys.events().skipEmitted();
    CommandResult result;
    try {
      result = sessions.apply(command, effect -> run(id, effect));
    } catch (Deferred later) {
      work.add(session, keys.work() - workBefore);
      return false;
    }
    long steps = keys.work() - workBefore;
    work.add(session, steps);
    List<Clearing> clearings = keys.events().takeClearings();
    List<Emitted> emitted = keys.events().emitted();
    if (result != null) {
      work.answered(session, result.answer().size());
      results.add(hooks.handOver.apply(result.withWork(steps).with(clearings, emitted)));
    }
    hooks.meter.applied(command);
    return true;
  }

  private Bytes run(CommandId id, Command command) {
    Optional<Bytes> skipped = slot.skip(id.session(), command);
    if (skipped.isPresent()) {
      return skipped.get(); // its reads wait for the postponed command too
    }
    hooks.observer.before(id, interim);
    Bytes answer = slot.apply(id.session(), command);
    CalledCommands called = keys.takeCalled();
    if (slot.isDeferred()) {
      throw new Deferred();
    }
    boolean isFinal = !AnswerCodec.isPostponed(answer);
    if (called != null && isFinal) {
      hooks.scriptsCalled(OptionalLong.of(id.session()), called);
    }
    if (tellsCommands && isFinal) {
      hooks.ran(ScriptGrant.removeFrom(command), keys.nextVersion());
    }
    slot.evictAsNeeded();
    slot.handOverLocks();
    return answer;
  }
}
