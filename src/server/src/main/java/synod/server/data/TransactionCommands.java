package synod.server.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.commands.usage.Usage.Kind;
import synod.gateway.Confirmation;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.CommandSpec;
import synod.server.call.Outcomes;
import synod.server.call.StoreEvents;
import synod.server.call.Transaction;
import synod.store.keys.Query;
import synod.store.log.Command;
import synod.store.log.Outcome;

/**
 * {@code MULTI}, {@code EXEC}, {@code DISCARD}, {@code WATCH} and {@code UNWATCH}.
 *
 * <pre>
 *   WATCH k        reads the version of k; a missing key gets one from the log
 *   MULTI          from here on commands wait in the {@link Transaction}: QUEUED
 *   EXEC           one command of the log holds all of them, with the versions of the watched keys
 * </pre>
 *
 * A transaction that {@linkplain Transaction#onlyReads only reads} is a {@link StoreRead} instead.
 */
public final class TransactionCommands {
  static final String ABORTED = "EXECABORT Transaction discarded because of previous errors.";

  private static final Reply QUEUED = new Reply.Simple("QUEUED");

  /** EXEC runs the store's commands first, so a queued change of user or mode would miss them. */
  private static final List<Trait> NOT_QUEUEABLE =
      List.of(Trait.NOT_IN_TRANSACTION, Trait.LOGS_IN, Trait.SUBSCRIBES);

  private final ReplicatedStore replica;
  private final StoreAccess store;
  private final StoreEvents events;

  public TransactionCommands(ReplicatedStore replica, StoreAccess store, StoreEvents events) {
    this.events = events;
    this.replica = replica;
    this.store = store;
  }

  public List<CommandSpec> specs() {
    return List.of(
        CommandSpec.exclusive("multi", 1, "Begins a transaction", TransactionCommands::multi)
            .with(Trait.NOT_QUEUED, Trait.PREPARES_TRANSACTION)
            .in(Category.FAST, Category.TRANSACTION),
        CommandSpec.exclusive("exec", 1, "Runs the queued commands, atomically", this::exec)
            .with(Trait.NOT_QUEUED, Trait.RUNS_QUEUED)
            .in(Category.TRANSACTION),
        CommandSpec.exclusive(
                "discard", 1, "Ends a transaction without a change", TransactionCommands::discard)
            .with(Trait.NOT_QUEUED, Trait.PREPARES_TRANSACTION)
            .in(Category.FAST, Category.TRANSACTION),
        new CommandSpec(
            new Usage(
                    "watch",
                    -2,
                    Kind.EXCLUSIVE,
                    Keys.ALL,
                    "EXEC answers nil and does nothing if one of these keys has changed by then")
                .with(Trait.NOT_QUEUED)
                .accesses(KeyAccess.TELLS_NO_VALUE)
                .in(Category.FAST, Category.TRANSACTION),
            this::watch),
        CommandSpec.exclusive("unwatch", 1, "Forgets all watched keys", call -> unwatch(call))
            .with(Trait.PREPARES_TRANSACTION)
            .in(Category.FAST, Category.TRANSACTION));
  }

  /** Whether the request waits for {@code EXEC}. */
  public static boolean isQueued(Call call) {
    return call.client().transaction().isOpen()
        && !call.has(Trait.NOT_QUEUED)
        && !DoCommand.carriesExec(call);
  }

  /** Adds a command to the open transaction, and returns its reply. */
  public Reply queue(Call call) {
    Transaction transaction = call.client().transaction();
    Optional<RedisCommand> ofStore = RedisCommands.find(new Arguments(call.arguments()));
    Optional<Reply> refusal = refusal(call, ofStore, transaction);
    if (refusal.isPresent()) {
      transaction.fail(call.request());
    } else if (ofStore.isPresent()) {
      transaction.queue(call);
      store.databases().selectedBy(call.arguments()).ifPresent(transaction::select);
    } else {
      transaction.queueForServer(call);
    }
    return refusal.orElse(QUEUED);
  }

  /** Returns the reply to a refused command. A refused {@code EXEC} ends its transaction. */
  public Reply refused(Call call, Reply refusal) {
    Transaction transaction = call.client().transaction();
    boolean isExec = call.has(Trait.RUNS_QUEUED) || DoCommand.carriesExec(call);
    if (!isExec || !transaction.isOpen()) {
      transaction.fail(call.request());
      return refusal;
    }
    transaction.end();
    return refusal instanceof Reply.Failure error
            && (error.hasCode("ERR") || error.hasCode("NOPERM"))
        ? new Reply.Failure(
            "EXECABORT Transaction discarded because of: " + error.text().replaceFirst("^ERR ", ""))
        : refusal;
  }

  private Optional<Reply> refusal(Call call, Optional<RedisCommand> ofStore, Transaction queued) {
    if (ofStore.isEmpty() && NOT_QUEUEABLE.stream().anyMatch(call::has)) {
      String name = call.command().name();
      return Optional.of(Reply.error("Command '" + name + "' not allowed inside a transaction"));
    }
    try {
      ofStore.ifPresent(store::requireLevel);
    } catch (CommandError tooNew) {
      return Optional.of(tooNew.reply());
    }
    // A larger request has got its memory while it was read.
    if (call.request().bytes() <= ClientMemory.SMALL
        && !call.client().memory().mayTake(Account.REQUESTS, call.request().bytes())) {
      return Optional.of(
          new Reply.Failure("BUSY requests and replies take all memory that they may: try again"));
    }
    return store
        .requestLimits()
        .refusalOfTransaction(
            queued.arguments() + call.size(), queued.bytes() + call.request().bytes())
        .map(refusal -> Reply.error("a transaction counts as one " + refusal.reason()));
  }

  private static void multi(Call call) {
    if (call.client().transaction().isOpen()) {
      throw CommandError.of("MULTI calls can not be nested");
    }
    call.client().transaction().open();
    call.answer(Reply.OK);
  }

  private void exec(Call call) {
    Transaction transaction = open(call, "EXEC");
    boolean hasFailed = transaction.hasFailed();
    boolean onlyReads = transaction.onlyReads();
    List<List<Bytes>> calls = transaction.calls();
    Command.CallLimits limits = onlyReads ? store.limitsOfRead(call) : store.limits(call);
    Command.Transaction command = transaction.command(store.databases().limitsOf(calls, limits));
    List<Transaction.OfServer> ofServer = transaction.ofServer();
    call.afterAnswer(transaction.takeMemory());
    transaction.end();
    if (hasFailed) {
      throw new CommandError(ABORTED);
    }
    if (onlyReads) {
      store.read(call, Query.ofTransaction(calls), command.limits());
      return;
    }
    call.afterAnswer(() -> DatabaseSelection.closeIfUnsure(call, calls));
    var commands = new QueuedServerCommands.Commands(calls, ofServer);
    StoreAccess.Prelude questions = QueuedServerCommands.around(call, commands, events, store);
    store.write(call, command, questions, reply -> replies(call, calls, reply));
  }

  private static Reply replies(Call exec, List<List<Bytes>> calls, Reply reply) {
    if (reply instanceof Reply.Array replies) {
      DatabaseSelection.follow(exec, calls, replies.items());
    }
    return reply.equals(Reply.NIL) ? Reply.NO_ARRAY : reply;
  }

  private static void discard(Call call) {
    open(call, "DISCARD").end();
    call.answer(Reply.OK);
  }

  private static Transaction open(Call call, String command) {
    Transaction transaction = call.client().transaction();
    if (!transaction.isOpen()) {
      throw CommandError.of(command + " without MULTI");
    }
    return transaction;
  }

  private void watch(Call call) {
    Transaction transaction = call.client().transaction();
    if (transaction.isOpen()) {
      throw CommandError.of("WATCH inside MULTI is not allowed");
    }
    List<Bytes> keys = call.from(1);
    if (!transaction.reserveWatch(call.database(), keys)) {
      throw CommandError.of("the watched keys take too much memory; EXEC is refused until UNWATCH");
    }
    replica.read(thenWatch(call));
  }

  private Consumer<Outcome> thenWatch(Call call) {
    return events.after(Outcomes.ifDone(call, read -> watchAfter(read, call)));
  }

  /** Waits for a slot to remove expired keys first. Their removal would otherwise abort EXEC. */
  private void watchAfter(Outcome read, Call call) {
    List<Bytes> keys = call.from(1);
    if (replica.state().hasDueKey(call.database(), keys, Confirmation.timeOf(read))) {
      replica.readAfterSlot(thenWatch(call));
      return;
    }
    List<Long> versions = replica.state().versions(call.database(), keys);
    List<Bytes> missing = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      DatabaseKey key = new DatabaseKey(call.database(), keys.get(i));
      if (call.client().transaction().watch(key, versions.get(i))) {
        missing.add(key.name());
      }
    }
    if (!call.client().transaction().canWatchAllMissing()) {
      call.answer(
          Reply.error(
              "more than "
                  + Transaction.MAX_MISSING
                  + " watched keys are missing; EXEC is refused until UNWATCH"));
    } else if (missing.isEmpty()) {
      call.answer(Reply.OK);
    } else {
      watchMissing(missing, call);
    }
  }

  private void watchMissing(List<Bytes> keys, Call call) {
    List<Bytes> arguments = new ArrayList<>(List.of(call.argument(0)));
    arguments.addAll(keys);
    for (Bytes key : keys) {
      call.client()
          .transaction()
          .replaceVersion(new DatabaseKey(call.database(), key), Transaction.UNKNOWN_VERSION);
    }
    replica.write(
        new Command.Call(arguments, store.limits(call)),
        events.after(Outcomes.to(call, reply -> useVersions(reply, keys, call))));
  }

  private static Reply useVersions(Reply reply, List<Bytes> keys, Call call) {
    if (!(reply instanceof Reply.Array versions)) {
      return reply;
    }
    for (int i = 0; i < keys.size(); i++) {
      long version = ((Reply.Int) versions.items().get(i)).value();
      call.client()
          .transaction()
          .replaceVersion(new DatabaseKey(call.database(), keys.get(i)), version);
    }
    return Reply.OK;
  }

  private static void unwatch(Call call) {
    call.client().transaction().unwatch();
    call.answer(Reply.OK);
  }
}
