package synod.store.log;

import java.util.Optional;
import synod.base.Bytes;

/**
 * What the replica of a client grants to the scripts of a command, since level 11. A command that
 * exceeds it is {@linkplain Answer.Postponed postponed}. Without a grant, a script has the limits
 * of any other command.
 *
 * @param generation once a command of a generation is postponed, all later ones of that replica and
 *     generation are too. This keeps a pipeline in order. 0 if no other write of the connection is
 *     in flight
 * @param steps of all its scripts; 0 for the initial budget
 * @param heap the bytes that the slot needs. Caches give way for them before the command runs
 * @param answer unless it is empty, the command does not run and gets this encoded answer of a
 *     trial that changed nothing
 */
public record ScriptGrant(long generation, long steps, long heap, Bytes answer) {
  /** The initial budget, in no generation. */
  public static final ScriptGrant INITIAL = initial(0);

  public static ScriptGrant initial(long generation) {
    return new ScriptGrant(generation, 0, 0, Bytes.EMPTY);
  }

  public static ScriptGrant of(long steps, long heap) {
    return new ScriptGrant(0, steps, heap, Bytes.EMPTY);
  }

  public static ScriptGrant answered(Answer answer) {
    return new ScriptGrant(0, 0, 0, AnswerCodec.encode(answer));
  }

  public boolean isInitial() {
    return steps == 0;
  }

  public boolean isAnswered() {
    return answer.size() > 0;
  }

  /** The grant of a call or a transaction. */
  public static Optional<ScriptGrant> in(Command command) {
    if (command instanceof Command.Call call) {
      return call.limits().grant();
    }
    return command instanceof Command.Transaction all ? all.limits().grant() : Optional.empty();
  }

  /** Returns a call or a transaction with this grant. */
  public Command addTo(Command command) {
    return replace(command, Optional.of(this));
  }

  /** Returns the command as its client has sent it. */
  public static Command removeFrom(Command command) {
    return in(command).isEmpty() ? command : replace(command, Optional.empty());
  }

  private static Command replace(Command command, Optional<ScriptGrant> grant) {
    if (command instanceof Command.Call call) {
      return new Command.Call(call.arguments(), call.limits().with(grant));
    }
    Command.Transaction all = (Command.Transaction) command;
    return new Command.Transaction(all.watched(), all.calls(), all.limits().with(grant));
  }
}
