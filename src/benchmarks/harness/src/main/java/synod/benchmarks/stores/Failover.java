package synod.benchmarks.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/**
 * The longest time without a put when the leader's process is killed. Its sockets close at once, so
 * the others notice this sooner than a power cut or a partition.
 */
final class Failover implements Benchmark {
  private static final Duration TIMEOUT_OF_A_PUT = Duration.ofMillis(500);

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Contender> contenders = Contender.chosen(workspace, options);
    List<String> cells = new ArrayList<>();
    for (Contender contender : contenders) {
      Store store = contender.newStore();
      store.cluster().start();
      List<Double> gaps = new ArrayList<>();
      while (gaps.size() < options.rounds(3)) {
        gaps.add(killLeader(contender, store, options).toNanos() / 1e9);
      }
      store.cluster().kill();
      cells.add(Figures.of(gaps).medianAndRange());
    }
    MarkdownTable.print("the leader is killed", Contender.names(contenders))
        .row("longest time without a put, seconds", cells);
  }

  private static Duration killLeader(Contender contender, Store store, Options options)
      throws Exception {
    Driver driver = contender.connect(store, Workload.PUT_16.clients, Cluster.ALL);
    Load load = Load.start(driver, Workload.PUT_16, TIMEOUT_OF_A_PUT);
    // The leader of the last round catches up meanwhile.
    Thread.sleep(options.warmUp(15).toMillis());
    int leader = store.cluster().await(driver::leader);
    Duration gap =
        load.longestGap(() -> {
          store.cluster().kill(leader);
          Thread.sleep(options.turn(20).toMillis());
        });
    load.stop();
    driver.close();
    store.cluster().start(leader);
    return gap;
  }
}
