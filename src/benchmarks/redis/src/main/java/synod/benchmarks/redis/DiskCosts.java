package synod.benchmarks.redis;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/** How many bytes a replica writes, and how long clients wait while snapshots are written. */
final class DiskCosts implements Benchmark {
  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    for (Checkout checkout : workspace.checkouts()) {
      measure(new SynodStore(workspace, checkout), workspace, options);
    }
  }

  private static void measure(SynodStore synod, Workspace workspace, Options options)
      throws Exception {
    synod.start();
    Cluster cluster = synod.cluster();
    Driver driver = synod.connect(Workload.PUT_64.clients, Cluster.ALL);
    MarkdownTable table = MarkdownTable.print("what", List.of(synod.title()));

    Load.turn(cluster, driver, Workload.PUT_64, options.warmUp(90));
    Turn large = Load.turn(cluster, driver, Workload.LARGE_PUT_64, options.turn(20));
    double bytesPut = (double) large.operations() * Workload.LARGE_PUT_64.valueBytes;
    table.row("bytes written for a byte put", List.of(large.usage().writtenBytes() / bytesPut));

    synod.call(0, "FLUSHALL");
    RedisTools.fill(workspace, synod, options.keys(RedisTools.KEYS));
    Load load = Load.start(driver, Workload.PUT_64);
    Turn before = load.measure(cluster, () -> Thread.sleep(options.turn(4).toMillis()));
    Turn during = load.measure(cluster, () -> snapshotAll(synod));
    load.stop();
    table.row("ms for the longest put before the snapshots", List.of(before.latencyMs(100)));
    table.row("ms for the longest put during the snapshots", List.of(during.latencyMs(100)));
    driver.close();
    cluster.kill();
  }

  private static void snapshotAll(Servers servers) throws Exception {
    List<Callable<String>> snapshots =
        IntStream.range(0, Cluster.SIZE)
            .<Callable<String>>mapToObj(server -> () -> servers.call(server, "SYNOD", "SNAPSHOT"))
            .toList();
    ExecutorService threads = Executors.newCachedThreadPool();
    for (Future<String> snapshot : threads.invokeAll(snapshots)) {
      snapshot.get();
    }
    threads.shutdown();
  }
}
