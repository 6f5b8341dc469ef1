package synod.benchmarks.locks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import synod.benchmarks.locks.Recipes.Step;

/** Six clients of one library, and the measurements of its {@link Recipes}. Times are in ms. */
final class RecipeUsers implements AutoCloseable {
  static final int CLIENTS = 6;

  private final List<Recipes> clients = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  interface Connector {
    Recipes connect(int client) throws Exception;
  }

  /** Takes something, and returns its release. */
  interface Use {
    Step of(Recipes client) throws Exception;
  }

  RecipeUsers(Connector connector) throws Exception {
    while (clients.size() < CLIENTS) {
      clients.add(connector.connect(clients.size()));
    }
  }

  /** The median time to take and release. Each client has a turn, since one may be nearer. */
  double alone(Use use, Duration length) throws Exception {
    Histogram times = new Histogram(3);
    for (Recipes client : clients) {
      long end = System.nanoTime() + length.toNanos() / CLIENTS;
      for (long start = System.nanoTime(); start < end; start = System.nanoTime()) {
        use.of(client).run();
        times.recordValue(System.nanoTime() - start);
      }
    }
    return median(times);
  }

  /** The median time from a release until the next client, which waits for it, goes on. */
  double handOver(Use hold, Use await, Duration length) throws Exception {
    Histogram times = new Histogram(3);
    long end = System.nanoTime() + length.toNanos();
    for (int owner = 0; System.nanoTime() < end; owner = (owner + 1) % CLIENTS) {
      Step release = hold.of(clients.get(owner));
      Recipes next = clients.get((owner + 1) % CLIENTS);
      Future<Long> arrival =
          threads.submit(() -> {
            Step itsRelease = await.of(next);
            long now = System.nanoTime();
            itsRelease.run();
            return now;
          });
      Thread.sleep(ThreadLocalRandom.current().nextInt(10, 30));
      long released = System.nanoTime();
      release.run();
      times.recordValue(arrival.get() - released);
    }
    return median(times);
  }

  /** Runs a measurement while one client keeps all permits but one. */
  double withOnePermitOf(String semaphore, Callable<Double> measurement) throws Exception {
    List<Step> releases = new ArrayList<>();
    while (releases.size() < Recipes.PERMITS - 1) {
      releases.add(clients.getFirst().acquirePermit(semaphore));
    }
    double result = measurement.call();
    for (Step release : releases) {
      release.run();
    }
    return result;
  }

  /** How often each thread has had a permit, which it keeps for {@code holdMs}. */
  record Turns(IntSummaryStatistics ofThreads, double msOfEach) {}

  /** The threads share the clients. The count begins when each of them has had a permit. */
  Turns compete(int count, long holdMs, Duration length) throws Exception {
    AtomicIntegerArray turns = new AtomicIntegerArray(count);
    CountDownLatch queued = new CountDownLatch(count);
    AtomicBoolean isOver = new AtomicBoolean();
    List<Future<?>> running = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int thread = i;
      running.add(
          threads.submit(() -> {
            while (!isOver.get()) {
              Step release = clients.get(thread % CLIENTS).acquirePermit("contended");
              if (turns.getAndIncrement(thread) == 0) {
                queued.countDown();
              }
              Thread.sleep(holdMs);
              release.run();
            }
            return null;
          }));
    }
    queued.await();
    int[] before = IntStream.range(0, count).map(turns::get).toArray();
    Thread.sleep(length);
    var counted = IntStream.range(0, count).map(i -> turns.get(i) - before[i]).summaryStatistics();
    isOver.set(true);
    for (Future<?> thread : running) {
      thread.get();
    }
    return new Turns(counted, length.toNanos() / 1e6 / counted.getSum());
  }

  private static double median(Histogram nanos) {
    return nanos.getValueAtPercentile(50) / 1e6;
  }

  @Override
  public void close() {
    threads.shutdown();
    clients.forEach(Recipes::close);
  }
}
