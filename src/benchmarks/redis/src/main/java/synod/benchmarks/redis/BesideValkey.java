package synod.benchmarks.redis;

import static synod.benchmarks.redis.Shape.GET;
import static synod.benchmarks.redis.Shape.JOB;
import static synod.benchmarks.redis.Shape.LIMITER;
import static synod.benchmarks.redis.Shape.MIXED;
import static synod.benchmarks.redis.Shape.SESSION;
import static synod.benchmarks.redis.Shape.SET;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import synod.benchmarks.Checkout;
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
import synod.benchmarks.Rounds;
import synod.benchmarks.Turn;
import synod.benchmarks.Workspace;

/**
 * Five replicas beside a Valkey with four replicas, which is as durable as Valkey can be. Valkey's
 * reads wait for no replica, and may see a write that is lost later.
 */
final class BesideValkey {
  private static final List<Pipelines> ON_ONE_HOST =
      List.of(
          new Pipelines(SET, 1, 1),
          new Pipelines(GET, 1, 1),
          new Pipelines(SET, 64, 1),
          new Pipelines(GET, 64, 1),
          new Pipelines(SET, 64, 16),
          new Pipelines(GET, 64, 16),
          new Pipelines(MIXED, 1, 64),
          new Pipelines(SESSION, 64, 1),
          new Pipelines(LIMITER, 64, 1),
          new Pipelines(JOB, 64, 1));

  private static final List<Pipelines> IN_ZONES =
      List.of(
          new Pipelines(SET, 1, 1),
          new Pipelines(GET, 1, 1),
          new Pipelines(SET, 64, 1),
          new Pipelines(GET, 64, 1),
          new Pipelines(SESSION, 1, 1),
          new Pipelines(LIMITER, 1, 64),
          new Pipelines(MIXED, 1, 64));

  private static final List<Pipelines> WHILE_YOUNG =
      List.of(new Pipelines(SET, 1, 1), new Pipelines(SET, 64, 1));

  private static final Duration YOUNG_TURN = Duration.ofSeconds(5);

  /** How often the warm-up goes through all shapes. */
  private static final int PASSES = 3;

  private final Options options;
  private final Servers valkey;
  private final List<SynodStore> synods = new ArrayList<>();

  /** The clients are at the server that is {@code offset} places after the leader. */
  private record Target(String title, Servers servers, int offset) {
    Turn run(Pipelines load, Duration length) throws Exception {
      return load.run(servers, (servers.leader() + offset) % Cluster.SIZE, length);
    }
  }

  /** Rates and processor times. The last store is compared with each of the others. */
  private static final class RateTable {
    private final MarkdownTable table;

    RateTable(List<String> stores) {
      List<String> columns = new ArrayList<>(stores);
      stores.subList(0, stores.size() - 1).forEach(other -> columns.add("Synod to " + other));
      stores.forEach(store -> columns.add("µs of CPU: " + store));
      stores.forEach(store -> columns.add("µs at the busiest: " + store));
      table = MarkdownTable.print("operations a second; connections x depth", columns);
    }

    void row(String title, List<List<Turn>> turns) {
      List<Double> rates = medians(turns, Turn::rate);
      int last = rates.size() - 1;
      List<Double> cells = new ArrayList<>(rates);
      rates.subList(0, last).forEach(other -> cells.add(rates.get(last) / other));
      cells.addAll(medians(turns, Turn::cpuMicros));
      cells.addAll(medians(turns, Turn::busiestCpuMicros));
      table.row(title, cells);
    }
  }

  /** Measures a load, and prints its row. */
  private interface Row {
    void print(String title, Pipelines load) throws Exception;
  }

  private BesideValkey(Workspace workspace, Options options, Placement network) throws Exception {
    this.options = options;
    valkey = RedisServers.durableValkeys(workspace, network);
    valkey.start();
    for (Checkout checkout : workspace.checkouts()) {
      SynodStore synod = new SynodStore(workspace, checkout, SynodStore.Layout.five(network));
      synod.start();
      synods.add(synod);
    }
  }

  static void onOneHost(Workspace workspace, Options options) throws Exception {
    for (String age : options.names("young", "warm")) {
      switch (age) {
        case "young" -> printYoungRates(workspace, options);
        case "warm" -> new BesideValkey(workspace, options, Placement.LOOPBACK).printWarmRates();
        default -> throw new Options.Invalid(age + " is neither young nor warm");
      }
    }
  }

  static void inZones(Workspace workspace, Options options) throws Exception {
    new BesideValkey(workspace, options, new Zones(workspace, options.roundTrip()))
        .printRoundTrips();
  }

  private static void printYoungRates(Workspace workspace, Options options) throws Exception {
    List<String> titles = new ArrayList<>(List.of("Valkey"));
    List<Callable<Servers>> stores = new ArrayList<>();
    stores.add(() -> RedisServers.durableValkeys(workspace, Placement.LOOPBACK));
    for (Checkout checkout : workspace.checkouts()) {
      titles.add(checkout.title("Synod"));
      stores.add(() -> new SynodStore(workspace, checkout));
    }
    RateTable table = new RateTable(titles);
    List<List<List<Turn>>> starts =
        Rounds.run(options.rounds(3), stores, store -> youngTurns(store.call()));
    for (Pipelines load : WHILE_YOUNG) {
      int index = WHILE_YOUNG.indexOf(load);
      table.row(
          load.title() + ", young",
          starts.stream()
              .map(ofStore -> ofStore.stream().map(one -> one.get(index)).toList())
              .toList());
    }
  }

  /** No other servers run meanwhile: they would go on compiling, and take the processor. */
  private static List<Turn> youngTurns(Servers servers) throws Exception {
    servers.start();
    List<Turn> turns = new ArrayList<>();
    for (Pipelines load : WHILE_YOUNG) {
      turns.add(load.run(servers, servers.leader(), YOUNG_TURN));
    }
    servers.cluster().kill();
    return turns;
  }

  private void printWarmRates() throws Exception {
    List<Target> targets = new ArrayList<>(List.of(new Target("Valkey", valkey, 0)));
    synods.forEach(synod -> targets.add(new Target(synod.title(), synod, 0)));
    RateTable table = new RateTable(titles(targets));
    printRows(ON_ONE_HOST, (title, load) -> table.row(title, takeTurns(targets, load)));
  }

  /** The median latency divided by the round-trip time is the number of round trips. */
  private void printRoundTrips() throws Exception {
    List<Target> targets = new ArrayList<>(List.of(new Target("Valkey", valkey, 0)));
    for (SynodStore synod : synods) {
      targets.add(new Target(synod.title() + ", leader", synod, 0));
      targets.add(new Target(synod.title() + ", follower", synod, 2));
    }
    MarkdownTable table = MarkdownTable.print("round trips; connections x depth", titles(targets));
    ToDoubleFunction<Turn> trips = turn -> turn.latencyMs(50) / options.roundTrip().toMillis();
    printRows(
        IN_ZONES, (title, load) -> table.row(title, medians(takeTurns(targets, load), trips)));
  }

  private static List<String> titles(List<Target> targets) {
    return targets.stream().map(Target::title).toList();
  }

  /** Prints all loads after the warm-up, and then those that only read again, with leases. */
  private void printRows(List<Pipelines> loads, Row row) throws Exception {
    // A new shape makes the JVM compile again, so the last pass must bring nothing new.
    for (int pass = 0; pass < PASSES; pass++) {
      warmUp(ON_ONE_HOST, options.warmUp(90).dividedBy((long) PASSES * ON_ONE_HOST.size()));
    }
    for (Pipelines load : loads) {
      row.print(load.title(), load);
    }
    for (SynodStore synod : synods) {
      synod.call(synod.leader(), "SYNOD", "LEASES", "ON");
    }
    List<Pipelines> reads = loads.stream().filter(load -> load.shape() == GET).toList();
    warmUp(reads, options.warmUp(90).dividedBy(2L * ON_ONE_HOST.size()));
    for (Pipelines load : reads) {
      row.print(load.title() + ", with leases", load);
    }
  }

  private void warmUp(List<Pipelines> loads, Duration each) throws Exception {
    for (SynodStore synod : synods) {
      for (Pipelines load : loads) {
        load.run(synod, synod.leader(), each);
      }
    }
  }

  /** Returns the turns of each target. */
  private List<List<Turn>> takeTurns(List<Target> targets, Pipelines load) throws Exception {
    return Rounds.run(options.rounds(3), targets, target -> target.run(load, options.turn(3)));
  }

  private static List<Double> medians(List<List<Turn>> turns, ToDoubleFunction<Turn> figure) {
    return turns.stream().map(ofTarget -> Figures.of(ofTarget, figure).median()).toList();
  }
}
