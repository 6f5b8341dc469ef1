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
import synod.server.call.Numbering;
import synod.server.call.Outcomes;
import synod.server.scripts.ScriptWrites;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * A command that {@code SYNOD DO} carries, on its way to the log. A retry gets the saved answer of
 * the first attempt.
 *
 * <p>A request gets a saved answer only if its hash proves it to be the command that was answered.
 * Its user must also be able to run that command now, or to read the answer with {@code SYNOD
 * OUTCOME}. Otherwise it learns no more than that the number was done.
 *
 * <p>Unless the request {@linkplain Numbering#isChecked is checked}, the log hashes a transaction
 * with its limits and watched versions. These may differ between attempts, so another hash does not
 * prove another command.
 */
final class NumberedCommand {
  private static final List<Bytes> QUESTION =
      Stream.of("synod", "outcome", "1", "1").map(Bytes::utf8).toList();

  private static final Answer OTHER = new SessionAnswer.Refusal(Reason.OTHER_COMMAND);
  private static final Answer UNPROVEN = new SessionAnswer.Refusal(Reason.UNPROVEN);
  private static final Answer WITHHELD = new SessionAnswer.Refusal(Reason.WITHHELD);

  private final ReplicatedStore replica;
  private final AccessControl access;
  private final Call call;
  private final Numbering numbering;
  private final UnaryOperator<Reply> reply;

  /**
   * @param reply converts the reply of this command
   */
  NumberedCommand(
      ReplicatedStore replica, AccessControl access, Call call, UnaryOperator<Reply> reply) {
    this.replica = replica;
    this.access = access;
    this.call = call;
    this.numbering = call.numbering().orElseThrow();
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
    SessionRequest.Execute refused = numbering.execute(command);
    write(
        SessionRequest.Refuse.of(isPermitted ? refused.trusted() : refused, reason),
        thenOf(command, isPermitted));
  }

  /** Like {@link #refuse}, for a command that this replica has received only in part. */
  void refuseUnread(String reason) {
    write(numbering.refuseUnread(reason), thenAnswer(answer -> answer, false));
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
    boolean isTransaction = command instanceof Command.Transaction;
    return thenAnswer(first -> isTransaction ? ofTransaction(first) : first, isPermitted);
  }

  private Answer ofTransaction(Answer first) {
    if (first instanceof Answer.Replied replied && replied.reply().equals(Reply.NIL)) {
      return DoCommand.carriesExec(call) ? first : OTHER; // only EXEC has watched keys
    }
    return first.equals(OTHER) && !numbering.isChecked() ? UNPROVEN : first;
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
    CommandId id = numbering.id();
    String reason =
        outcome instanceof Outcome.Unknown unknown
            ? unknown.reason()
            : ((Outcome.NotDone) outcome).reason();
    return new Outcome.Unknown(id.session(), id.number(), reason);
  }

  private Reply ofFirstAnswer(Answer answer, boolean isPermitted) {
    if (answer instanceof SessionAnswer.Applied) {
      return Outcomes.ofAnswer(UNPROVEN, reply);
    }
    boolean isTold = isPermitted || answer instanceof SessionAnswer.Refusal || mayRead(answer);
    return Outcomes.ofAnswer(isTold ? answer : WITHHELD, reply);
  }

  /** The log has withheld the answer of another user already, if it knows the caller. */
  private boolean mayRead(Answer answer) {
    CommandId id = numbering.id();
    boolean isOwn =
        numbering.isChecked()
            || numbering.caller().scope() != Caller.Scope.OWN
            || call.client().isSenderOf(id.session(), id.number());
    return answer instanceof Answer.Refused || (isOwn && access.mayRun(call.client(), QUESTION));
  }
}
