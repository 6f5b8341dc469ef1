package synod.client.host;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Completes futures in the order of their results, on one thread. Their continuations run there
 * too, and may block. Three rules keep them from holding up other results:
 *
 * <ol>
 *   <li>If a continuation waits for a future of the client, another thread completes that future.
 *   <li>If any other thread waits for a future without continuations, that future leaves the queue
 *       after {@link #OVERDUE_CHECKS}.
 *   <li>If one continuation runs for {@link #BLOCKED_CHECKS}, a new thread takes over the queue.
 * </ol>
 *
 * <p>The rules count checks and not time, so that a pause of the whole JVM changes no order.
 */
final class Completions {
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int OVERDUE_CHECKS = 2;
  private static final int BLOCKED_CHECKS = 10;

  private final Machine machine;
  private final Workers workers;
  private final Map<ClientFuture<?>, Completion> queue = new LinkedHashMap<>();
  private final Set<Waiter> waiters = new LinkedHashSet<>();

  /** The drain that owns the queue. Earlier ones end after their present continuation. */
  private @Nullable Drain drain;

  private long checks;
  private boolean isChecking;

  private record Completion(Runnable task, long queuedAt) {}

  private record Waiter(Thread thread, ClientFuture<?> future) {}

  private static final class Drain {
    private @Nullable Thread thread;
    private @Nullable ClientFuture<?> awaited;
    private long busySince = Long.MAX_VALUE;
  }

  Completions(Machine machine, Workers workers) {
    this.machine = machine;
    this.workers = workers;
  }

  synchronized void add(ClientFuture<?> future, Runnable task) {
    queue.put(future, new Completion(task, checks));
    if (drain == null) {
      startDrain();
    } else if (future.equals(drain.awaited)) {
      bypass(future);
    } else {
      scheduleCheck();
    }
  }

  private void startDrain() {
    Drain next = new Drain();
    machine.start(() -> run(next));
    drain = next;
  }

  private void run(Drain own) {
    for (Runnable task = take(own); task != null; task = take(own)) {
      workers.runSafely(task);
    }
  }

  private synchronized @Nullable Runnable take(Drain own) {
    if (!own.equals(drain)) {
      return null;
    }
    if (queue.isEmpty()) {
      drain = null;
      return null;
    }
    own.thread = Thread.currentThread();
    own.awaited = null;
    own.busySince = checks;
    Iterator<Completion> all = queue.values().iterator();
    Completion first = all.next();
    all.remove();
    return first.task();
  }

  // ---------------------------------------------------------------- threads that wait

  synchronized void beginWait(ClientFuture<?> future) {
    waiters.add(new Waiter(Thread.currentThread(), future));
    if (drain != null && Thread.currentThread().equals(drain.thread)) {
      drain.awaited = future;
      bypass(future);
    }
  }

  synchronized void endWait(ClientFuture<?> future) {
    waiters.remove(new Waiter(Thread.currentThread(), future));
  }

  private void bypass(ClientFuture<?> future) {
    Completion completion = queue.remove(future);
    if (completion != null) {
      workers.execute(completion.task());
    }
  }

  private void scheduleCheck() {
    if (!isChecking && !queue.isEmpty()) {
      isChecking = true;
      machine.after(CHECK_NANOS, this::check);
    }
  }

  private synchronized void check() {
    checks++;
    isChecking = false;
    scheduleCheck();
    for (Waiter waiter : waiters) {
      Completion queued = queue.get(waiter.future());
      boolean isOverdue = queued != null && checks - queued.queuedAt() >= OVERDUE_CHECKS;
      if (isOverdue && !waiter.future().hasContinuation()) {
        bypass(waiter.future());
      }
    }
    if (drain != null && checks - drain.busySince >= BLOCKED_CHECKS) {
      startDrain();
    }
  }
}
