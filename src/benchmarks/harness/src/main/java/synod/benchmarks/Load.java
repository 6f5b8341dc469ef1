package synod.benchmarks;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import synod.benchmarks.Store.Driver;

/** Clients in a closed loop: each starts its next operation when the last one has ended. */
public final class Load {
  private static final List<byte[]> KEYS =
      IntStream.range(0, Workload.KEYS).mapToObj(Workload::key).toList();
  private static final int VALUES = 64;
  private static final Executor AFTER_A_FAILURE =
      CompletableFuture.delayedExecutor(5, MILLISECONDS);
  private static final int STOP_SECONDS = 60;

  private final Driver driver;
  private final Workload workload;
  private final Duration timeout;
  private final List<byte[]> values;
  private final CountDownLatch stopped;
  private final Recorder latencies = new Recorder(3);
  private final LongAdder failures = new LongAdder();
  private final AtomicLong lastSuccess = new AtomicLong(System.nanoTime());
  private final AtomicLong longestGap = new AtomicLong();
  private volatile boolean stopping;

  /** What happens while a load is measured. */
  public interface Period {
    void pass() throws Exception;
  }

  private Load(Driver driver, Workload workload, Duration timeout) {
    this.driver = driver;
    this.workload = workload;
    this.timeout = timeout;
    this.values = Stream.generate(() -> randomBytes(workload.valueBytes)).limit(VALUES).toList();
    this.stopped = new CountDownLatch(workload.clients);
  }

  public static Load start(Driver driver, Workload workload) {
    return start(driver, workload, Duration.ZERO);
  }

  /** With a timeout other than zero, a client gives an operation up, and starts another. */
  public static Load start(Driver driver, Workload workload, Duration timeout) {
    Load load = new Load(driver, workload, timeout);
    IntStream.range(0, workload.clients).forEach(load::loop);
    return load;
  }

  /** Starts a load, measures it for this time, and stops it. */
  public static Turn turn(Cluster cluster, Driver driver, Workload workload, Duration length)
      throws Exception {
    Load load = start(driver, workload);
    Turn turn = load.measure(cluster, () -> Thread.sleep(length.toMillis()));
    load.stop();
    return turn;
  }

  public Turn measure(Cluster cluster, Period period) throws Exception {
    ResourceUsage before = cluster.usage();
    failures.reset();
    latencies.reset();
    long start = System.nanoTime();
    period.pass();
    Histogram measured = latencies.getIntervalHistogram();
    double seconds = (System.nanoTime() - start) / 1e9;
    return new Turn(
        seconds, measured.getTotalCount(), failures.sum(), measured, cluster.usage().since(before));
  }

  /** The longest time in which no client had a success. Throws if that time has not ended. */
  public Duration longestGap(Period period) throws Exception {
    longestGap.set(0);
    period.pass();
    long longest = longestGap.get();
    if (System.nanoTime() - lastSuccess.get() > longest) {
      throw new IOException("the store has not come back: try more --seconds");
    }
    return Duration.ofNanos(longest);
  }

  /** Waits for the operations in flight, so that they do not load the next turn. */
  public void stop() throws IOException, InterruptedException {
    stopping = true;
    if (!stopped.await(STOP_SECONDS, SECONDS)) {
      throw new IOException(stopped.getCount() + " operations have no answer");
    }
  }

  // The callbacks handle both outcomes, and nothing waits for them.
  @SuppressWarnings("FutureReturnValueIgnored")
  private void loop(int client) {
    while (!stopping) {
      long start = System.nanoTime();
      // An answer after the timeout is a success of the store as well.
      CompletableFuture<Void> operation = send(client).thenRun(() -> succeeded(start)).copy();
      if (operation.isDone() && !operation.isCompletedExceptionally()) {
        continue; // A callback would run at once, and the stack would grow.
      }
      if (!timeout.isZero()) {
        operation.orTimeout(timeout.toMillis(), MILLISECONDS);
      }
      operation.whenComplete((nothing, failure) -> {
        if (failure == null) {
          loop(client);
        } else {
          failures.increment();
          AFTER_A_FAILURE.execute(() -> loop(client));
        }
      });
      return;
    }
    stopped.countDown();
  }

  private CompletableFuture<?> send(int client) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    byte[] key = KEYS.get(random.nextInt(KEYS.size()));
    try {
      return random.nextInt(100) < workload.percentOfGets
          ? driver.get(client, key)
          : driver.put(client, key, values.get(random.nextInt(VALUES)));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void succeeded(long start) {
    long now = System.nanoTime();
    latencies.recordValue(now - start);
    longestGap.accumulateAndGet(now - lastSuccess.getAndAccumulate(now, Math::max), Math::max);
  }

  /** Random bytes, since a store may compress others. */
  public static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    ThreadLocalRandom.current().nextBytes(bytes);
    return bytes;
  }
}
