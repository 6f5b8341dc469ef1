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
 * @param terms what level 12 adds
 */
public record ScriptGrant(long generation, long steps, long heap, Bytes answer, Terms terms) {
  /**
   * What is the same in each run of a command.
   *
   * @param seed of its random numbers, so that a long branch which chance has chosen is chosen
   *     again in the trial. With 0, they follow from the slot
   * @param initialSteps the steps of the initial budget, up to the limit of a command; 0 for the
   *     small default. Otherwise the calls of a script add to them
   */
  public record Terms(long seed, long initialSteps) {
    public static final Terms NONE = new Terms(0, 0);
  }

  /** The initial budget, in no generation. */
  public static final ScriptGrant INITIAL = initial(0);

  public static ScriptGrant initial(long generation) {
    return new ScriptGrant(generation, 0, 0, Bytes.EMPTY, Terms.NONE);
  }

  public static ScriptGrant of(long steps, long heap) {
    return new ScriptGrant(0, steps, heap, Bytes.EMPTY, Terms.NONE);
  }

  public static ScriptGrant answered(Answer answer) {
    return new ScriptGrant(0, 0, 0, AnswerCodec.encode(answer), Terms.NONE);
  }

  public ScriptGrant with(Terms other) {
    return new ScriptGrant(generation, steps, heap, answer, other);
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
