package synod.server.net;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.gateway.Pipeline;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.CommandTable;
import synod.server.call.Hold;
import synod.server.call.ServerSettings;
import synod.server.net.Demand.Effort;
import synod.server.net.Demand.Order;
import synod.transport.Clock;

/**
 * The requests of one client that have no reply yet. Only the event loop of its connection uses it.
 *
 * <pre>
 *   source --> waiting --(start: admitted)--> started --(answered, at the head)--> finish
 * </pre>
 *
 * Invariants: 1. requests finish in the order in which they came, in whatever order the replica
 * calls back; 2. a write starts only if the reads before it have finished or ride on it ({@link
 * Pipeline}), so a pipelined GET sees the SET before it and not the one after it.
 */
final class RequestQueue {
  /** The memory of a call besides its arguments. */
  private static final int CALL_OVERHEAD = 512;

  /** Each argument may return a value of the maximum size. */
  private static final int MAX_ARGUMENTS = 1024;

  /** A request of this size starts under any load if it is the only one of its connection. */
  private static final int SMALL_REQUEST = 2048;

  private final Dispatcher executor;
  private final CommandTable commands;
  private final Hold holds;
  private final ClientMemory memory;
  private final ServerSettings.Limits limits;
  private final PipelineLimits shared;
  private final Pipeline pipeline;
  private final LongCommands longCommands;
  private final Supplier<@Nullable Call> source;
  private final Clock clock;
  private final ArrayDeque<Started> started = new ArrayDeque<>();

  /** The next request is parsed only when this one has started. */
  private @Nullable Call waiting;

  /** The cached demand of {@link #waiting}: that of a transaction is costly to compute. */
  private @Nullable Demand demand;

  /** The number of started requests for each {@link Order}. */
  private final int[] counts = new int[Order.values().length];

  private @Nullable Long queuedSince;
  private long bytes;
  private long arguments;

  /** {@code expected}: the cost for {@link LongCommands}, or 0. */
  private record Started(Call call, Demand demand, long expected) {}

  RequestQueue(
      ConnectionHandler.Shared shared, ClientMemory memory, Supplier<@Nullable Call> source) {
    this.source = source;
    this.clock = shared.events().loop();
    this.executor = shared.executor();
    this.commands = shared.commands();
    this.holds = shared.holds();
    this.memory = memory;
    this.limits = shared.settings().limits();
    this.shared = shared.pipelines();
    this.pipeline = new Pipeline(memory);
    this.longCommands = new LongCommands(this.shared);
  }

  Pipeline pipeline() {
    return pipeline;
  }

  private static long memoryOf(Call call) {
    return (long) CALL_OVERHEAD + call.request().bytes();
  }

  /** Starts the requests that may start now. */
  void start() {
    for (Call call = peek(); call != null; call = peek()) {
      Demand next = demand == null ? Demand.of(call, commands) : demand;
      demand = next;
      long answer = call.answered() || isOverdue() ? 0 : longCommands.expectedAnswer(call, next);
      if (!fits(call, next) || !holds.admits(call)) {
        break;
      }
      if (answer > 0 && !memory.admitOrQueue(Account.ANSWERS, answer)) {
        queuedSince = queuedSince == null ? clock.now() : queuedSince;
        break;
      }
      if (answer > 0 && !call.answered()) {
        awaitAnswer(call, next.kind(), answer);
      }
      start(call, next);
    }
    if (!started.isEmpty()) {
      countReply(next()); // such as the element for which it has waited
    }
  }

  /** Without a quorum, the queue for answers would move up only once in each command timeout. */
  private boolean isOverdue() {
    return queuedSince != null && clock.now() - queuedSince > 3 * RequestReader.PATIENCE_NANOS;
  }

  private void start(Call call, Demand demand) {
    dropWaiting();
    long expected = longCommands.expected(demand);
    started.add(new Started(call, demand, expected));
    longCommands.begin(expected);
    count(demand, 1);
    if (demand.isForReplica()) {
      call.countAsCommand(CALL_OVERHEAD + demand.bytes());
    }
    call.useProtocol(call.client().protocol());
    call.useDatabase(call.client().database());
    call.setSilent(!call.client().takesReply());
    if (!call.answered()) {
      executor.execute(call);
    }
    countReply(call);
  }

  /** Reads keep no reply, and those of writes and subscriptions are counted where they arise. */
  private static void countReply(Call call) {
    boolean isOther =
        call.kind() == Kind.LOCAL || (call.kind() == Kind.EXCLUSIVE && !call.has(Trait.SUBSCRIBES));
    if (isOther && call.answered() && call.answerBytes() == 0) {
      call.countAnswer(Reply.memoryOf(call.reply().orElseThrow()));
    }
  }

  private @Nullable Call peek() {
    if (waiting == null) {
      waiting = source.get();
      memory.add(Account.REQUESTS, waiting == null ? 0 : memoryOf(waiting));
    }
    return waiting;
  }

  /** Whether a further request could be parsed. */
  boolean takesAnother() {
    return waiting == null;
  }

  /** Whether nothing runs or waits. */
  boolean isIdle() {
    return started.isEmpty() && waiting == null;
  }

  Stream<Call> all() {
    return Stream.concat(started.stream().map(Started::call), Stream.ofNullable(waiting));
  }

  Optional<Call> lastStarted() {
    return Optional.ofNullable(started.peekLast()).map(Started::call);
  }

  /** Whether {@link #next} has its reply. */
  boolean isReady() {
    return !started.isEmpty() && next().answered();
  }

  /** The request whose reply comes next. */
  Call next() {
    return started.element().call();
  }

  /** The reply of the request at the head has been written. */
  void finish() {
    Started ended = started.remove();
    Call call = ended.call();
    count(ended.demand(), -1);
    if (ended.demand().effort() != Effort.PLAIN) {
      longCommands.end(ended.demand().kind(), ended.expected(), call);
    }
    memory.add(Account.REQUESTS, -memoryOf(call));
    executor.answered(call);
    call.runAfterAnswer();
  }

  /** Forgets the requests that have not started. */
  void dropWaiting() {
    waiting = null;
    demand = null;
    queuedSince = null;
  }

  void clear() {
    dropWaiting();
    List<Started> unsent = List.copyOf(started);
    started.clear();
    unsent.forEach(each -> each.call().afterSending().ifPresent(action -> action.accept(false)));
    pipeline().close();
  }

  // ---------------------------------------------------------------- admission

  private boolean fits(Call call, Demand demand) {
    if (started.isEmpty()) {
      return demand.bytes() <= SMALL_REQUEST
          || !demand.isForReplica()
          || memory.admitOrQueue(Account.COMMANDS, demand.bytes());
    }
    return bytes + demand.bytes() + memory.held(Account.ANSWERS) <= limits.maxPipelinedBytes()
        && memory.isAdmitted(Account.COMMANDS, 0)
        && memory.accounts().hasCapacity(Account.REQUESTS, 0)
        && arguments + demand.arguments() <= MAX_ARGUMENTS
        && longCommands.admits(longCommands.expected(demand))
        && mayOverlap(call, demand.order());
  }

  private void awaitAnswer(Call call, int kind, long expected) {
    memory.accounts().expectAnswer(expected);
    call.continueWith(
        reply -> {
          long foreseen = Math.min(expected, call.answerBytes());
          memory.accounts().expectAnswer(-expected);
          if (call.answerBytes() > expected) { // its client may not take it for a long time
            shared.remember(kind, call.cost(), call.answerBytes());
          }
          memory.foresee(foreseen);
          call.afterAnswer(() -> memory.foresee(-foreseen));
          call.answer(reply);
        });
  }

  /**
   * A read of the store looks at the state when its reply is written, or before the next write. So
   * it sees the writes before it even if it has started beside them.
   */
  private boolean mayOverlap(Call call, Order order) {
    int subscriptions = order == Order.SUBSCRIPTION ? 0 : count(Order.SUBSCRIPTION);
    if (count(Order.EXCLUSIVE) + subscriptions > 0) {
      return false;
    }
    return switch (order) {
      case LOCAL, RIDING_READ -> true;
      case READ -> count(Order.WRITE) == 0;
      case WRITE -> count(Order.READ) == 0 && mayPassReads(call);
      case SUBSCRIPTION, EXCLUSIVE ->
          count(Order.RIDING_READ) + count(Order.READ) + count(Order.WRITE) == 0;
    };
  }

  /** A client with a cache relies on the order of replies and invalidations: see the tracker. */
  private boolean mayPassReads(Call write) {
    return count(Order.RIDING_READ) == 0
        || (write.client().tracker().isEmpty() && pipeline.admitsWrite(shared.state()));
  }

  @SuppressWarnings("EnumOrdinal") // the order is not stored
  private int count(Order order) {
    return counts[order.ordinal()];
  }

  @SuppressWarnings("EnumOrdinal")
  private void count(Demand demand, int sign) {
    bytes += sign * demand.bytes();
    arguments += sign * demand.arguments();
    counts[demand.order().ordinal()] += sign;
  }
}
