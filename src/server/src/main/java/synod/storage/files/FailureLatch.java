package synod.storage.files;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.StoreException;

/**
 * The first failure of a data directory. Every later call fails with it: after a failed write the
 * content of the disk is unknown (rule 4). A failure on a {@link BackgroundThread} has no caller,
 * so it ends the process at once.
 */
public final class FailureLatch {
  private final AtomicReference<@Nullable StoreException> first = new AtomicReference<>();
  private final Runnable diskFull;
  private final Consumer<String> fatal;
  private final Runnable awaitInPlace;

  /**
   * Creates a latch without a failure.
   *
   * @param diskFull runs when the first failure is a full disk
   * @param fatal receives the reason of a failure that has no caller
   * @param awaitInPlace see {@code DirectoryWatch#awaitInPlace}
   */
  public FailureLatch(Runnable diskFull, Consumer<String> fatal, Runnable awaitInPlace) {
    this.diskFull = diskFull;
    this.fatal = fatal;
    this.awaitInPlace = awaitInPlace;
  }

  /** Whether nothing has failed, and the directory is not closed. */
  public boolean isOpen() {
    return first.get() == null;
  }

  /**
   * Returns if nothing has failed.
   *
   * @throws StoreException with the message of the first failure
   */
  public void check() {
    StoreException before = first.get();
    if (before != null) {
      throw new StoreException(String.valueOf(before.getMessage()), before);
    }
  }

  /** Runs the call if nothing has failed. A failure of the call is final. */
  public <T> T call(Supplier<T> call) {
    check();
    try {
      return call.get();
    } catch (StoreException e) {
      set(e);
      throw e;
    } catch (RuntimeException | Error e) {
      set(internalError(e));
      throw e;
    }
  }

  /** Like {@link #call}, without a result. */
  public void run(Runnable task) {
    call(() -> {
      task.run();
      return this;
    });
  }

  /** Like {@link #run}, for a task that needs the directory at its path. May wait for that. */
  public void write(Runnable task) {
    run(() -> {
      awaitInPlace.run();
      task.run();
    });
  }

  private boolean set(StoreException failure) {
    boolean isFirst = first.compareAndSet(null, failure);
    if (isFirst && DurableFiles.isDiskFull(failure)) {
      diskFull.run();
    }
    return isFirst;
  }

  private void setFatal(StoreException failure) {
    if (set(failure)) {
      fatal.accept(String.valueOf(failure.getMessage()));
    }
  }

  private static StoreException internalError(Throwable cause) {
    return new StoreException("internal error of the storage: " + cause, cause);
  }

  /** From now on every call fails, and a failure is not fatal. */
  public void close() {
    first.compareAndSet(null, new StoreException("the data directory is closed"));
  }

  /**
   * A thread for long tasks. A failed task closes the latch.
   *
   * <p>Closing the thread drops the tasks that wait, so the next process must not depend on them.
   * It does not interrupt the running task, because an interrupt would close the file that the task
   * writes to. Long tasks ask {@link #isClosed} instead.
   */
  public static final class BackgroundThread implements AutoCloseable {
    private static final int CLOSE_TIMEOUT_SECONDS = 10;

    private final FailureLatch latch;
    private final ExecutorService thread;
    private volatile boolean closed;

    public BackgroundThread(String name, FailureLatch latch) {
      this.latch = latch;
      this.thread =
          Executors.newSingleThreadExecutor(task -> {
            Thread worker = new Thread(task, name);
            worker.setDaemon(true);
            return worker;
          });
    }

    /** Runs the task after those that wait. Does nothing if the thread is closed. */
    public void run(Runnable task) {
      try {
        thread.execute(() -> runNow(task));
      } catch (RejectedExecutionException e) {
        // The directory is being closed: no caller is left.
        return;
      }
    }

    private void runNow(Runnable task) {
      if (closed) {
        return;
      }
      try {
        latch.awaitInPlace.run();
        task.run();
      } catch (StoreException e) {
        latch.setFatal(e);
      } catch (Throwable e) {
        latch.setFatal(internalError(e));
      }
    }

    /** Returns when all tasks that wait now have run. */
    public void await() {
      CompletableFuture<Boolean> reached = new CompletableFuture<>();
      run(() -> reached.complete(true));
      reached.join();
    }

    public boolean isUsable() {
      return !closed && latch.isOpen();
    }

    public boolean isClosed() {
      return closed;
    }

    @Override
    public void close() {
      closed = true;
      thread.shutdown();
      try {
        thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
