package synod.benchmarks.stores;

import java.util.ArrayList;
import java.util.List;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Figures;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/** The time to the first put: of five new servers, and after all of them were killed under load. */
final class Startup implements Benchmark {
  private record Start(double seconds, double secondsAfterKill) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Contender> contenders = Contender.chosen(workspace, options);
    List<String> times = new ArrayList<>();
    List<String> timesAfterKill = new ArrayList<>();
    for (Contender contender : contenders) {
      // This start loads the client's classes, and makes Synod's class-data archive.
      Store trial = contender.newStore();
      contender.start(trial);
      trial.cluster().kill();
      List<Start> starts = new ArrayList<>();
      while (starts.size() < options.rounds(3)) {
        starts.add(start(contender, options));
      }
      times.add(Figures.of(starts, Start::seconds).range());
      timesAfterKill.add(Figures.of(starts, Start::secondsAfterKill).range());
    }
    MarkdownTable table =
        MarkdownTable.print("seconds to the first put", Contender.names(contenders));
    table.row("after a start of five", times);
    table.row("after kill -9 of all five", timesAfterKill);
  }

  private static Start start(Contender contender, Options options) throws Exception {
    Store store = contender.newStore();
    double seconds = contender.start(store);
    Driver driver = contender.connect(store, Workload.PUT_64.clients);
    Load.turn(store.cluster(), driver, Workload.PUT_64, options.turn(5));
    driver.close();
    store.cluster().kill();
    double secondsAfterKill = contender.start(store);
    store.cluster().kill();
    return new Start(seconds, secondsAfterKill);
  }
}
