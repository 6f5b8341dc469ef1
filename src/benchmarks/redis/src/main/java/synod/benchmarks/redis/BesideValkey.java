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
    new BesideValkey(workspace, options, Placement.LOOPBACK).printRates();
  }

  static void inZones(Workspace workspace, Options options) throws Exception {
    new BesideValkey(workspace, options, new Zones(options.roundTrip())).printRoundTrips();
  }

  private void printRates() throws Exception {
    List<Target> targets = new ArrayList<>(List.of(new Target("Valkey", valkey, 0)));
    synods.forEach(synod -> targets.add(new Target(synod.title(), synod, 0)));
    List<Target> others = targets.subList(0, targets.size() - 1);
    List<String> columns = new ArrayList<>(titles("", targets));
    columns.addAll(titles("Synod to ", others));
    columns.addAll(titles("µs of CPU: ", targets));
    columns.addAll(titles("µs at the busiest: ", targets));
    MarkdownTable table = MarkdownTable.print("operations a second; connections x depth", columns);
    Row row =
        (title, load) -> {
          List<List<Turn>> turns = takeTurns(targets, load);
          List<Double> rates = medians(turns, Turn::rate);
          List<Double> cells = new ArrayList<>(rates);
          rates.subList(0, others.size()).forEach(r -> cells.add(rates.get(others.size()) / r));
          cells.addAll(medians(turns, Turn::cpuMicros));
          cells.addAll(medians(turns, Turn::busiestCpuMicros));
          table.row(title, cells);
        };
    for (Pipelines load : WHILE_YOUNG) {
      row.print(load.title() + ", young", load);
    }
    printRows(ON_ONE_HOST, row);
  }

  /** The median latency divided by the round-trip time is the number of round trips. */
  private void printRoundTrips() throws Exception {
    List<Target> targets = new ArrayList<>(List.of(new Target("Valkey", valkey, 0)));
    for (SynodStore synod : synods) {
      targets.add(new Target(synod.title() + ", leader", synod, 0));
      targets.add(new Target(synod.title() + ", follower", synod, 2));
    }
    MarkdownTable table =
        MarkdownTable.print("round trips; connections x depth", titles("", targets));
    ToDoubleFunction<Turn> trips = turn -> turn.latencyMs(50) / options.roundTrip().toMillis();
    printRows(
        IN_ZONES, (title, load) -> table.row(title, medians(takeTurns(targets, load), trips)));
  }

  private static List<String> titles(String prefix, List<Target> targets) {
    return targets.stream().map(target -> prefix + target.title()).toList();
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
