package synod.server;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.Reply;
import synod.commands.Wait;
import synod.paxos.Bytes;
import synod.replica.Replica;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;

/**
 * Keeps the elements that were removed for waiting clients until their replies are written. An
 * element that does not reach its client goes back into the store, once. Thread-safe.
 */
final class RemovedElements {
  private static final Logger LOG = LoggerFactory.getLogger(RemovedElements.class);

  private static final long RETRY_MS = 250;

  /** The log has ruled a command out. */
  private static final Answer NEVER = new SessionAnswer.Refusal(SessionAnswer.Reason.SEALED);

  private final Replica replica;
  private final WaitingTimer timer;
  private final Map<Call, Reply> unwritten = new ConcurrentHashMap<>();

  RemovedElements(Replica replica, WaitingTimer timer) {
    this.replica = replica;
    this.timer = timer;
  }

  boolean isEmpty() {
    return unwritten.isEmpty();
  }

  /** The call is about to get this reply. */
  void keep(Call call, Reply reply) {
    unwritten.put(call, reply);
  }

  void written(Call call) {
    unwritten.remove(call);
  }

  /** Puts back the elements of connections that were closed before their reply. */
  void sweep() {
    unwritten.forEach(
        (call, reply) -> {
          if (!call.connection().isOpen() && unwritten.remove(call) != null) {
            putBack(call, reply);
          }
        });
  }

  /** The client will not get this reply. */
  void putBack(Call call, Reply reply) {
    Wait.of(call.spec().orElseThrow().usage(), call.words())
        .flatMap(wait -> wait.undo(reply))
        .ifPresent(this::write);
  }

  /** The client got an error, and its command may still remove something. */
  void putBackIfRemoved(Call call, Outcome.Unknown attempt) {
    settle(attempt, reply -> putBack(call, reply), () -> {});
  }

  private void write(List<Bytes> words) {
    replica.write(
        new Command.Call(words, CallLimits.NONE),
        outcome -> {
          if (outcome instanceof Outcome.Done done) {
            checkIsBack(words, replyOf(done.answer()));
          } else if (outcome instanceof Outcome.Unknown unknown) {
            settle(unknown, reply -> checkIsBack(words, reply), () -> write(words));
          } else {
            timer.after(RETRY_MS, () -> write(words));
          }
        });
  }

  private static void checkIsBack(List<Bytes> words, Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      LOG.warn(
          "an element of {} is lost: its client is gone, and the key refuses it: {}",
          words.get(1),
          failure.text());
    }
  }

  private static Reply replyOf(Answer answer) {
    return Outcomes.ofAnswer(answer, reply -> reply);
  }

  /** Asks the log what has become of a command, until it tells. */
  private void settle(Outcome.Unknown command, Consumer<Reply> ifDone, Runnable ifNot) {
    replica.write(
        new SessionRequest.GetOutcome(command.session(), command.number()),
        told -> {
          if (!(told instanceof Outcome.Done done)) {
            timer.after(RETRY_MS, () -> settle(command, ifDone, ifNot));
          } else if (done.answer() instanceof SessionAnswer.Applied was) {
            ifDone.accept(replyOf(was.answer()));
          } else if (done.answer().equals(NEVER)) {
            ifNot.run();
          } else {
            LOG.warn(
                "an element of a queue may be lost: the store no longer has the answer to command"
                    + " {} of session {}",
                command.number(),
                command.session());
          }
        });
  }
}
