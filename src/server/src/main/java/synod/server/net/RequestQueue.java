package synod.server.net;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.stream.Stream;
import synod.gateway.Pipeline;
import synod.server.call.Call;
import synod.server.call.MemoryBudget;

/**
 * The requests of one client that have no reply yet. Only the event loop of its connection uses it.
 *
 * <pre>
 *   add --> waiting --(start: admitted)--> started --(answered, at the head)--> finish
 * </pre>
 *
 * Invariants: 1. requests finish in the order in which they came, in whatever order the replica
 * calls back; 2. a write starts only if the reads before it have finished or ride on it ({@link
 * Pipeline}), so a pipelined GET sees the SET before it and not the one after it.
 */
final class RequestQueue {
  /** The memory of a call besides its arguments. */
  private static final int CALL_OVERHEAD = 256;

  private final Dispatcher executor;
  private final MemoryBudget.Share memory;
  private final InFlightRequests inFlight;
  private final ArrayDeque<Call> waiting = new ArrayDeque<>();
  private final ArrayDeque<Call> started = new ArrayDeque<>();

  RequestQueue(ConnectionHandler.Shared shared, MemoryBudget.Share memory) {
    this.executor = shared.executor();
    this.memory = memory;
    this.inFlight = new InFlightRequests(shared.settings().limits(), shared.pipelines());
  }

  Pipeline pipeline() {
    return inFlight.pipeline();
  }

  void add(Call call) {
    waiting.add(call);
    memory.charge(memoryOf(call));
  }

  private static long memoryOf(Call call) {
    return (long) CALL_OVERHEAD + call.request().bytes();
  }

  /** Starts the requests that may start now. */
  void start() {
    while (!waiting.isEmpty()
        && !mustWaitForMemory()
        && inFlight.admits(waiting.element())
        && executor.admits(waiting.element())) {
      Call call = waiting.remove();
      started.add(call);
      inFlight.add(call);
      call.useProtocol(call.client().protocol());
      call.useDatabase(call.client().database());
      call.setSilent(!call.client().takesReply());
      if (!call.answered()) {
        executor.execute(call);
      }
    }
  }

  /** While the memory budget is crowded, a connection runs one request at a time. */
  private boolean mustWaitForMemory() {
    return !started.isEmpty() && memory.budget().isCrowded();
  }

  /** Whether the server should read further requests. */
  boolean hasRoom() {
    return waiting.isEmpty() && !mustWaitForMemory();
  }

  /** Whether nothing runs. */
  boolean isIdle() {
    return started.isEmpty();
  }

  Stream<Call> all() {
    return Stream.concat(started.stream(), waiting.stream());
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
    memory.release(memoryOf(call));
    executor.answered(call);
    call.runAfterAnswer();
  }

  /** Forgets the requests that have not started. */
  void dropWaiting() {
    waiting.clear();
    inFlight.forgetNext();
  }

  void clear() {
    dropWaiting();
    started.clear();
    pipeline().close();
  }
}
