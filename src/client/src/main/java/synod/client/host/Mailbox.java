package synod.client.host;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs the callbacks of one listener in their order, one at a time. Its owner bounds the queue. */
public final class Mailbox implements Executor {
  /** Then other listeners get a turn on an executor with few threads. */
  private static final int MAX_BATCH = 256;

  private final Workers workers;
  private final Executor executor;
  private final Queue<Runnable> callbacks = new ArrayDeque<>();
  private boolean isRunning;

  /** The executor is {@code workers}, or one from {@link Workers#through}. */
  public Mailbox(Workers workers, Executor executor) {
    this.workers = workers;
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
    for (int i = 0; i < MAX_BATCH; i++) {
      Runnable next = take();
      if (next == null) {
        return;
      }
      workers.runSafely(next);
    }
    executor.execute(this::drain);
  }

  private synchronized @Nullable Runnable take() {
    isRunning = !callbacks.isEmpty();
    return callbacks.poll();
  }
}
