package synod.benchmarks.stores;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Rounds;
import synod.benchmarks.Store;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;
import synod.benchmarks.stores.Clients.Route;

/**
 * Warm stores take turns, each with its clients at the leader and spread over the servers. The last
 * store is compared with the best rate that another one has on either route.
 */
final class Throughput {
  private static final double MAX_STOLEN_CORES = 0.1;
  private static final int MAX_REPEATS = 3;
  private static final int WARM_UP_PASSES = 4;

  private final List<Contender> contenders;
  private final Options options;
  private final List<Clients> columns = new ArrayList<>();
  private final Map<Workload, List<Round>> results = new EnumMap<>(Workload.class);

  /** One turn of each column. */
  private record Round(List<Turn> turns) {
    double stolenCores() {
      return Figures.of(turns, Turn::stolenCores).max();
    }

    List<Double> rates() {
      return turns.stream().map(Turn::rate).toList();
    }
  }

  /** The rate of one column, divided by the best rate among other columns. */
  private record Comparison(String title, int column, List<Integer> others) {
    double ratio(List<Double> rates) {
      return rates.get(column) / Figures.of(others, rates::get).max();
    }
  }

  Throughput(List<Contender> contenders, Options options) {
    this.contenders = contenders;
    this.options = options;
  }

  void run(List<Workload> workloads, List<Route> routes) throws Exception {
    for (Contender contender : contenders) {
      columns.addAll(startAndWarmUp(contender, workloads, routes));
    }
    List<String> titles = new ArrayList<>(titles());
    for (Comparison comparison : comparisons()) {
      titles.add(columns.get(comparison.column()).title() + " to " + comparison.title());
      titles.add("in single rounds");
    }
    titles.add("most stolen cores");
    MarkdownTable rates = MarkdownTable.print("operations a second", titles);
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
    MarkdownTable.print("since the start", titles())
        .row("changes of the leader", Rounds.one(0, columns, Clients::leaderChanges));
  }

  private List<String> titles() {
    return columns.stream().map(Clients::title).toList();
  }

  private List<Clients> startAndWarmUp(
      Contender contender, List<Workload> workloads, List<Route> routes) throws Exception {
    Store store = contender.newStore();
    store.cluster().start();
    List<Clients> own = new ArrayList<>();
    for (Route route : store.alwaysUsesLeader() ? List.of(Route.LEADER) : routes) {
      own.add(new Clients(contender, store, route));
    }
    own.getFirst().fill();
    // Each load and route makes a JVM compile other code, so the warm-up goes through all of them.
    Duration each = options.warmUp(120).dividedBy((long) WARM_UP_PASSES * workloads.size());
    for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
      for (Workload workload : workloads) {
        own.get(pass % own.size()).turn(workload, each);
      }
    }
    return own;
  }

  private Round undisturbedRound(int number, Workload workload) throws Exception {
    for (int repeats = 0; ; repeats++) {
      Round round =
          new Round(Rounds.one(number, columns, column -> column.turn(workload, options.turn(4))));
      if (round.stolenCores() <= MAX_STOLEN_CORES || repeats == MAX_REPEATS) {
        return round;
      }
    }
  }

  /** Compares each route of the last store with the best other store, and with its own baseline. */
  private List<Comparison> comparisons() {
    Contender last = contenders.getLast();
    List<Integer> rivals =
        columnsOf(column -> !column.contender().equals(last) && !column.contender().isBaseline());
    List<Comparison> comparisons = new ArrayList<>();
    for (int own : columnsOf(column -> column.contender().equals(last))) {
      comparisons.add(new Comparison("the best other", own, rivals));
      comparisons.add(new Comparison("the baseline", own, baselineOf(columns.get(own))));
    }
    comparisons.removeIf(comparison -> comparison.others().isEmpty());
    return comparisons;
  }

  private List<Integer> baselineOf(Clients own) {
    return columnsOf(column ->
        column.contender().isBaselineOf(own.contender()) && column.route() == own.route());
  }

  private List<Integer> columnsOf(Predicate<Clients> condition) {
    return IntStream.range(0, columns.size())
        .filter(column -> condition.test(columns.get(column)))
        .boxed()
        .toList();
  }

  private List<Object> rateCells(List<Round> rounds) {
    List<Double> means = ofEachColumn(rounds, turns -> Figures.of(turns, Turn::rate).mean());
    List<Object> cells = new ArrayList<>(means);
    for (Comparison comparison : comparisons()) {
      cells.add(comparison.ratio(means));
      cells.add(Figures.of(rounds, round -> comparison.ratio(round.rates())).range());
    }
    cells.add(Figures.of(rounds, Round::stolenCores).max());
    return cells;
  }

  private void print(String title, Function<List<Turn>, Number> figure) {
    MarkdownTable table = MarkdownTable.print(title, titles());
    results.forEach((workload, rounds) -> table.row(workload.title, ofEachColumn(rounds, figure)));
  }

  private <T> List<T> ofEachColumn(List<Round> rounds, Function<List<Turn>, T> figure) {
    return IntStream.range(0, columns.size())
        .mapToObj(column -> rounds.stream().map(round -> round.turns().get(column)).toList())
        .map(figure)
        .toList();
  }
}
