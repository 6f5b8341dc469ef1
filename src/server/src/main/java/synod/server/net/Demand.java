package synod.server.net;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.table.ConditionalCommands;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.server.call.Call;
import synod.server.call.CommandTable;
import synod.server.call.Transaction;
import synod.server.data.CommandList;
import synod.server.data.DoCommand;
import synod.server.data.TransactionCommands;
import synod.server.monitoring.InfoText;
import synod.server.pubsub.WatchCommands;

/**
 * The ordering and the resources that a request needs while it is in flight. They depend on the
 * requests before it, which may have opened a transaction.
 *
 * @param bytes the size of the request, or of the transaction that it runs
 * @param arguments the number of arguments in that request or transaction; 1 for a short write that
 *     names one key and stores nothing
 * @param kind equal for commands that probably cost the same, such as the calls of one script
 */
record Demand(Order order, long bytes, long arguments, Effort effort, int kind) {
  /** Those of {@code SYNOD RENEW}. */
  private static final int FEW_ARGUMENTS = 6;

  /** How a request is kept in order with the others. */
  enum Order {
    /** It concerns the connection or the server, and notices no read or write. */
    LOCAL,
    /** A read of the store. It sees the writes before it, and is piggybacked on the next write. */
    PIGGYBACKED_READ,
    /** Any other read. It never overlaps a write. */
    READ,
    WRITE,
    /** A change of subscriptions. Later requests need not wait until the log has counted it. */
    SUBSCRIPTION,
    EXCLUSIVE
  }

  /** The cost class of a write. */
  enum Effort {
    /** The cost is proportional to the size of the arguments. */
    PLAIN,
    /** See {@link Trait#RETURNS_DATA}. */
    DATA,
    /** Its commands are plain, but their replies may be large. */
    TRANSACTION,
    /** See {@link Trait#MAY_TAKE_LONG}. */
    LONG
  }

  /** Whether it waits for the log or a quorum, and for nothing else. */
  boolean isForReplica() {
    return order == Order.WRITE || order == Order.READ || order == Order.PIGGYBACKED_READ;
  }

  static Demand of(Call call, CommandTable table) {
    Transaction open = call.client().transaction();
    if (call.has(Trait.RUNS_QUEUED) && open.concernsOnlyTheStore()) {
      return of(open);
    }
    if (open.isOpen() && DoCommand.carriesExec(call)) {
      return open.concernsOnlyTheStore()
          ? ofWrite(open.calls(), open.bytes(), open.arguments() + 1)
          : plain(Order.EXCLUSIVE, call);
    }
    if ((open.isOpen() && TransactionCommands.isQueued(call))
        || call.has(Trait.PREPARES_TRANSACTION)) {
      return plain(Order.LOCAL, call);
    }
    if (call.has(Trait.CARRIES_COMMANDS)) {
      Optional<CommandList> carried = CommandList.find(call, table);
      if (carried.isPresent()) {
        return ofCarried(call, carried.get());
      }
      List<List<Bytes>> single = DoCommand.commandsIn(call.arguments());
      if (single.size() == 1
          && !ConditionalCommands.inBranches(new Arguments(single.get(0))).isEmpty()) {
        return ofWrite(single, call.request().bytes(), call.size());
      }
    }
    Order order = orderOf(call);
    Effort effort = order == Order.WRITE ? effortOf(call) : Effort.PLAIN;
    int kind = effort == Effort.PLAIN ? 0 : kindOfLong(call.arguments());
    long arguments = effort == Effort.PLAIN && isShortRemoval(call) ? 1 : call.size();
    return new Demand(order, call.request().bytes(), arguments, effort, kind);
  }

  /**
   * Such as the renewal of a lock. Beside long scripts a connection has few round trips, and the
   * holder of thousands of locks must renew them all in those.
   */
  private static boolean isShortRemoval(Call call) {
    return call.size() <= FEW_ARGUMENTS
        && call.kind() == Usage.Kind.REMOVE
        && call.command().usage().keys().areOne();
  }

  private static Demand ofCarried(Call call, CommandList commands) {
    if (commands.onlyReads()) {
      return plain(Order.PIGGYBACKED_READ, call);
    }
    if (commands.asksTheServer()) {
      return plain(Order.EXCLUSIVE, call);
    }
    return commands.all().stream().allMatch(Demand::isPlainWrite)
        ? plain(Order.WRITE, call)
        : ofWrite(commands.ofStore(), call.request().bytes(), call.size());
  }

  private static boolean isPlainWrite(Call call) {
    return call.kind().isWrite() && effortOf(call) == Effort.PLAIN;
  }

  private static Demand plain(Order order, Call call) {
    return new Demand(order, call.request().bytes(), call.size(), Effort.PLAIN, 0);
  }

  private static Effort effortOf(Call call) {
    if (call.has(Trait.MAY_TAKE_LONG) || impliesManyKeys(call)) {
      return Effort.LONG;
    }
    return call.has(Trait.RETURNS_DATA) ? Effort.DATA : Effort.PLAIN;
  }

  private static boolean impliesManyKeys(Call call) {
    return call.is(0, "SYNOD")
        && DoCommand.commandsIn(call.arguments()).stream().anyMatch(Demand::impliesManyKeys);
  }

  private static boolean impliesManyKeys(List<Bytes> command) {
    Arguments arguments = new Arguments(command);
    return RedisCommands.find(arguments)
        .filter(known -> known.usage().keys().areManyImplied(arguments))
        .isPresent();
  }

  private static Order orderOf(Call call) {
    return switch (call.kind()) {
      case READ -> call.has(Trait.RIDES) ? Order.PIGGYBACKED_READ : Order.READ;
      case ADD, REMOVE -> Order.WRITE;
      case EXCLUSIVE -> orderOfExclusive(call);
      case LOCAL -> orderOfLocal(call);
    };
  }

  /** A local command runs at once, so it would overtake the earlier requests that it can notice. */
  private static Order orderOfLocal(Call call) {
    if (call.has(Trait.SUBSCRIBES)) {
      return Order.SUBSCRIPTION;
    }
    boolean ignoresData =
        call.spec().isEmpty() || call.command().ignoresData() || InfoText.ignoresData(call);
    return ignoresData && !PushMessages.precede(call) ? Order.LOCAL : Order.EXCLUSIVE;
  }

  /**
   * A lock waiter's watch is not exclusive: it would stall other waiters on the same connection.
   */
  private static Order orderOfExclusive(Call call) {
    if (WatchCommands.isOfOwner(call)) {
      return Order.LOCAL;
    }
    return call.has(Trait.SUBSCRIBES) ? Order.SUBSCRIPTION : Order.EXCLUSIVE;
  }

  private static Demand of(Transaction queued) {
    if (queued.onlyReads()) {
      return new Demand(
          Order.PIGGYBACKED_READ, queued.bytes(), queued.arguments() + 1, Effort.PLAIN, 0);
    }
    return ofWrite(queued.calls(), queued.bytes(), queued.arguments() + 1);
  }

  /** Transactions of the same commands are of one kind. */
  private static Demand ofWrite(List<List<Bytes>> calls, long bytes, long arguments) {
    Effort effort = Effort.TRANSACTION;
    int kind = 0;
    for (List<Bytes> call : ConditionalCommands.unfold(calls)) {
      RedisCommand command = RedisCommands.find(new Arguments(call)).orElseThrow();
      boolean isScript = command.usage().has(Trait.RUNS_SCRIPT);
      boolean mayTakeLong =
          isScript || command.usage().has(Trait.MAY_TAKE_LONG) || impliesManyKeys(call);
      kind = 31 * kind + (mayTakeLong ? kindOfLong(call) : call.get(0).hashCode());
      effort = mayTakeLong ? Effort.LONG : effort;
    }
    return new Demand(Order.WRITE, bytes, arguments, effort, kind);
  }

  /** The first argument is the script, the function or the key. */
  private static int kindOfLong(List<Bytes> call) {
    return 31 * call.get(0).hashCode() + (call.size() > 1 ? call.get(1).hashCode() : 0);
  }
}
