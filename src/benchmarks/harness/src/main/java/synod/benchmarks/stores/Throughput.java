package synod.benchmarks.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;

/**
 * Each store has a first turn while it is young. Then the warm stores take turns. The last store is
 * compared with the best of the others.
 */
final class Throughput {
  private static final double MOST_STOLEN_CORES = 0.1;
  private static final int MOST_REPEATS = 3;
  private static final Duration YOUTH = Duration.ofSeconds(10);

  private final List<Contender> contenders;
  private final Options options;
  private final List<Running> stores = new ArrayList<>();
  private final Map<Workload, List<Round>> results = new EnumMap<>(Workload.class);

  /** {@code young}: its first turn, which begins with its first put. */
  private record Running(Cluster cluster, Driver driver, Turn young) {
    Turn turn(Workload workload, Duration length) throws Exception {
      return Load.turn(cluster, driver, workload, length);
    }
  }

  /** One turn of each store. */
  private record Round(List<Turn> turns) {
    double stolenCores() {
      return Figures.of(turns, Turn::stolenCores).max();
    }
  }

  Throughput(List<Contender> contenders, Options options) {
    this.contenders = contenders;
    this.options = options;
  }

  void run(List<Workload> workloads) throws Exception {
    for (Contender contender : contenders) {
      stores.add(startAndWarmUp(contender));
    }
    List<String> columns = new ArrayList<>(Contender.names(contenders));
    if (stores.size() > 1) {
      columns.add(columns.get(columns.size() - 1) + " to the best other");
      columns.add("in single rounds");
    }
    columns.add("most stolen cores");
    MarkdownTable rates = MarkdownTable.print("operations a second", columns);
    Round young = new Round(stores.stream().map(Running::young).toList());
    rates.row(Workload.PUT_64.title + ", young", rateCells(List.of(young)));
    for (Workload workload : workloads) {
      List<Round> rounds = new ArrayList<>();
      while (rounds.size() < options.rounds(5)) {
        rounds.add(undisturbedRound(workload));
      }
      results.put(workload, rounds);
      rates.row(workload.title, rateCells(rounds));
    }
    print("99th percentile in ms", turns -> Figures.of(turns, t -> t.latencyMs(99)).median());
    print("CPU of all servers in µs", turns -> Figures.of(turns, Turn::cpuMicros).mean());
    print("MB of a server", turns -> Figures.of(turns, t -> t.usage().residentMb()).mean());
    print("failed operations", turns -> turns.stream().mapToLong(Turn::failures).sum());
  }

  private Running startAndWarmUp(Contender contender) throws Exception {
    Store store = contender.newStore();
    store.cluster().start();
    Driver driver = contender.connect(store, Workload.PUT_256.clients);
    Turn young = Load.turn(store.cluster(), driver, Workload.PUT_64, YOUTH);
    Contender.fill(driver);
    Running running = new Running(store.cluster(), driver, young);
    running.turn(Workload.MIXED_64, options.warmUp(90));
    return running;
  }

  private Round undisturbedRound(Workload workload) throws Exception {
    for (int repeats = 0; ; repeats++) {
      List<Turn> turns = new ArrayList<>();
      for (Running store : stores) {
        turns.add(store.turn(workload, options.turn(4)));
      }
      Round round = new Round(turns);
      if (round.stolenCores() <= MOST_STOLEN_CORES || repeats == MOST_REPEATS) {
        return round;
      }
    }
  }

  private List<Object> rateCells(List<Round> rounds) {
    List<Double> means = ofEachStore(rounds, turns -> Figures.of(turns, Turn::rate).mean());
    List<Object> cells = new ArrayList<>(means);
    if (stores.size() > 1) {
      ToDoubleFunction<Round> ratio = r -> ratio(r.turns().stream().map(Turn::rate).toList());
      cells.add(ratio(means));
      cells.add(Figures.of(rounds, ratio).range());
    }
    cells.add(Figures.of(rounds, Round::stolenCores).max());
    return cells;
  }

  private static double ratio(List<Double> rates) {
    int last = rates.size() - 1;
    return rates.get(last) / Figures.of(rates.subList(0, last)).max();
  }

  private void print(String title, Function<List<Turn>, Number> figure) {
    MarkdownTable table = MarkdownTable.print(title, Contender.names(contenders));
    results.forEach((workload, rounds) -> table.row(workload.title, ofEachStore(rounds, figure)));
  }

  private <T> List<T> ofEachStore(List<Round> rounds, Function<List<Turn>, T> figure) {
    return IntStream.range(0, stores.size())
        .mapToObj(store -> rounds.stream().map(round -> round.turns().get(store)).toList())
        .map(figure)
        .toList();
  }
}
