package synod.server.data;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import synod.commands.Reply;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.StoreEvents;
import synod.server.call.Transaction.OfServer;

/**
 * The commands of a transaction that concern one server or connection, such as {@code INFO}. They
 * are not in the log. They run one after the other once the log has applied the rest, and their
 * replies take their places among the others.
 */
final class QueuedServerCommands {
  private final Call exec;
  private final Iterator<OfServer> commands;
  private final StoreEvents events;
  private final AccessControl access;
  private final List<Reply> replies = new ArrayList<>();

  QueuedServerCommands(
      Call exec, List<OfServer> commands, StoreEvents events, AccessControl access) {
    this.exec = exec;
    this.commands = commands.iterator();
    this.events = events;
    this.access = access;
  }

  /** Gets the reply of the log. Nothing runs unless the transaction was applied. */
  void runAfter(Reply ofStore) {
    if (ofStore instanceof Reply.Array applied) {
      replies.addAll(applied.items());
      events.post(() -> exec.run(this::runNext));
    } else {
      exec.answer(ofStore);
    }
  }

  private void runNext() {
    if (!commands.hasNext()) {
      exec.answer(new Reply.Array(replies));
      return;
    }
    OfServer next = commands.next();
    Call call = exec.part(next.request(), next.spec(), reply -> postAnswer(next.place(), reply));
    if (exec.commandId().isEmpty()) { // a numbered one has no SELECT, but may overlap a later one
      call.useDatabase(exec.client().database());
    }
    call.run(
        () ->
            access
                .refusalOfQueued(call)
                .ifPresentOrElse(call::answer, () -> call.command().handler().accept(call)));
  }

  private void postAnswer(int place, Reply reply) {
    events.post(() -> exec.run(() -> answered(place, reply)));
  }

  private void answered(int place, Reply reply) {
    Reply value = reply instanceof Reply.Deferred later ? later.read().get() : reply;
    if (value instanceof Reply.Pending pending) {
      pending.start().accept(result -> postAnswer(place, result));
    } else {
      replies.add(place, exec.reservation().keep(value));
      runNext();
    }
  }
}
