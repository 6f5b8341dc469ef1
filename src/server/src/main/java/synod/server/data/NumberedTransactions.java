package synod.server.data;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.replica.api.ReplicatedStore;
import synod.server.audit.AuditLog;
import synod.server.call.Call;
import synod.server.call.CommandTable;
import synod.server.call.Numbering;
import synod.server.call.StoreEvents;
import synod.server.call.Transaction;
import synod.store.keys.Query;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Transaction.Watched;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * {@code SYNOD DO ... EXEC} and {@code SYNOD DO ... SYNOD CALL}. Both put one numbered transaction
 * into the log, and follow the rules of {@link DoCommand} for refusals. A call that only reads is a
 * {@link StoreRead} instead, and leaves its number unused.
 *
 * <p>A transaction that has run may be refused when it is retried, because limits, rights or free
 * memory have changed. {@link NumberedCommand} says when the retry gets the original answer.
 */
public final class NumberedTransactions {
  private static final Reply INCOMPLETE =
      new Reply.Failure("ANSWERLOST it was done before; this replica lacks a part of the repeat");

  private final ReplicatedStore replica;
  private final StoreAccess store;
  private final StoreEvents events;
  private final CommandTable table;
  private final AuditLog audit;

  public NumberedTransactions(
      ReplicatedStore replica,
      StoreAccess store,
      StoreEvents events,
      CommandTable table,
      AuditLog audit) {
    this.replica = replica;
    this.store = store;
    this.events = events;
    this.table = table;
    this.audit = audit;
  }

  /** Ends the transaction of the connection, whatever the outcome is. */
  void exec(Call call) {
    Transaction queued = call.client().transaction();
    boolean isOpen = queued.isOpen();
    boolean hasFailed = queued.hasFailed();
    List<List<Bytes>> words = queued.all();
    int sent = words.size() + queued.refusals();
    List<Watched> watched = queued.watched();
    long fingerprint = queued.fingerprint(call.database());
    if (isOpen) {
      call.afterAnswer(queued.takeMemory());
      queued.end();
    }
    number(call, DoCommand.id(call), fingerprint);
    CommandList commands = new CommandList(call, words, table);
    audit.watchTransaction(call, words);
    call.continueWith(reply -> call.answer(reply.equals(Reply.NIL) ? Reply.NO_ARRAY : reply));
    if (!isOpen) {
      refuseIncomplete(call, "ERR EXEC without MULTI", first -> false);
    } else if (hasFailed) {
      refuseIncomplete(
          call, TransactionCommands.ABORTED, first -> NumberedCommand.fits(first, sent, call));
    } else {
      write(call, commands, watched);
    }
  }

  void call(Call call) {
    CommandId id = DoCommand.id(call);
    Optional<Outcome.NotDone> unread = call.request().refusal();
    if (unread.isPresent()) {
      number(call, id, 0);
      refuseIncomplete(call, unread.get().error(), first -> false);
      return;
    }
    CommandList commands = CommandList.ofCall(call, table);
    call.carry(commands.all());
    boolean onlyReads = commands.onlyReads();
    number(call, id, onlyReads ? 0 : commands.fingerprint(call.database()));
    if (onlyReads) {
      call.client().setUnusedNumber(id);
      check(call, commands);
      CallLimits limits = store.databases().limitsOf(commands.ofStore(), store.limitsOfRead(call));
      store.read(call, Query.ofTransaction(commands.ofStore()), limits);
    } else {
      audit.watchTransaction(call, commands.all().stream().map(Call::arguments).toList());
      write(call, commands, List.of());
    }
  }

  private void number(Call call, CommandId id, long fingerprint) {
    call.use(new Numbering(id, store.access().caller(call.client()), replica.level(), fingerprint));
  }

  private void write(Call call, CommandList commands, List<Watched> watched) {
    CallLimits limits = store.databases().limitsOf(commands.ofStore(), store.limits(call));
    var transaction = new Command.Transaction(watched, commands.ofStore(), limits);
    var parts = new QueuedServerCommands.Commands(commands.ofStore(), commands.ofServer());
    StoreAccess.Prelude questions = QueuedServerCommands.around(call, parts, events, store);
    try {
      check(call, commands);
      store.write(call, transaction, questions, reply -> reply);
    } catch (CommandError refusal) {
      new NumberedCommand(replica, store.access(), call, call.reservation()::keep)
          .refuse(transaction, refusal.text(), false);
    }
  }

  /** Checks the rights and the level, which may differ between attempts. */
  private void check(Call call, CommandList commands) {
    requireRight(call, DoCommand.carried(call));
    commands.all().forEach(command -> requireRight(call, command.arguments()));
    for (List<Bytes> words : commands.ofStore()) {
      store.requireLevel(RedisCommands.find(new Arguments(words)).orElseThrow());
    }
  }

  private void requireRight(Call call, List<Bytes> words) {
    Optional<Reply> denial =
        store.access().refusal(call, table.find(words.get(0)).orElseThrow(), words);
    if (denial.isPresent()) {
      throw CommandError.of((Reply.Failure) denial.get());
    }
  }

  /**
   * Refuses a transaction of which some commands are missing, unless an earlier copy was done.
   *
   * @param isWhole whether the saved answer is complete. Replies of server commands are not saved
   */
  private void refuseIncomplete(Call call, String reason, Predicate<Reply> isWhole) {
    new NumberedCommand(
            replica,
            store.access(),
            call,
            first -> isWhole.test(first) ? call.reservation().keep(first) : INCOMPLETE)
        .refuseUnread(reason);
  }
}
