package synod.benchmarks.redis;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * How long some work took, and the longest wait of a client that wrote every 10 ms beside it.
 *
 * @param seconds of the work
 */
record WaitProbe(double seconds, double longestMs) {
  static final String KEY = "probe";
  static final String VALUE = "x";

  private static final int PAUSE_MS = 10;

  /** An error reply to the client fails the benchmark. */
  static WaitProbe beside(Servers servers, int server, Callable<?> work) throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    try (BlockingClient client = servers.open(server)) {
      FutureTask<Long> longest = new FutureTask<>(() -> longestNanos(client, isDone));
      new Thread(longest, "probe").start();
      long began = System.nanoTime();
      try {
        work.call();
      } finally {
        isDone.set(true);
      }
      return new WaitProbe((System.nanoTime() - began) / 1e9, longest.get() / 1e6);
    }
  }

  private static long longestNanos(BlockingClient client, AtomicBoolean isDone)
      throws InterruptedException {
    long longest = 0;
    while (!isDone.get()) {
      long began = System.nanoTime();
      client.call("SET", KEY, VALUE);
      longest = Math.max(longest, System.nanoTime() - began);
      Thread.sleep(PAUSE_MS);
    }
    return longest;
  }
}
