package synod.server.net;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.server.call.Call;
import synod.server.call.CommandTable;
import synod.server.call.WaitReason;
import synod.server.net.Admission.Ticket;
import synod.transport.ClientScheduler;

/**
 * The requests of one client whose replies are not written yet. They finish in the order in which
 * they came, in whatever order the replica calls back.
 *
 * <pre>
 *   source --> waiting --(admitted)--> started --(answered, at the head)--> finish
 * </pre>
 */
final class RequestQueue {
  /** This many writes start in one time slice. That costs little, and lets them share a slot. */
  private static final int SHORT_PIPELINE = 16;

  private final ConnectionReader source;
  private final Admission admission;
  private final CommandTable commands;
  private final Dispatcher executor;
  private final ClientScheduler scheduler;
  private final ArrayDeque<Ticket> started = new ArrayDeque<>();

  /** The oldest started request. Its reply comes next. */
  private @Nullable Call head;

  /** The next request is parsed only when this one has started. */
  private @Nullable Call waiting;

  /** The cached demand of {@link #waiting}: that of a transaction is costly to compute. */
  private @Nullable Demand demand;

  /** The time slice has ended before {@link #waiting} could start. */
  private boolean isInterrupted;

  private long finished;

  RequestQueue(ConnectionReader source, Admission admission, Shared shared) {
    this.source = source;
    this.admission = admission;
    this.commands = shared.commands();
    this.executor = shared.executor();
    this.scheduler = shared.scheduler();
  }

  /** Starts the requests that may start now: one at least, and more until the slice is over. */
  void start() {
    int count = 0;
    boolean mayStop = false;
    isInterrupted = false;
    for (Call call = peek(); call != null; call = peek()) {
      if (call.connection().state().isClosing()) {
        break;
      }
      if (mayStop && scheduler.isSliceOver()) {
        isInterrupted = true;
        break;
      }
      Demand next = demand == null ? Demand.of(call, commands) : demand;
      demand = next;
      Ticket ticket = admission.admit(call, next);
      if (ticket == null) {
        break;
      }
      waiting = null;
      demand = null;
      started.addLast(ticket);
      head = head == null ? call : head;
      call.start();
      if (!call.answered()) {
        executor.execute(call);
      }
      countReply(call);
      mayStop = ++count >= SHORT_PIPELINE || next.order() != Demand.Order.WRITE;
    }
    if (waiting == null && !source.hasBacklog()) {
      admission.hasCaughtUp();
    }
    if (head != null) {
      countReply(head); // such as the element for which it has waited
    }
  }

  private @Nullable Call peek() {
    waiting = waiting == null ? source.next() : waiting;
    return waiting;
  }

  /**
   * Charges a reply to the client's memory. Writes and subscriptions do that themselves, and reads
   * hold no reply.
   */
  private static void countReply(Call call) {
    Kind kind = call.kind();
    boolean isOther = (kind == Kind.LOCAL || kind == Kind.EXCLUSIVE) && !call.has(Trait.SUBSCRIBES);
    if (isOther && call.answered() && call.reservation().answerBytes() == 0) {
      call.reservation().addAnswer(Reply.memoryOf(call.reply()));
    }
  }

  boolean isInterrupted() {
    return isInterrupted;
  }

  /** Why the next request has not started. One that has its reply already is no work. */
  WaitReason reason() {
    if (waiting == null) {
      if (source.waitsForMemory()) {
        return WaitReason.COMMAND_MEMORY;
      }
      return source.hasUnparsed() ? WaitReason.SLICE : WaitReason.NONE;
    }
    WaitReason reason = isInterrupted ? WaitReason.SLICE : admission.reason();
    return waiting.answered() && reason.isShed() ? WaitReason.ORDER : reason;
  }

  /** Whether the next reply is that of a read, which runs only when its reply is written. */
  boolean hasReadToRun() {
    return head != null && head.reply() instanceof Reply.Deferred;
  }

  /** Whether the oldest request is a write in flight that has had to wait for the log before. */
  boolean hasStartedLate() {
    return head != null && !head.answered() && started.element().hasQueued();
  }

  /** The number of parsed requests, without the synthetic one that ends the connection. */
  long size() {
    return all().filter(call -> call.size() > 0).count();
  }

  /** The oldest request without a written reply. */
  Optional<Call> oldest() {
    return Optional.ofNullable(head == null ? waiting : head);
  }

  /** The number of replies that have been written. */
  long finished() {
    return finished;
  }

  /** Whether a further request could be parsed. */
  boolean takesAnother() {
    return waiting == null;
  }

  boolean isIdle() {
    return head == null && waiting == null;
  }

  Stream<Call> all() {
    return Stream.concat(started(), Stream.ofNullable(waiting));
  }

  Stream<Call> started() {
    return started.stream().map(Ticket::call);
  }

  /** The request of the client that is parsed, and has not started. */
  Optional<Call> next() {
    return Optional.ofNullable(waiting).filter(call -> call.size() > 0);
  }

  Optional<Call> lastStarted() {
    return Optional.ofNullable(started.peekLast()).map(Ticket::call);
  }

  /** The oldest request if it is answered, and otherwise null. */
  @Nullable Call ready() {
    return head != null && head.answered() ? head : null;
  }

  /** Removes the oldest request after its reply has been written. */
  void finish() {
    Ticket ended = started.removeFirst();
    finished++;
    Ticket next = started.peekFirst();
    head = next == null ? null : next.call();
    admission.end(ended);
    executor.answered(ended.call());
    ended.call().finish();
  }

  /** Finishes the oldest request without writing its reply. Returns false if it has none yet. */
  boolean discardReply() {
    Call call = ready();
    if (call != null) {
      call.afterSending().ifPresent(receipt -> receipt.accept(false));
      finish();
    }
    return call != null;
  }

  void dropWaiting() {
    admission.withdraw();
    isInterrupted = false;
    waiting = null;
    demand = null;
  }

  void clear() {
    dropWaiting();
    List<Ticket> unsent = List.copyOf(started);
    started.clear();
    head = null;
    unsent.forEach(each -> each.call().afterSending().ifPresent(action -> action.accept(false)));
  }
}
