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
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/** Five servers start on empty directories: the time to the first put, and the rate after it. */
final class Startup implements Benchmark {
  private record Start(double seconds, Turn firstTurn) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Contender> contenders = Contender.chosen(workspace, options);
    List<String> times = new ArrayList<>();
    List<Double> rates = new ArrayList<>();
    for (Contender contender : contenders) {
      // This start loads the client's classes, and makes Synod's class-data archive.
      start(contender, options);
      List<Start> starts = new ArrayList<>();
      while (starts.size() < options.rounds(3)) {
        starts.add(start(contender, options));
      }
      times.add(Figures.of(starts, Start::seconds).range());
      rates.add(Figures.of(starts, start -> start.firstTurn().rate()).median());
    }
    MarkdownTable table = MarkdownTable.print("after a start", Contender.names(contenders));
    table.row("seconds to the first put", times);
    table.row("puts a second of 64 clients, median", rates);
  }

  private static Start start(Contender contender, Options options) throws Exception {
    Store store = contender.newStore();
    double seconds = contender.start(store);
    Driver driver = contender.connect(store, Workload.PUT_64.clients);
    Turn turn = Load.turn(store.cluster(), driver, Workload.PUT_64, options.turn(10));
    driver.close();
    store.cluster().kill();
    return new Start(seconds, turn);
  }
}
