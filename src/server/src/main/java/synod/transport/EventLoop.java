package synod.transport;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import synod.base.Invariant;

/**
 * Runs the connections of a replica and the roles that never wait for a disk, one task at a time.
 * It is their only source of time, timers and other threads, so a simulation can replace it. In
 * production it is an {@link EventLoopThread}.
 *
 * <p>Tasks must not block.
 */
public interface EventLoop extends Clock {
  /** A task that waits for its time. */
  interface Timer {
    /** Does nothing once the task has run. */
    void cancel();
  }

  /** Runs tasks in their order, beside the loop. */
  interface Worker extends Executor, AutoCloseable {
    /** Drops the tasks that wait, and all later ones. */
    @Override
    void close();
  }

  /** Runs the task soon, and never inside the caller. A loop that has closed drops it. */
  void post(Runnable task);

  /**
   * Runs the task after a delay. Without a delay, it still follows the timers that are due and the
   * sockets that are ready, while a {@linkplain #post posted} task may precede them.
   */
  Timer after(Duration delay, Runnable task);

  /** Runs the task at once if the caller is a task of this loop, else soon. */
  void run(Runnable task);

  /** Runs the task on the loop, and waits for its result or its exception. */
  <T> T call(Supplier<T> task);

  /** The processor time that the loop has used, in ns. Only its tasks may ask. */
  long cpuTime();

  /** Whether the caller is a task of this loop. */
  boolean isCurrent();

  /** For work that takes long. {@code name} is that of its thread. */
  Worker worker(String name);

  /** For short work that may wait for a disk. A few of its tasks run at a time. */
  Executor pool();

  /** Empty if the loop has no sockets of the operating system. */
  default Optional<Sockets> realSockets() {
    return Optional.empty();
  }

  /** Asserts that the caller is a task of this loop. */
  default void check() {
    if (!isCurrent()) {
      Invariant.check(false, "%s uses what the event loop owns", Thread.currentThread().getName());
    }
  }

  /** Like {@link #call}, for a task without a result. */
  default void await(Runnable task) {
    var _ =
        call(() -> {
          task.run();
          return this;
        });
  }
}
