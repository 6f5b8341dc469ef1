package synod.server.data;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.Outcomes;
import synod.server.scripts.ScriptWrites;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * A command that {@code SYNOD DO} carries, on its way to the log. A retry gets the saved answer of
 * the first attempt.
 *
 * <p>The id of a session protects nothing: ids are small numbers, and every user that may run
 * {@code SYNOD OUTCOME} can read all answers. A user that may not do so gets an answer only if it
 * may run the command now, and if the command is proven to be the one that was answered. Otherwise
 * it learns no more than that the number was done.
 *
 * <p>The log hashes a transaction with its limits and watched versions, which may differ between
 * attempts. It then refuses a retry with OTHERCOMMAND. In that case this class asks the log whether
 * the transaction was refused before, and if not, for the saved answer. Neither query changes
 * anything, because the number has its outcome already.
 */
final class NumberedCommand {
  private static final List<Bytes> QUESTION =
      Stream.of("synod", "outcome", "1", "1").map(Bytes::utf8).toList();

  private static final Reply WITHHELD =
      new Reply.Failure("ANSWERLOST it was done before; this user may not read its answer");

  private static final Reply REFUSED_BEFORE =
      new Reply.Failure("NOTDONE an earlier copy was refused; this user may not read the reason");

  private static final Answer OTHER = new SessionAnswer.Refusal(SessionAnswer.Reason.OTHER_COMMAND);
  private static final Answer SEALED = new SessionAnswer.Refusal(SessionAnswer.Reason.SEALED);

  private final ReplicatedStore replica;
  private final AccessControl access;
  private final Call call;
  private final UnaryOperator<Reply> reply;

  /**
   * @param reply converts the reply of this command
   */
  NumberedCommand(
      ReplicatedStore replica, AccessControl access, Call call, UnaryOperator<Reply> reply) {
    this.replica = replica;
    this.access = access;
    this.call = call;
    this.reply = reply;
  }

  void execute(Command command, ScriptWrites writes) {
    writes.write(call, command, thenOf(command, true));
  }

  /**
   * Has the log refuse the command, unless an earlier copy was done.
   *
   * @param isPermitted whether the user may run the command
   */
  void refuse(Command command, String reason, boolean isPermitted) {
    write(SessionRequest.Refuse.of(numbered(command), reason), thenOf(command, isPermitted));
  }

  /** Like {@link #refuse}, for a command that this replica has received only in part. */
  void refuseUnread(String reason) {
    CommandId id = call.commandId().orElseThrow();
    write(SessionRequest.Refuse.ofUnread(id, reason), thenAnswer(answer -> answer, false));
  }

  private Command.Numbered numbered(Command command) {
    return new Command.Numbered(call.commandId().orElseThrow(), command);
  }

  private void write(SessionRequest request, Consumer<Outcome> then) {
    replica.write(request, call.connection().pipeline().piggybacked(), then);
  }

  private Consumer<Outcome> thenAnswer(UnaryOperator<Answer> told, boolean isPermitted) {
    Consumer<Outcome> then =
        Outcomes.toAny(call, answer -> ofFirstAnswer(told.apply(answer), isPermitted));
    return outcome -> then.accept(withIdOfClient(outcome));
  }

  // ---------------------------------------------------------------- repeats of transactions

  private Consumer<Outcome> thenOf(Command command, boolean isPermitted) {
    if (!(command instanceof Command.Transaction transaction)) {
      return thenAnswer(answer -> answer, isPermitted);
    }
    Consumer<Outcome> end = thenAnswer(first -> ifItFits(first, transaction), isPermitted);
    return ifOther(() -> askForRefusal(transaction, end), end);
  }

  private Consumer<Outcome> ifOther(Runnable question, Consumer<Outcome> otherwise) {
    return outcome -> {
      if (outcome instanceof Outcome.Done done && done.answer().equals(OTHER)) {
        call.run(question);
      } else {
        otherwise.accept(outcome);
      }
    };
  }

  private void askForRefusal(Command.Transaction transaction, Consumer<Outcome> end) {
    replica.write(
        SessionRequest.Refuse.of(numbered(transaction), "ERR a repeat"),
        ifOther(() -> askForAnswer(transaction), end));
  }

  /** Fetches the saved answer. A refusal at this point belongs to another command. */
  private void askForAnswer(Command.Transaction transaction) {
    CommandId id = call.commandId().orElseThrow();
    replica.write(
        new SessionRequest.GetOutcome(id.session(), id.number()),
        thenAnswer(first -> first.equals(SEALED) ? OTHER : ifItFits(first, transaction), false));
  }

  private Answer ifItFits(Answer first, Command.Transaction transaction) {
    boolean isOfOther =
        first instanceof SessionAnswer.Applied was
            && was.answer() instanceof Answer.Replied replied
            && !fits(replied.reply(), transaction.calls().size(), call);
    return isOfOther ? OTHER : first;
  }

  /** Whether the reply can belong to a transaction of this length. Only EXEC can return nil. */
  static boolean fits(Reply reply, int commands, Call call) {
    return reply instanceof Reply.Array replies
        ? replies.items().size() == commands
        : reply.equals(Reply.NIL) && DoCommand.carriesExec(call);
  }

  // ---------------------------------------------------------------- answers

  /**
   * Turns a failure into UNKNOWN, since an earlier attempt may have been applied. It names the
   * client's session and number, because the client cannot query those of the gateway.
   */
  private Outcome withIdOfClient(Outcome outcome) {
    if (outcome instanceof Outcome.Done) {
      return outcome;
    }
    CommandId id = call.commandId().orElseThrow();
    String reason =
        outcome instanceof Outcome.Unknown unknown
            ? unknown.reason()
            : ((Outcome.NotDone) outcome).reason();
    return new Outcome.Unknown(id.session(), id.number(), reason);
  }

  private Reply ofFirstAnswer(Answer answer, boolean isPermitted) {
    boolean isRefusal = answer instanceof Answer.Refused || answer instanceof SessionAnswer.Refusal;
    boolean isProven = !(answer instanceof SessionAnswer.Applied);
    if (!isRefusal && !(isProven && isPermitted) && !access.mayRun(call.client(), QUESTION)) {
      return answer instanceof SessionAnswer.Applied was && was.answer() instanceof Answer.Refused
          ? REFUSED_BEFORE
          : WITHHELD;
    }
    return Outcomes.ofAnswer(
        answer instanceof SessionAnswer.Applied was ? was.answer() : answer, reply);
  }
}
