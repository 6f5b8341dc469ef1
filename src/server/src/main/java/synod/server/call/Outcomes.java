package synod.server.call;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.gateway.ChangeOutcome;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Outcome;

/**
 * Converts outcomes of the replicated store into replies.
 *
 * <ul>
 *   <li>Done: the reply of the command, or an error that the state machine found.
 *   <li>Not done: {@code -BUSY} (overload: try again later), {@code -OOM} or {@code -MISCONF}
 *       (memory or disk is full: delete something), else {@code -ERR}. The command has not taken
 *       effect and never will.
 *   <li>Unknown: {@code -UNKNOWN session=S number=N reason}. The command may have taken effect;
 *       {@code SYNOD OUTCOME S N} tells.
 * </ul>
 *
 * A session may refuse a command:
 *
 * <ul>
 *   <li>{@code -EXPIRED}: the session does not exist, or no longer, or belongs to another user.
 *       Nothing was done now; an earlier result is no longer known.
 *   <li>{@code -FORGOTTEN}: nothing was done now. The command was done before, or never will be.
 *   <li>{@code -NOTDONE}: the command was not done and never will be.
 *   <li>{@code -ANSWERLOST}: the command was done before. Its answer is too large to be kept, or
 *       may belong to another user.
 *   <li>{@code -OTHERCOMMAND}: the number belongs to another command. Nothing was done now.
 *   <li>{@code -BUSY}: nothing was done; try again.
 * </ul>
 */
public final class Outcomes {
  /** The code of a refusal that another replica would not give. */
  public static final String ELSEWHERE = "ELSEWHERE";

  private Outcomes() {}

  // ---------------------------------------------------------------- outcomes

  /** Answers a call. Refusals become errors, and {@code done} converts all other replies. */
  public static Consumer<Outcome> to(Call call, UnaryOperator<Reply> done) {
    return toAny(call, answer -> ofAnswer(answer, done));
  }

  /** Answers a call. {@code done} converts every answer, also a refusal. */
  public static Consumer<Outcome> toAny(Call call, Function<Answer, Reply> done) {
    return outcome -> {
      if (outcome instanceof Outcome.Done ended) {
        call.profile().hasRun(ended);
      } else {
        call.run(() -> call.noteOutage(outcome));
      }
      if (outcome instanceof Outcome.Unknown unknown
          && call.commandId().isEmpty()
          && !call.has(Trait.USES_SESSION)) {
        call.client().setLastUnknown(unknown);
      }
      // The gateway calls back, and an exception there would end the process.
      call.run(() -> answer(call, outcome, ofOutcome(outcome, done)));
    };
  }

  private static void answer(Call call, Outcome outcome, Reply reply) {
    if (outcome instanceof Outcome.Done done && !done.emitted().isEmpty()) {
      call.connection().answerPublisher(done.emitted(), () -> call.run(() -> call.answer(reply)));
    } else {
      call.answer(reply);
    }
  }

  /** Goes on with a call if the outcome is done, and else answers it with the error. */
  public static Consumer<Outcome> ifDone(Call call, Consumer<Outcome.Done> step) {
    return outcome -> {
      if (outcome instanceof Outcome.Done done) {
        call.run(() -> step.accept(done));
      } else {
        call.run(() -> call.noteOutage(outcome));
        call.answer(ofOutcome(outcome, none -> Reply.NIL));
      }
    };
  }

  public static Reply ofOutcome(Outcome outcome, Function<Answer, Reply> done) {
    if (outcome instanceof Outcome.Done ended) {
      return done.apply(ended.answer());
    }
    if (outcome instanceof Outcome.NotDone not) {
      return notDone(not);
    }
    Outcome.Unknown unknown = (Outcome.Unknown) outcome;
    String id = "session=" + unknown.session() + " number=" + unknown.number();
    return new Reply.Failure("UNKNOWN " + id + " " + unknown.reason());
  }

  public static Reply notDone(Outcome.NotDone refusal) {
    return new Reply.Failure(refusal.error());
  }

  /**
   * The reply to {@code SYNOD READY WHY}. Two refusals are permanent, and get codes of their own.
   * All other commands give them as {@code BUSY}, on which clients try another replica.
   */
  public static Reply ofReadiness(Outcome outcome) {
    if (!(outcome instanceof Outcome.NotDone not)) {
      return ofOutcome(outcome, done -> Reply.OK);
    }
    return switch (not.cause()) {
      case NO_MEMBER -> new Reply.Failure("NOTMEMBER " + not.sentence());
      case DIVERGED -> new Reply.Failure("DIVERGED " + not.sentence());
      default -> notDone(not);
    };
  }

  /** The reply to a change of the members, the quorums or the level. */
  public static Reply ofChange(ChangeOutcome outcome, Reply done) {
    if (outcome instanceof ChangeOutcome.Unknown unknown) {
      return new Reply.Failure("UNKNOWN epoch=" + unknown.epoch() + " " + unknown.reason());
    }
    if (outcome instanceof ChangeOutcome.NotDone not) {
      return switch (not.cause()) {
        case SILENT, BEHIND, NOT_COMPARED -> new Reply.Failure("TRYAGAIN " + not.reason());
        case ELSEWHERE -> new Reply.Failure(ELSEWHERE + " " + not.reason());
        default -> Reply.error(not.reason());
      };
    }
    return done;
  }

  public static Reply ofAnswer(Answer answer, UnaryOperator<Reply> done) {
    if (answer instanceof Answer.Replied replied) {
      return done.apply(replied.reply());
    }
    if (answer instanceof Answer.Refused refused) {
      return new Reply.Failure(refused.reason());
    }
    if (answer instanceof SessionAnswer.Refusal refusal) {
      return new Reply.Failure(text(refusal.reason()));
    }
    return answer instanceof SessionAnswer.Alive alive ? new Reply.Int(alive.session()) : Reply.OK;
  }

  // ---------------------------------------------------------------- sessions

  private static String text(SessionAnswer.Reason reason) {
    return switch (reason) {
      case EXPIRED -> "EXPIRED no such session: it ended or never existed; nothing was done now";
      case FORGOTTEN ->
          "FORGOTTEN the session no longer remembers this number; nothing was done now";
      case SEALED, GIVEN_UP ->
          "NOTDONE a client asked for the outcome before the command was done; it never will be";
      case ANSWER_NOT_SAVED ->
          "ANSWERLOST it was done before; its answer is too large to be kept (commands.max-answer)";
      case OTHER_COMMAND -> "OTHERCOMMAND the number was given to another command before";
      case TOO_MANY_SESSIONS ->
          "BUSY too many sessions are open: close some, or wait until they expire";
      case OTHER_USER -> "EXPIRED the session belongs to another user; nothing was done now";
      case WITHHELD -> "ANSWERLOST it was done before; this user may not read its answer";
      case UNPROVEN ->
          "FORGOTTEN the number was used, perhaps by another command; nothing was done now";
      case TOO_EARLY -> "BUSY the commands before this one have not arrived yet; try again";
    };
  }

  /** The reply to {@code SYNOD OUTCOME}: a keyword, and after {@code done} the command's answer. */
  public static Reply outcomeOfCommand(Answer answer) {
    SessionAnswer outcome = (SessionAnswer) answer;
    if (outcome instanceof SessionAnswer.Applied was) {
      return Reply.array(Reply.text("done"), ofAnswer(was.answer(), reply -> reply));
    }
    return switch (((SessionAnswer.Refusal) outcome).reason()) {
      case SEALED -> Reply.texts(List.of("not-done"));
      case ANSWER_NOT_SAVED, WITHHELD -> Reply.texts(List.of("done"));
      case EXPIRED, FORGOTTEN -> Reply.texts(List.of("expired"));
      default -> ofAnswer(outcome, reply -> reply);
    };
  }
}
