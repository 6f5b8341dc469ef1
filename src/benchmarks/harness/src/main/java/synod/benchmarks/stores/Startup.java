package synod.benchmarks.stores;

import java.util.List;
import java.util.function.ToDoubleFunction;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Figures;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;

/**
 * The time to the first put of five new servers, their rate right after it, and the time to the
 * first put after all of them were killed. Only one store runs at a time.
 */
final class Startup implements Benchmark {
  private record Start(double seconds, double youngRate, double secondsAfterKill) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Contender> contenders = Contender.chosen(workspace, options);
    for (Contender contender : contenders) {
      // This start loads the client's classes, and makes Synod's class-data archive.
      Store trial = contender.newStore();
      contender.start(trial);
      trial.cluster().kill();
    }
    List<List<Start>> starts =
        Rounds.run(options.rounds(3), contenders, contender -> start(contender, options));
    MarkdownTable table = MarkdownTable.print("median (range)", Contender.names(contenders));
    table.row("seconds to the first put after a start of five", cells(starts, Start::seconds));
    table.row("puts a second right after it, 64 clients", cells(starts, Start::youngRate));
    table.row("seconds to the first put after kill -9", cells(starts, Start::secondsAfterKill));
  }

  private static List<String> cells(List<List<Start>> starts, ToDoubleFunction<Start> figure) {
    return starts.stream().map(ofStore -> Figures.of(ofStore, figure).medianAndRange()).toList();
  }

  private static Start start(Contender contender, Options options) throws Exception {
    Store store = contender.newStore();
    double seconds = contender.start(store);
    Driver driver = contender.connect(store, Workload.PUT_64.clients);
    Turn young = Load.turn(store.cluster(), driver, Workload.PUT_64, options.turn(10));
    driver.close();
    store.cluster().kill();
    double secondsAfterKill = contender.start(store);
    store.cluster().kill();
    return new Start(seconds, young.rate(), secondsAfterKill);
  }
}
