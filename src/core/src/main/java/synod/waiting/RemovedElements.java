package synod.waiting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;
import synod.waiting.WaitingClient.Presence;
import synod.waiting.WaitingHost.Loss;

/**
 * Keeps the elements that were removed for waiting clients until their replies are written. An
 * element that does not reach its client goes back into the store, once.
 */
final class RemovedElements {
  private static final long RETRY_MS = 250;

  /** The log has ruled a command out. */
  private static final Answer NEVER = new SessionAnswer.Refusal(SessionAnswer.Reason.SEALED);

  private final WaitingHost host;
  private final Timers timers;
  private final Map<WaitingClient, Removal> unwritten = new LinkedHashMap<>();

  private record Removal(Wait request, Reply reply) {}

  RemovedElements(WaitingHost host, Timers timers) {
    this.host = host;
    this.timers = timers;
  }

  boolean isEmpty() {
    return unwritten.isEmpty();
  }

  /** The client is about to get this reply. */
  void keep(Waiter waiter, Reply reply) {
    unwritten.put(waiter.client(), new Removal(waiter.request(), reply));
  }

  void written(WaitingClient client) {
    unwritten.remove(client);
  }

  /** Puts back the elements of connections that were closed before their reply. */
  void sweep() {
    for (WaitingClient client : List.copyOf(unwritten.keySet())) {
      if (client.presence() == Presence.GONE) {
        Removal removal = Objects.requireNonNull(unwritten.remove(client));
        putBack(removal.request(), removal.reply());
      }
    }
  }

  /** The client will not get this reply. */
  void putBack(Wait request, Reply reply) {
    CallLimits limits = CallLimits.NONE.in(request.database());
    request.undo(reply).ifPresent(undo -> write(new Command.Call(undo, limits)));
  }

  /** The client got an error, and its command may still remove something. */
  void putBackIfRemoved(Wait request, Outcome.Unknown attempt) {
    settle(attempt, reply -> putBack(request, reply), () -> {});
  }

  private void write(Command.Call undo) {
    host.write(
        undo,
        outcome -> {
          if (outcome instanceof Outcome.Done) {
            checkIsBack(undo, host.replyOf(outcome));
          } else if (outcome instanceof Outcome.Unknown unknown) {
            settle(unknown, reply -> checkIsBack(undo, reply), () -> write(undo));
          } else {
            timers.after(RETRY_MS, () -> write(undo));
          }
        });
  }

  private void checkIsBack(Command.Call undo, Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      // The other workers make room in the store, and a later slot has room of its own.
      if (failure.hasCode("OOM") || failure.hasCode("TRYAGAIN")) {
        timers.after(RETRY_MS, () -> write(undo));
      } else {
        host.lost(new Loss.Refused(undo.arguments().get(1), failure));
      }
    }
  }

  /** Asks the log what has become of a command, until it tells. */
  private void settle(Outcome.Unknown command, Consumer<Reply> ifDone, Runnable ifNot) {
    host.write(
        new SessionRequest.GetOutcome(command.session(), command.number()),
        told -> {
          if (!(told instanceof Outcome.Done done)) {
            timers.after(RETRY_MS, () -> settle(command, ifDone, ifNot));
          } else if (done.answer() instanceof SessionAnswer.Applied was) {
            ifDone.accept(host.replyOf(new Outcome.Done(was.answer())));
          } else if (done.answer().equals(NEVER)) {
            ifNot.run();
          } else {
            host.lost(new Loss.Forgotten(command.session(), command.number()));
          }
        });
  }
}
