package synod.server.net;

import org.jspecify.annotations.Nullable;
import synod.commands.usage.Category;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.gateway.Pipeline;
import synod.gateway.WriteBudget;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.WaitReason;
import synod.server.net.Demand.Effort;
import synod.server.net.Demand.Order;
import synod.server.net.Estimates.Estimate;
import synod.server.pubsub.BlockingAcquire;
import synod.server.pubsub.PubSubCommands;

/**
 * The flow control of one connection: decides whether its next request starts, or why it waits.
 *
 * <p>A write starts only if the reads before it have finished or are piggybacked on it ({@link
 * Pipeline}). So a pipelined GET sees the SET before it, and not the one after it.
 *
 * <p>{@link WaitReason} lists all waits, also those of a request that has started. Two limits
 * refuse a write after its start:
 *
 * <ul>
 *   <li>{@code replica.resources.LargeWriteQuota} answers {@code OOM} if the store is full and
 *       large writes come too fast. Otherwise the log could fill with writes that will be refused.
 *   <li>{@code gateway.Gateway} answers {@code BUSY} beyond {@code gateway.max-pending}, or if too
 *       many commands above 2 MiB are unanswered. Writes stay pending after their clients
 *       disconnect, and could fill the heap.
 * </ul>
 */
final class Admission {
  /** Limits the arguments in flight, since each may name a key with a value of the maximum size. */
  private static final int MAX_ARGUMENTS = 1024;

  /**
   * Limits the work in flight, since it may share a slot. A long command runs alone, so the
   * commands of other clients come between two of them.
   */
  private static final long MAX_STEPS = Estimates.LONG_STEPS;

  /**
   * A request up to this size skips {@link WaitReason#COMMAND_MEMORY} and {@link
   * WaitReason#THROUGHPUT} if no other is in flight.
   */
  private static final int SMALL_REQUEST = 2048;

  /**
   * Timeout of {@link WaitReason#ANSWER_MEMORY}. Without a quorum, its queue advances only once per
   * command timeout.
   */
  private static final long MAX_QUEUED_NANOS = 3 * RequestReader.MEMORY_TIMEOUT_NANOS;

  private final Shared shared;
  private final ClientMemory memory;
  private final Pipeline pipeline;
  private final Estimates.OfClient estimates;

  // Totals of the requests in flight, and their count for each Order.
  private int requests;
  private long bytes;
  private long arguments;
  private long steps;
  private int piggybackedReads;
  private int plainReads;
  private int writes;
  private int subscriptions;
  private int exclusives;

  /** The reads and writes that {@link #isOnlyOfKeys} applies to. */
  private int onlyOfKeys;

  /** Since when the next request has waited for {@link WaitReason#ANSWER_MEMORY}. */
  private @Nullable Long queuedSince;

  /** The last write was short enough to skip {@link WaitReason#THROUGHPUT}. */
  private boolean followsShortWrite;

  private WriteBudget.@Nullable Share share;
  private WaitReason reason = WaitReason.NONE;

  /**
   * An admitted request.
   *
   * @param steps the most work that it is expected to take
   * @param hasQueued whether it has waited at {@link WaitReason#THROUGHPUT}
   */
  record Ticket(Call call, Demand demand, long steps, boolean hasQueued) {}

  Admission(Shared shared, ClientMemory memory, Pipeline pipeline) {
    this.shared = shared;
    this.memory = memory;
    this.pipeline = pipeline;
    this.estimates = shared.estimates().newClient();
  }

  /** Why the last call of {@link #admit} has returned null. */
  WaitReason reason() {
    return reason;
  }

  /** Counts the request as in flight, or returns null if it has to wait. */
  @Nullable Ticket admit(Call call, Demand demand) {
    boolean hasQueued = reason == WaitReason.THROUGHPUT;
    Estimate estimate = estimates.of(call, demand);
    long answer = isOverdue(call) ? 0 : estimate.answerBytes();
    reason = requests == 0 ? reasonOfFirst(demand) : reasonOfPipelined(call, demand, estimate);
    if (reason == WaitReason.NONE) {
      reason = shared.holds().reasonToWait(call);
    }
    if (reason == WaitReason.NONE && answer > 0 && !memory.admitOrQueue(Account.ANSWERS, answer)) {
      reason = WaitReason.ANSWER_MEMORY;
      queuedSince = queuedSince == null ? call.connection().loop().now() : queuedSince;
    } else if (reason == WaitReason.NONE && !fitsTheLog(call, demand, estimate)) {
      reason = WaitReason.THROUGHPUT;
    }
    if (reason != WaitReason.NONE) {
      return null;
    }
    queuedSince = null;
    Ticket ticket = new Ticket(call, demand, estimate.maxSteps(), hasQueued);
    count(ticket, 1);
    if (answer > 0) {
      estimates.watchAnswer(call, demand.kind(), answer);
    }
    if (demand.isForReplica() && !call.answered()) {
      call.reservation().start(demand.bytes(), answer);
    }
    return ticket;
  }

  void end(Ticket ticket) {
    count(ticket, -1);
    if (ticket.demand().effort() != Effort.PLAIN) {
      estimates.learn(ticket.call(), ticket.demand().kind());
    }
  }

  /**
   * Whether the request skips {@link WaitReason#ANSWER_MEMORY}: it was refused, or its wait timed
   * out.
   */
  private boolean isOverdue(Call call) {
    return call.answered()
        || (queuedSince != null && call.connection().loop().now() - queuedSince > MAX_QUEUED_NANOS);
  }

  /**
   * A connection with a short write and few bytes in flight delays no other, so it need not ask.
   */
  private boolean fitsTheLog(Call call, Demand demand, Estimate estimate) {
    if (demand.order() != Order.WRITE || call.answered()) {
      return true;
    }
    long work = estimate.likelySteps();
    boolean isSmall = bytes + demand.bytes() <= SMALL_REQUEST;
    if (work == 0 && isSmall) {
      withdraw();
      followsShortWrite = true;
      return true;
    }
    if (share == null) {
      Connection connection = call.connection();
      share =
          shared
              .replica()
              .writeBudget()
              .newShare(connection::wake, () -> connection.state().hasEnded());
    }
    boolean mayFollow = followsShortWrite && writes > 0 && isSmall;
    followsShortWrite = false;
    return (mayFollow && share.admitsFollower(work)) || share.admits(demand.bytes(), work);
  }

  /** All requests that have arrived have started. */
  void hasCaughtUp() {
    if (share != null) {
      share.hasCaughtUp();
    }
  }

  /** The next request no longer waits for {@link WaitReason#THROUGHPUT}. */
  void withdraw() {
    if (share != null) {
      share.withdraw();
    }
  }

  private WaitReason reasonOfFirst(Demand demand) {
    boolean fits =
        demand.bytes() <= SMALL_REQUEST
            || !demand.isForReplica()
            || memory.admitOrQueue(Account.COMMANDS, demand.bytes());
    return fits ? WaitReason.NONE : WaitReason.COMMAND_MEMORY;
  }

  private WaitReason reasonOfPipelined(Call call, Demand demand, Estimate estimate) {
    long maxBytes = shared.settings().limits().maxPipelinedBytes();
    if (bytes + demand.bytes() + memory.held(Account.ANSWERS) > maxBytes
        || arguments + demand.arguments() > MAX_ARGUMENTS) {
      return WaitReason.IN_FLIGHT;
    }
    if (!memory.isAdmitted(Account.COMMANDS, 0)
        || !memory.accounts().hasCapacity(Account.REQUESTS, 0)) {
      return WaitReason.COMMAND_MEMORY;
    }
    if (steps + estimate.maxSteps() > MAX_STEPS) {
      return WaitReason.LONG_COMMANDS;
    }
    return mayOverlap(call, demand.order()) ? WaitReason.NONE : WaitReason.ORDER;
  }

  /**
   * Whether the request may start while others are in flight. A piggybacked read runs only when its
   * reply is written or before the next write, so it still sees all earlier writes.
   */
  private boolean mayOverlap(Call call, Order order) {
    if (exclusives > 0 || (subscriptions > 0 && !mayFollowSubscriptions(call, order))) {
      return false;
    }
    int ofReplica = piggybackedReads + plainReads + writes;
    return switch (order) {
      case LOCAL, PIGGYBACKED_READ -> true;
      case READ -> writes == 0;
      case WRITE ->
          plainReads == 0
              && (piggybackedReads == 0 || pipeline.admitsWrite(shared.replica().state()));
      case SUBSCRIPTION ->
          ofReplica == 0 || (ofReplica == onlyOfKeys && PubSubCommands.isIndependentOfKeys(call));
      case EXCLUSIVE -> ofReplica == 0;
    };
  }

  /** The subscriptions have changed here already, but the log may not count them yet. */
  private static boolean mayFollowSubscriptions(Call call, Order order) {
    return switch (order) {
      case SUBSCRIPTION, PIGGYBACKED_READ -> true;
      case WRITE -> call.connection().subscriptions().reportBeforeNextWrite();
      case LOCAL -> !call.has(Trait.FOR_SUBSCRIBERS);
      case READ, EXCLUSIVE -> false;
    };
  }

  /** Whether it is a command on data, which neither publishes nor asks about subscribers. */
  private static boolean isOnlyOfKeys(Call call) {
    Usage usage = call.command().usage();
    return (usage.isIn(Category.WRITE) || usage.isIn(Category.READ))
        && !usage.isIn(Category.SCRIPTING)
        && !call.has(Trait.CARRIES_COMMANDS);
  }

  private void count(Ticket ticket, int sign) {
    Demand demand = ticket.demand();
    onlyOfKeys += demand.isForReplica() && isOnlyOfKeys(ticket.call()) ? sign : 0;
    requests += sign;
    bytes += sign * demand.bytes();
    arguments += sign * demand.arguments();
    steps += sign * ticket.steps();
    switch (demand.order()) {
      case PIGGYBACKED_READ -> piggybackedReads += sign;
      case READ -> plainReads += sign;
      case WRITE -> {
        writes += sign;
        exclusives += BlockingAcquire.blocks(ticket.call()) ? sign : 0;
      }
      case SUBSCRIPTION -> subscriptions += sign;
      case EXCLUSIVE -> exclusives += sign;
      case LOCAL -> {}
    }
  }
}
