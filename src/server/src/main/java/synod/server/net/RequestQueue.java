package synod.server.net;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.gateway.Pipeline;
import synod.heap.Account;
import synod.heap.Share;
import synod.server.call.Call;
import synod.server.call.Hold;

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
  static final int CALL_OVERHEAD = 512;

  private final Dispatcher executor;
  private final Hold holds;
  private final Share memory;
  private final InFlightRequests inFlight;
  private final Supplier<@Nullable Call> source;
  private final ArrayDeque<Call> started = new ArrayDeque<>();

  /** The next request is parsed only when this one has started. */
  private @Nullable Call waiting;

  RequestQueue(ConnectionHandler.Shared shared, Share memory, Supplier<@Nullable Call> source) {
    this.source = source;
    this.executor = shared.executor();
    this.holds = shared.holds();
    this.memory = memory;
    this.inFlight = new InFlightRequests(shared.settings().limits(), shared.pipelines(), memory);
  }

  Pipeline pipeline() {
    return inFlight.pipeline();
  }

  private static long memoryOf(Call call) {
    return (long) CALL_OVERHEAD + call.request().bytes();
  }

  /** Starts the requests that may start now. */
  void start() {
    for (Call call = peek();
        call != null && inFlight.admits(call) && holds.admits(call);
        call = peek()) {
      waiting = null;
      started.add(call);
      inFlight.add(call);
      call.useProtocol(call.client().protocol());
      call.useDatabase(call.client().database());
      call.setSilent(!call.client().takesReply());
      if (!call.answered()) {
        executor.execute(call);
      }
      countReply(call);
    }
    if (!started.isEmpty()) {
      countReply(started.element()); // such as the element for which it has waited
    }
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
  boolean hasRoom() {
    return waiting == null;
  }

  /** Whether nothing runs or waits. */
  boolean isIdle() {
    return started.isEmpty() && waiting == null;
  }

  Stream<Call> all() {
    return Stream.concat(started.stream(), Stream.ofNullable(waiting));
  }

  Optional<Call> lastStarted() {
    return Optional.ofNullable(started.peekLast());
  }

  /** Whether {@link #next} has its reply. */
  boolean isReady() {
    return !started.isEmpty() && started.element().answered();
  }

  /** The request whose reply comes next. */
  Call next() {
    return started.element();
  }

  /** The reply of the request at the head has been written. */
  void finish() {
    Call call = started.remove();
    inFlight.remove(call);
    memory.add(Account.REQUESTS, -memoryOf(call));
    executor.answered(call);
    call.runAfterAnswer();
  }

  /** Forgets the requests that have not started. */
  void dropWaiting() {
    waiting = null;
    inFlight.forgetNext();
  }

  void clear() {
    dropWaiting();
    started.clear();
    pipeline().close();
  }
}
