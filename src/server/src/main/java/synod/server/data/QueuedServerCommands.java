package synod.server.data;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.StoreEvents;
import synod.server.call.Transaction.OfServer;
import synod.store.log.Outcome;

/**
 * The commands of a transaction that concern one server or connection, such as {@code INFO}. They
 * are not in the log, and their replies take their places among the others.
 *
 * <p>Questions that precede the first write run before the log gets the transaction. All others run
 * once it is applied, because a transaction that is aborted or refused must change nothing.
 */
final class QueuedServerCommands {
  private final Call exec;
  private final StoreEvents events;
  private final StoreAccess store;
  private final Deque<Queued> before = new ArrayDeque<>();
  private final Deque<Queued> after = new ArrayDeque<>();
  private final SortedMap<Integer, Reply> replies = new TreeMap<>();

  /** {@code database}: the one that the transaction has selected at the place of the command. */
  private record Queued(OfServer command, int database) {}

  private QueuedServerCommands(Call exec, StoreEvents events, StoreAccess store) {
    this.exec = exec;
    this.events = events;
    this.store = store;
  }

  /**
   * Has the commands run around the write of their transaction. Returns the step that must precede
   * that write.
   */
  static StoreAccess.Prelude around(
      Call exec, Commands commands, StoreEvents events, StoreAccess store) {
    if (commands.ofServer().isEmpty()) {
      return Runnable::run;
    }
    QueuedServerCommands queued = new QueuedServerCommands(exec, events, store);
    queued.divide(commands.ofStore(), commands.ofServer());
    exec.continueWith(queued::runAfter);
    return queued.before.isEmpty() ? Runnable::run : queued::runBefore;
  }

  /** The two parts of a transaction. */
  record Commands(List<List<Bytes>> ofStore, List<OfServer> ofServer) {}

  private void divide(List<List<Bytes>> ofStore, List<OfServer> ofServer) {
    int firstWrite = (int) ofStore.stream().takeWhile(call -> !isWrite(call)).count();
    boolean isLeading = firstWrite < ofStore.size();
    int database = exec.database();
    int passed = 0;
    for (OfServer command : ofServer) {
      for (; passed + before.size() + after.size() < command.place(); passed++) {
        database = store.databases().selectedBy(ofStore.get(passed)).orElse(database);
      }
      List<Bytes> words = command.request().arguments();
      CommandSpec spec = command.spec().orElseThrow().resolve(words);
      isLeading &= passed <= firstWrite && !spec.isAct(words);
      boolean runsBefore = isLeading && !spec.ignoresData() && onlyAsks(spec.usage());
      (runsBefore ? before : after).add(new Queued(command, database));
    }
  }

  private static boolean isWrite(List<Bytes> call) {
    return RedisCommands.find(new Arguments(call)).orElseThrow().usage().kind().isWrite();
  }

  /** Whether a command of the server that is no act of an operator changes nothing. */
  static boolean onlyAsks(Usage usage) {
    return !usage.has(Trait.OF_CONNECTION)
        && (usage.kind() == Kind.LOCAL || usage.kind() == Kind.READ || usage.has(Trait.ONLY_ASKS));
  }

  /** Like the rest of the transaction, the questions see every acknowledged write. */
  private void runBefore(Runnable write) {
    store.confirm(events.after(outcome -> exec.run(() -> confirmed(outcome, write))));
  }

  private void confirmed(Outcome outcome, Runnable write) {
    if (outcome instanceof Outcome.Done) {
      run(
          before,
          () -> {
            if (!exec.connection().state().isClosed()) {
              write.run();
            }
          });
    } else {
      exec.noteOutage(outcome);
      exec.answer(DoCommand.refusal(exec, outcome));
    }
  }

  /** Gets the reply of the log. Nothing more runs unless the transaction was applied. */
  private void runAfter(Reply ofStore) {
    if (ofStore instanceof Reply.Array applied) {
      List<Reply> all = new ArrayList<>(applied.items());
      events.post(() -> exec.run(() -> run(after, () -> answer(all))));
    } else {
      exec.answer(ofStore);
    }
  }

  private void answer(List<Reply> all) {
    replies.forEach(all::add);
    exec.answer(new Reply.Array(all));
  }

  /** Runs the commands one after the other. */
  private void run(Deque<Queued> commands, Runnable then) {
    if (commands.isEmpty()) {
      then.run();
      return;
    }
    Queued next = commands.remove();
    OfServer command = next.command();
    Runnable rest = () -> run(commands, then);
    Call call =
        exec.part(command.request(), command.spec(), reply -> keep(command.place(), reply, rest));
    call.useDatabase(next.database());
    call.run(() ->
        store
            .access()
            .refusalOfQueued(call)
            .ifPresentOrElse(call::answer, () -> call.command().handler().accept(call)));
  }

  private void keep(int place, Reply reply, Runnable then) {
    events.post(() -> exec.run(() -> answered(place, reply, then)));
  }

  private void answered(int place, Reply reply, Runnable then) {
    Reply value = reply instanceof Reply.Deferred later ? later.read().get() : reply;
    if (value instanceof Reply.Pending pending) {
      pending.start().accept(result -> keep(place, result, then));
    } else {
      replies.put(place, exec.reservation().keep(value));
      then.run();
    }
  }
}
