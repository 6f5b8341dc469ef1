package synod.server.data;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.gateway.Riders;
import synod.replica.api.ReplicatedStore;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.Outcomes;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * A command that {@code SYNOD DO} carries, on its way to the log. The answer may be the first one
 * to an earlier copy.
 *
 * <p>The id of a session protects nothing: ids are small numbers, and every user that may run
 * {@code SYNOD OUTCOME} can read all answers. A user that may not do so gets an answer only if it
 * may run the command now, and if the command is proven to be the one that was answered. Otherwise
 * it learns no more than that the number was done.
 */
final class NumberedCommand {
  private static final List<Bytes> QUESTION =
      Stream.of("synod", "outcome", "1", "1").map(Bytes::utf8).toList();

  private static final Reply WITHHELD =
      new Reply.Failure("ANSWERLOST it was done before; this user may not read its answer");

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

  /** {@code isPermitted}: whether the user may run the command. */
  void send(SessionRequest request, boolean isPermitted) {
    Consumer<Outcome> then = Outcomes.toAny(call, answer -> ofFirstAnswer(answer, isPermitted));
    Riders riders = call.connection().pipeline().riders();
    replica.write(request, riders, outcome -> then.accept(withIdOfClient(outcome)));
  }

  /**
   * The client can ask about its own session and number, not about the gateway's. If this copy of
   * its command is not done, an earlier one may be.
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
      return WITHHELD;
    }
    return Outcomes.ofAnswer(
        answer instanceof SessionAnswer.Applied was ? was.answer() : answer, reply);
  }
}
