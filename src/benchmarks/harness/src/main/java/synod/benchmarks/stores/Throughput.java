package synod.benchmarks.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.Load;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;

/** Warm stores take turns. The last store is compared with the best of the others. */
final class Throughput {
  private static final double MAX_STOLEN_CORES = 0.1;
  private static final int MAX_REPEATS = 3;
  private static final int WARM_UP_PASSES = 3;

  private final List<Contender> contenders;
  private final Options options;
  private final List<Running> stores = new ArrayList<>();
  private final Map<Workload, List<Round>> results = new EnumMap<>(Workload.class);

  private record Running(Cluster cluster, Driver driver) {
    Turn turn(Workload workload, Duration length) throws Exception {
      return Load.turn(cluster, driver, workload, length);
    }
  }

  /** One turn of each store. */
  private record Round(List<Turn> turns) {
    double stolenCores() {
      return Figures.of(turns, Turn::stolenCores).max();
    }

    List<Double> rates() {
      return turns.stream().map(Turn::rate).toList();
    }
  }

  /** The rate of the last store, divided by the best rate among the stores at these positions. */
  private record Comparison(String title, List<Integer> others) {
    double ratio(List<Double> rates) {
      return rates.getLast() / Figures.of(others, rates::get).max();
    }
  }

  Throughput(List<Contender> contenders, Options options) {
    this.contenders = contenders;
    this.options = options;
  }

  void run(List<Workload> workloads) throws Exception {
    for (Contender contender : contenders) {
      stores.add(startAndWarmUp(contender, workloads));
    }
    List<String> columns = new ArrayList<>(Contender.names(contenders));
    String last = columns.getLast();
    for (Comparison comparison : comparisons()) {
      columns.add(last + " to " + comparison.title());
      columns.add("in single rounds");
    }
    columns.add("most stolen cores");
    MarkdownTable rates = MarkdownTable.print("operations a second", columns);
    for (Workload workload : workloads) {
      List<Round> rounds = new ArrayList<>();
      while (rounds.size() < options.rounds(5)) {
        rounds.add(undisturbedRound(rounds.size(), workload));
      }
      results.put(workload, rounds);
      rates.row(workload.title, rateCells(rounds));
    }
    print("99th percentile in ms", turns -> Figures.of(turns, t -> t.latencyMs(99)).median());
    print("CPU of all servers in µs", turns -> Figures.of(turns, Turn::cpuMicros).mean());
    print("MB of a server", turns -> Figures.of(turns, t -> t.usage().residentMb()).mean());
    print("failed operations", turns -> turns.stream().mapToLong(Turn::failures).sum());
  }

  private Running startAndWarmUp(Contender contender, List<Workload> workloads) throws Exception {
    Store store = contender.newStore();
    store.cluster().start();
    Driver driver = contender.connect(store, Workload.PUT_256.clients);
    Contender.fill(driver);
    Running running = new Running(store.cluster(), driver);
    // Each load makes a JVM compile other code, so the warm-up goes through all of them.
    Duration each = options.warmUp(120).dividedBy((long) WARM_UP_PASSES * workloads.size());
    for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
      for (Workload workload : workloads) {
        running.turn(workload, each);
      }
    }
    return running;
  }

  private Round undisturbedRound(int number, Workload workload) throws Exception {
    for (int repeats = 0; ; repeats++) {
      Round round =
          new Round(Rounds.one(number, stores, store -> store.turn(workload, options.turn(4))));
      if (round.stolenCores() <= MAX_STOLEN_CORES || repeats == MAX_REPEATS) {
        return round;
      }
    }
  }

  /** Compares the last store with the best other one, and with its own baseline. */
  private List<Comparison> comparisons() {
    int last = contenders.size() - 1;
    List<Integer> rivals =
        IntStream.range(0, last).filter(i -> !contenders.get(i).isBaseline()).boxed().toList();
    List<Comparison> comparisons = new ArrayList<>();
    if (!rivals.isEmpty()) {
      comparisons.add(new Comparison("the best other", rivals));
    }
    if (last > 0 && contenders.get(last - 1).isBaseline()) {
      comparisons.add(new Comparison("the baseline", List.of(last - 1)));
    }
    return comparisons;
  }

  private List<Object> rateCells(List<Round> rounds) {
    List<Double> means = ofEachStore(rounds, turns -> Figures.of(turns, Turn::rate).mean());
    List<Object> cells = new ArrayList<>(means);
    for (Comparison comparison : comparisons()) {
      cells.add(comparison.ratio(means));
      cells.add(Figures.of(rounds, round -> comparison.ratio(round.rates())).range());
    }
    cells.add(Figures.of(rounds, Round::stolenCores).max());
    return cells;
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
