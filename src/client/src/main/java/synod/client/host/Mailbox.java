package synod.client.host;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the callbacks of one listener in their order, one at a time. Its owner bounds the queue. */
public final class Mailbox implements Executor {
  /** After this time it lets the other listeners of its executor run. */
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Host host;
  private final Executor executor;
  private final Queue<Runnable> callbacks = new ArrayDeque<>();
  private boolean isRunning;

  /** The executor is a {@link Lane}, or one from {@link Workers#through}. */
  public Mailbox(Host host, Executor executor) {
    this.host = host;
    this.executor = executor;
  }

  @Override
  public synchronized void execute(Runnable callback) {
    callbacks.add(callback);
    if (!isRunning) {
      executor.execute(this::drain);
      isRunning = true;
    }
  }

  private void drain() {
    long begin = host.machine().monotonicTime();
    while (host.machine().monotonicTime() - begin < SLICE_NANOS) {
      Runnable next = take();
      if (next == null) {
        return;
      }
      host.workers().runSafely(next);
    }
    executor.execute(this::drain);
  }

  private synchronized @Nullable Runnable take() {
    isRunning = !callbacks.isEmpty();
    return callbacks.poll();
  }
}
