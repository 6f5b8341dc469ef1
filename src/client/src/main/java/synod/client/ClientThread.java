package synod.client;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The thread that takes the requests of all callers, and runs the client's timers.
 *
 * <p>A {@code ScheduledThreadPoolExecutor} would share a lock with the callers. A virtual thread
 * that is next in line for a lock can wait seconds for a carrier, and blocks all threads behind it.
 */
final class ClientThread {
  private final ThreadFactory threads;
  private final Consumer<Throwable> onFailure;
  private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private final long begin = System.nanoTime();

  /** Only the thread itself uses the alarms. */
  private final Queue<Alarm> alarms = new PriorityQueue<>(Comparator.comparingLong(Alarm::due));

  private volatile @Nullable Thread thread;
  private volatile boolean endsWhenIdle;

  private record Alarm(long due, Runnable task) {}

  ClientThread(ThreadFactory threads, Consumer<Throwable> onFailure) {
    this.threads = threads;
    this.onFailure = onFailure;
  }

  void post(Runnable task) {
    inbox.add(task);
    if (isRunning.compareAndSet(false, true)) {
      threads.newThread(this::run).start();
    } else {
      LockSupport.unpark(thread);
    }
  }

  void after(long nanos, Runnable task) {
    Alarm alarm = new Alarm(now() + nanos, task);
    post(() -> alarms.add(alarm));
  }

  /** From now on, the thread ends whenever it has no work. A later task starts a new one. */
  void close() {
    post(() -> endsWhenIdle = true);
  }

  private long now() {
    return System.nanoTime() - begin;
  }

  private void run() {
    do {
      thread = Thread.currentThread();
      while (!endsWhenIdle || !inbox.isEmpty() || !alarms.isEmpty()) {
        runNext();
      }
      isRunning.set(false);
    } while (!inbox.isEmpty() && isRunning.compareAndSet(false, true));
  }

  /** Alarms go first, so that a backlog of requests delays no renewal. */
  private void runNext() {
    long untilAlarm = alarms.isEmpty() ? Long.MAX_VALUE : alarms.element().due() - now();
    Runnable task = untilAlarm <= 0 ? alarms.remove().task() : inbox.poll();
    if (task == null) {
      Thread.interrupted(); // an interrupted thread would not park
      LockSupport.parkNanos(this, untilAlarm);
      return;
    }
    try {
      task.run();
    } catch (RuntimeException | Error failure) {
      onFailure.accept(failure);
    }
  }
}
