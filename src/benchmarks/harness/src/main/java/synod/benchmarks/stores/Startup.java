package synod.benchmarks.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import synod.benchmarks.Benchmark;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.Store;
import synod.benchmarks.Workload;
import synod.benchmarks.Workspace;
import synod.benchmarks.stores.Clients.Route;

/**
 * The time to the first put of five new servers, their rates at the leader right after it, and the
 * time to the first put after all of them were killed. Only one store runs at a time.
 */
final class Startup implements Benchmark {
  /** These loads take turns, so that each period has a rate for both. */
  private static final List<Workload> LOADS = List.of(Workload.PUT_1, Workload.PUT_64);

  private static final Duration PERIOD = Duration.ofSeconds(5);

  /** {@code rates}: of each turn, in their order. */
  private record Start(
      double seconds, List<Double> rates, int leaderChanges, double secondsAfterKill) {}

  @Override
  public void run(Workspace workspace, Options options) throws Exception {
    List<Contender> contenders = Contender.chosen(workspace, options);
    for (Contender contender : contenders) {
      // This warms the client library, and makes Synod's class-data archive.
      Store trial = contender.newStore();
      trial.cluster().start();
      Clients clients = new Clients(contender, trial, Route.LEADER);
      clients.turn(Workload.PUT_64, PERIOD);
      clients.close();
      trial.cluster().kill();
    }
    long periods = Math.ceilDiv(options.turn(10).toSeconds(), PERIOD.toSeconds());
    List<List<Start>> starts =
        Rounds.run(options.rounds(3), contenders, contender -> start(contender, periods));
    MarkdownTable table = MarkdownTable.print("median (range)", Contender.names(contenders));
    table.row("seconds to the first put after a start of five", cells(starts, Start::seconds));
    for (int load = 0; load < LOADS.size(); load++) {
      for (int period = 0; period < periods; period++) {
        int turn = period * LOADS.size() + load;
        table.row(
            LOADS.get(load).title + ", a second, to " + (period + 1) * PERIOD.toSeconds() + " s",
            cells(starts, start -> start.rates().get(turn)));
      }
    }
    table.row("changes of the leader", cells(starts, Start::leaderChanges));
    table.row("seconds to the first put after kill -9", cells(starts, Start::secondsAfterKill));
  }

  private static List<String> cells(List<List<Start>> starts, ToDoubleFunction<Start> figure) {
    return starts.stream().map(ofStore -> Figures.of(ofStore, figure).medianAndRange()).toList();
  }

  private static Start start(Contender contender, long periods) throws Exception {
    Store store = contender.newStore();
    double seconds = contender.start(store);
    Clients clients = new Clients(contender, store, Route.LEADER);
    List<Double> rates = new ArrayList<>();
    for (int period = 0; period < periods; period++) {
      for (Workload load : LOADS) {
        rates.add(clients.turn(load, PERIOD.dividedBy(LOADS.size())).rate());
      }
    }
    int leaderChanges = clients.leaderChanges();
    clients.close();
    store.cluster().kill();
    double secondsAfterKill = contender.start(store);
    store.cluster().kill();
    return new Start(seconds, rates, leaderChanges, secondsAfterKill);
  }
}
