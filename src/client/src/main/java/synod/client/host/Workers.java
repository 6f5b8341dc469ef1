package synod.client.host;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs code of the application. No task waits for another one to end: while tasks are queued, one
 * more thread is always starting. So a burst of short tasks needs few threads.
 */
public final class Workers implements Executor {
  private final Machine machine;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private boolean isStarting;

  Workers(Machine machine) {
    this.machine = machine;
  }

  @Override
  public synchronized void execute(Runnable task) {
    tasks.add(task);
    startThread();
  }

  /** Passes tasks to an executor of the application, which may block, or run them in place. */
  public Executor through(Executor theirs) {
    return task -> execute(() -> submit(theirs, task));
  }

  private static void submit(Executor theirs, Runnable task) {
    try {
      theirs.execute(task);
    } catch (RejectedExecutionException fullOrShutDown) {
      task.run();
    }
  }

  private void startThread() {
    if (!isStarting && !tasks.isEmpty()) {
      machine.start(this::work);
      isStarting = true;
    }
  }

  private void work() {
    for (Runnable task = take(true); task != null; task = take(false)) {
      runSafely(task);
    }
  }

  private synchronized @Nullable Runnable take(boolean hasJustStarted) {
    isStarting &= !hasJustStarted;
    Runnable task = tasks.poll();
    startThread();
    return task;
  }

  /** Neither the exception nor the interrupt of one callback reaches the next one. */
  void runSafely(Runnable callback) {
    try {
      callback.run();
    } catch (Throwable failure) {
      machine.warn("A callback of the application has failed", failure);
    }
    Thread.interrupted();
  }
}
