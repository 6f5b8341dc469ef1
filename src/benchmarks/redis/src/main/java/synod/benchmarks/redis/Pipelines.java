package synod.benchmarks.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.HdrHistogram.Histogram;
import synod.benchmarks.ResourceUsage;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;

/**
 * A load in which each connection sends a pipeline, and waits for its replies before the next.
 *
 * @param depth the operations in one pipeline
 */
record Pipelines(Shape shape, int connections, int depth) {
  /** With the primary, they are a majority of five. */
  private static final String REPLICAS = "2";

  String title() {
    return shape.name().toLowerCase(Locale.ROOT) + ", " + connections + " x " + depth;
  }

  /** The latencies are those of whole pipelines. An error reply ends the benchmark. */
  Turn run(Servers servers, int server, Duration length) throws Exception {
    String sha = servers.call(server, "SCRIPT", "LOAD", Shape.LIMITER_SCRIPT);
    boolean waitsForReplicas = servers instanceof RedisServers && shape != Shape.GET;
    List<Callable<Histogram>> loops = new ArrayList<>();
    while (loops.size() < connections) {
      BlockingClient client = servers.open(server);
      loops.add(() -> loop(client, sha, waitsForReplicas, length));
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    Histogram latencies = new Histogram(3);
    ResourceUsage before = servers.cluster().usage();
    long start = System.nanoTime();
    List<Future<Histogram>> ended = threads.invokeAll(loops);
    double seconds = (System.nanoTime() - start) / 1e9;
    ResourceUsage usage = servers.cluster().usage().since(before);
    threads.shutdown();
    for (Future<Histogram> loop : ended) {
      latencies.add(loop.get());
    }
    return new Turn(seconds, latencies.getTotalCount() * depth, 0, latencies, usage);
  }

  private Histogram loop(
      BlockingClient client, String sha, boolean waitsForReplicas, Duration length) {
    Histogram latencies = new Histogram(3);
    long end = System.nanoTime() + length.toNanos();
    try (client) {
      for (long start = System.nanoTime(); start < end; start = System.nanoTime()) {
        for (int position = 0; position < depth; position++) {
          shape.send(client, ThreadLocalRandom.current().nextInt(Workload.KEYS), position, sha);
        }
        if (waitsForReplicas) {
          waitForReplicas(client);
        }
        client.receive();
        latencies.recordValue(System.nanoTime() - start);
      }
    }
    return latencies;
  }

  private void waitForReplicas(BlockingClient client) {
    if (connections > 1) {
      client.send("WAITAOF", "1", REPLICAS, "0");
    } else {
      // Without other writers, replicas report a sync only once a second. WAIT promises less.
      client.send("WAIT", REPLICAS, "0");
    }
  }
}
