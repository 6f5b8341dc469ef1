package synod.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Blocks a thread until a future is done.
 *
 * <p>On a thread of a {@link ForkJoinPool}, {@link CompletableFuture#get} runs other tasks of the
 * pool while it waits. Such a task could wait for the very lock that its thread has asked for. This
 * wait runs no task, and lets the pool start a spare thread instead.
 */
final class BlockingWait implements ForkJoinPool.ManagedBlocker {
  private final CountDownLatch done = new CountDownLatch(1);
  private final long nanos;
  private boolean hasBlocked;

  private BlockingWait(long nanos) {
    this.nanos = nanos;
  }

  /** {@link Long#MAX_VALUE} means no limit. */
  @SuppressWarnings("FutureReturnValueIgnored") // the caller reads the outcome from its future
  static void await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    BlockingWait wait = new BlockingWait(nanos);
    CompletableFuture<Boolean> left = new CompletableFuture<>();
    CompletableFuture.anyOf(future, left).whenComplete((result, failure) -> wait.done.countDown());
    try {
      wait.run();
    } finally {
      left.complete(true);
    }
  }

  private void run() throws InterruptedException {
    try {
      ForkJoinPool.managedBlock(this);
    } catch (RejectedExecutionException | InterruptedException e) {
      if (hasBlocked) {
        throw e;
      }
      block(); // the pool has no spare thread left, or is shutting down
    }
  }

  @Override
  public boolean isReleasable() {
    return done.getCount() == 0;
  }

  @Override
  public boolean block() throws InterruptedException {
    hasBlocked = true;
    if (nanos == Long.MAX_VALUE) {
      done.await();
    } else {
      done.await(nanos, TimeUnit.NANOSECONDS);
    }
    return true;
  }
}
