package synod.server;

import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread for the timeouts and retries of clients that wait. It starts with the first task. */
final class WaitingTimer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WaitingTimer.class);

  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1,
          task -> {
            Thread thread = new Thread(task, "synod-waiting");
            thread.setDaemon(true);
            return thread;
          });

  WaitingTimer() {
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Returns what cancels the task; empty if the server has ended. */
  Optional<Future<?>> after(long ms, Runnable task) {
    try {
      return Optional.of(executor.schedule(() -> run(task), ms, TimeUnit.MILLISECONDS));
    } catch (RejectedExecutionException ended) {
      return Optional.empty();
    }
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException fault) {
      LOG.error("an internal error while clients wait for keys", fault);
    }
  }

  @Override
  public void close() {
    executor.shutdown();
  }
}
