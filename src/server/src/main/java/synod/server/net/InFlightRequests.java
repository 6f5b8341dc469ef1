package synod.server.net;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import synod.gateway.Pipeline;
import synod.heap.Account;
import synod.heap.Share;
import synod.server.call.Call;
import synod.server.call.ServerSettings;
import synod.server.net.Demand.Effort;
import synod.server.net.Demand.Order;

/** The requests of one connection that have started and are not answered. */
final class InFlightRequests {
  /** Each argument may return a value of the maximum size. */
  private static final int MAX_ARGUMENTS = 1024;

  /** A request of this size starts under any load if it is the only one of its connection. */
  private static final int SMALL_REQUEST = 2048;

  private final Share memory;
  private final ServerSettings.Limits limits;
  private final PipelineLimits shared;
  private final Pipeline pipeline;
  private final LongCommands longCommands;
  private final Deque<Started> started = new ArrayDeque<>();

  /** The number of requests for each {@link Order}. */
  private final int[] counts = new int[Order.values().length];

  private long bytes;
  private long arguments;

  /** That of the next request. A transaction is not examined again while it waits for its turn. */
  private @Nullable Demand next;

  private long nextAnswer;

  /** {@code expected}: the cost for {@link LongCommands}, or 0. */
  private record Started(Demand demand, long expected) {}

  InFlightRequests(ServerSettings.Limits limits, PipelineLimits shared, Share memory) {
    this.memory = memory;
    this.limits = limits;
    this.shared = shared;
    this.pipeline = new Pipeline(memory);
    this.longCommands = new LongCommands(shared);
  }

  Pipeline pipeline() {
    return pipeline;
  }

  /** The requests that have not started are dropped. */
  void forgetNext() {
    next = null;
  }

  /** Whether the next call may start now. */
  boolean admits(Call call) {
    Demand demand = demandOf(call);
    if (!fits(call, demand)) {
      return false;
    }
    nextAnswer = longCommands.expectedAnswer(call, demand);
    return nextAnswer == 0 || memory.takeTurn(Account.ANSWERS, nextAnswer);
  }

  private boolean fits(Call call, Demand demand) {
    if (started.isEmpty()) {
      return demand.bytes() <= SMALL_REQUEST
          || !demand.isForReplica()
          || memory.takeTurn(Account.COMMANDS, demand.bytes());
    }
    return bytes + demand.bytes() + memory.held(Account.ANSWERS) <= limits.maxPipelinedBytes()
        && memory.hasTurn(Account.COMMANDS, 0)
        && memory.accounts().hasRoom(Account.REQUESTS, 0)
        && arguments + demand.arguments() <= MAX_ARGUMENTS
        && longCommands.hasRoom(longCommands.expected(demand))
        && mayOverlap(call, demand.order());
  }

  private Demand demandOf(Call call) {
    if (next == null) {
      next = Demand.of(call);
    }
    return next;
  }

  private void awaitAnswer(Call call, long expected) {
    memory.accounts().expectAnswer(expected);
    call.continueWith(
        reply -> {
          long foreseen = Math.min(expected, call.answerBytes());
          memory.accounts().expectAnswer(-expected);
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

  void add(Call call) {
    Demand demand = demandOf(call);
    next = null;
    long expected = longCommands.expected(demand);
    started.add(new Started(demand, expected));
    longCommands.begin(expected);
    count(demand, 1);
    if (nextAnswer > 0 && !call.answered()) {
      awaitAnswer(call, nextAnswer);
    }
    if (demand.isForReplica()) {
      call.countAsCommand(RequestQueue.CALL_OVERHEAD + demand.bytes());
    }
  }

  /** Requests end in the order in which they have started. */
  void remove(Call call) {
    Started ended = started.remove();
    Demand demand = ended.demand();
    count(demand, -1);
    if (demand.effort() != Effort.PLAIN) {
      longCommands.end(demand.kind(), ended.expected(), call);
    }
  }

  @SuppressWarnings("EnumOrdinal")
  private void count(Demand demand, int sign) {
    bytes += sign * demand.bytes();
    arguments += sign * demand.arguments();
    counts[demand.order().ordinal()] += sign;
  }
}
