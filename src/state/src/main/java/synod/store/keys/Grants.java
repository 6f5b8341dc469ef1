package synod.store.keys;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.script.ScriptCommands;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.ScriptGrant;
import synod.store.scripts.ScriptBarriers;

/** The answers that a slot gives because of the {@link ScriptGrant} of a command. */
final class Grants {
  private Grants() {}

  /**
   * Returns the {@link Answer.Postponed} answer if an earlier command of the same replica has
   * closed this command's {@linkplain ScriptGrant#generation generation}. Returns empty if the
   * command may run.
   */
  static Optional<Bytes> skip(long session, ScriptGrant grant, Keyspace keys) {
    long closed = ScriptBarriers.closed(session, keys.tables());
    return grant.generation() > 0 && grant.generation() <= closed
        ? Optional.of(AnswerCodec.encode(new Answer.Postponed(false, closed)))
        : Optional.empty();
  }

  /**
   * Returns the {@link Answer.Postponed} answer for a command that exceeded its grant and was
   * undone. It also closes the command's {@linkplain ScriptGrant#generation generation}, so that
   * the later commands of its pipeline are postponed too.
   */
  static Bytes postpone(long session, ScriptGrant grant, Keyspace keys) {
    keys.side().barriers().close(session, grant);
    return AnswerCodec.encode(new Answer.Postponed(true, grant.generation()));
  }

  /**
   * Returns the answer that a {@link ScriptTrial} has computed in advance and the grant carries.
   * The command does not run, but its scripts are stored for {@code EVALSHA}.
   */
  static Bytes answer(Command command, ScriptGrant grant, Keyspace keys) {
    Command.Transaction all =
        command instanceof Command.Call call
            ? new Command.Transaction(List.of(), List.of(call.arguments()), call.limits())
            : (Command.Transaction) command;
    keys.begin(all.limits());
    keys.rights().checkUser();
    Calls.attempt(() -> keepScripts(all.calls(), keys), keys);
    return grant.answer();
  }

  private static Reply keepScripts(List<List<Bytes>> calls, Keyspace keys) {
    long maxWork = keys.work() + keys.limits().maxSteps();
    for (List<Bytes> call : calls) {
      Arguments arguments = new Arguments(call);
      if (arguments.size() > 1 && arguments.is(0, "EVAL") && keys.work() <= maxWork) {
        try {
          keys.rights().checkRequest(arguments);
          ScriptCommands.keep(arguments.get(1), keys);
        } catch (CommandError refused) {
          // The answer of the trial has this error already.
        }
      }
    }
    return Reply.OK;
  }
}
