package synod.client.host;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the callbacks of one listener in their order, one at a time. Its owner bounds the queue. The
 * callbacks may run on threads of the application, so it takes no lock.
 */
public final class Mailbox implements Executor {
  /** After this time it lets the other listeners of its executor run. */
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Host host;
  private final Executor executor;
  private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isRunning = new AtomicBoolean();

  /** The executor is a {@link Lane}, or one from {@link Workers#through}. */
  public Mailbox(Host host, Executor executor) {
    this.host = host;
    this.executor = executor;
  }

  @Override
  public void execute(Runnable callback) {
    callbacks.add(callback);
    schedule();
  }

  private void schedule() {
    if (!callbacks.isEmpty() && isRunning.compareAndSet(false, true)) {
      host.machine().post(() -> executor.execute(this::drain));
    }
  }

  private void drain() {
    long begin = host.machine().monotonicTime();
    while (!callbacks.isEmpty() && host.machine().monotonicTime() - begin < SLICE_NANOS) {
      host.workers().runSafely(callbacks.remove());
    }
    isRunning.set(false);
    schedule();
  }
}
