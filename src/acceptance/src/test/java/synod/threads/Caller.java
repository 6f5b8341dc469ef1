package synod.threads;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import synod.client.HeldLock;
import synod.client.SynodClient;

/** The kinds of thread from which applications call the client. */
enum Caller {
  PLAIN_THREAD,
  POOL_OF_ONE,
  FORK_JOIN_POOL_OF_ONE,
  COMMON_POOL,
  PARALLEL_STREAM,
  CALLBACK,
  VIRTUAL_THREAD;

  /** Runs the task so many times, as concurrently as this kind allows, and waits for all. */
  void run(int times, Runnable task, SynodClient client) throws Exception {
    switch (this) {
      case PLAIN_THREAD -> fanOut(times, task, Executors.newCachedThreadPool());
      case POOL_OF_ONE -> fanOut(times, task, Executors.newSingleThreadExecutor());
      case FORK_JOIN_POOL_OF_ONE -> fanOut(times, task, new ForkJoinPool(1));
      case COMMON_POOL -> fanOut(times, task, ForkJoinPool.commonPool());
      case PARALLEL_STREAM ->
          PLAIN_THREAD.run(
              1, () -> IntStream.range(0, times).parallel().forEach(i -> task.run()), client);
      case CALLBACK -> inCallbacks(times, task, client);
      case VIRTUAL_THREAD -> fanOut(times, task, Executors.newVirtualThreadPerTaskExecutor());
    }
  }

  /** One task starts the others, so a fork-join pool has them in the queue of one thread. */
  private static void fanOut(int times, Runnable task, ExecutorService pool) throws Exception {
    try {
      CompletableFuture.completedFuture(task)
          .thenComposeAsync(same -> all(times, () -> CompletableFuture.runAsync(same, pool)), pool)
          .get();
    } finally {
      pool.shutdown();
    }
  }

  /** Each future waits for a lock, so it cannot be complete before it has its continuation. */
  private static void inCallbacks(int times, Runnable task, SynodClient client) throws Exception {
    var gate = client.lock("gate", Duration.ofHours(1));
    HeldLock closed = gate.acquire().get();
    var ended = all(times, () -> gate.acquire().thenAccept(HeldLock::close).thenRun(task));
    closed.close();
    ended.get();
  }

  private static CompletableFuture<Void> all(int times, Supplier<CompletableFuture<?>> start) {
    return CompletableFuture.allOf(
        Stream.generate(start).limit(times).toArray(CompletableFuture<?>[]::new));
  }
}
