package synod.benchmarks.stores;

import java.time.Duration;
import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/** The first minute of five new servers, and their next start after all of them were killed. */
final class WarmUp implements Benchmark {
  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    for (Contender contender : Contender.all(workspace, options.names("synod"))) {
      // This start loads the client's classes, and makes Synod's class-data archive.
      Store trial = contender.newStore();
      contender.start(trial);
      trial.cluster().kill();
      measure(contender);
    }
  }

  private static void measure(Contender contender) throws Exception {
    MarkdownTable table =
        MarkdownTable.print(
            "JDK " + Runtime.version().feature(), Contender.names(List.of(contender)));
    Store store = contender.newStore();
    table.row("seconds to the first put", List.of(contender.start(store)));
    Driver driver = contender.connect(store, Workload.PUT_64.clients);
    Turn first = Load.turn(store.cluster(), driver, Workload.PUT_64, Duration.ofSeconds(10));
    Turn rest = Load.turn(store.cluster(), driver, Workload.PUT_64, Duration.ofSeconds(50));
    driver.close();
    table.row("puts a second in the first ten seconds", List.of(first.rate()));
    table.row(
        "puts a second in the first minute",
        List.of((first.operations() + rest.operations()) / (first.seconds() + rest.seconds())));
    store.cluster().kill();
    table.row("seconds to the first put after kill -9", List.of(contender.start(store)));
    store.cluster().kill();
  }
}
