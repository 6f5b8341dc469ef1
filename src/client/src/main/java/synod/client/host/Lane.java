package synod.client.host;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks of the application in their order, one at a time, for as long as none blocks. If one
 * runs for {@link #BLOCKED_CHECKS}, a new thread takes over the queue. If the next ones block too,
 * ever more of them get threads of their own.
 *
 * <p>It counts checks and not time, so that a pause of the whole JVM changes no order.
 */
public final class Lane implements Executor {
  static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final int BLOCKED_CHECKS = 10;
  private static final int BLOCKED_AGAIN_CHECKS = 2;
  private static final int MAX_RELEASED = 64;

  private final Machine machine;
  private final Workers workers;
  private final Map<Object, Runnable> queue = new LinkedHashMap<>();

  /** The drain that owns the queue. Earlier ones end after their present task. */
  private volatile @Nullable Drain drain;

  private boolean isChecking;

  private static final class Drain {
    private volatile @Nullable Thread thread;

    /** How long its present task has run. */
    private int checks;

    /** How many queued tasks get threads if it blocks. 0 unless the task before has blocked. */
    private int released;
  }

  public Lane(Machine machine, Workers workers) {
    this.machine = machine;
    this.workers = workers;
  }

  @Override
  public void execute(Runnable task) {
    add(new Object(), task);
  }

  /** Returns whether the task has to wait for others. */
  synchronized boolean add(Object key, Runnable task) {
    queue.put(key, task);
    if (drain == null) {
      startDrain(0);
      return false;
    }
    scheduleCheck();
    return true;
  }

  synchronized boolean has(Object key) {
    return queue.containsKey(key);
  }

  /** Runs a task on a thread of its own, if it is still queued. */
  synchronized void release(Object key) {
    Runnable task = queue.remove(key);
    if (task != null) {
      workers.execute(task);
    }
  }

  /** Callers ask this, so it takes no lock. */
  boolean isRunBy(Thread thread) {
    Drain current = drain;
    return current != null && thread.equals(current.thread);
  }

  private void startDrain(int released) {
    Drain next = new Drain();
    next.released = released;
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
    own.released = own.thread == null ? own.released : 0;
    own.thread = Thread.currentThread();
    own.checks = 0;
    return queue.remove(queue.keySet().iterator().next());
  }

  private void scheduleCheck() {
    if (!isChecking && !queue.isEmpty()) {
      isChecking = true;
      machine.after(CHECK_NANOS, this::check);
    }
  }

  private synchronized void check() {
    isChecking = false;
    scheduleCheck();
    Drain busy = drain;
    if (busy == null || busy.thread == null) {
      return;
    }
    if (++busy.checks >= (busy.released == 0 ? BLOCKED_CHECKS : BLOCKED_AGAIN_CHECKS)) {
      queue.keySet().stream().limit(busy.released).toList().forEach(this::release);
      startDrain(Math.min(2 * busy.released + 1, MAX_RELEASED));
    }
  }
}
