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
import synod.benchmarks.Cluster;
import synod.benchmarks.Figures;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Placement;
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
  private final Servers synod;

  /** The clients are at the server that is {@code offset} places after the leader. */
  private record Target(Servers servers, int offset) {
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
    synod = new SynodStore(workspace, network, false);
    valkey.start();
    synod.start();
  }

  private void warmUp() throws Exception {
    // A new shape makes the JVM compile again, so the last pass must bring nothing new.
    Duration turn = options.warmUp(90).dividedBy((long) PASSES * ON_ONE_HOST.size());
    for (int pass = 0; pass < PASSES; pass++) {
      for (Pipelines load : ON_ONE_HOST) {
        new Target(synod, 0).run(load, turn);
      }
    }
  }

  static void onOneHost(Workspace workspace, Options options) throws Exception {
    new BesideValkey(workspace, options, Placement.LOOPBACK).printRates();
  }

  static void inZones(Workspace workspace, Options options) throws Exception {
    new BesideValkey(workspace, options, new Zones(options.roundTrip())).printRoundTrips();
  }

  private void printRates() throws Exception {
    MarkdownTable table =
        MarkdownTable.print(
            "operations a second; connections x depth",
            List.of(
                "five Valkeys",
                "Synod",
                "ratio",
                "µs of CPU: Valkey",
                "Synod",
                "µs at the busiest: Valkey",
                "Synod"));
    List<Target> targets = List.of(new Target(valkey, 0), new Target(synod, 0));
    Row row =
        (title, load) -> {
          List<List<Turn>> turns = takeTurns(targets, load);
          List<Double> rates = medians(turns, Turn::rate);
          List<Double> cells = new ArrayList<>(rates);
          cells.add(rates.get(1) / rates.get(0));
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
    MarkdownTable table =
        MarkdownTable.print(
            "round trips; connections x depth",
            List.of("five Valkeys", "Synod's leader", "Synod's follower"));
    List<Target> targets =
        List.of(new Target(valkey, 0), new Target(synod, 0), new Target(synod, 2));
    ToDoubleFunction<Turn> trips = turn -> turn.latencyMs(50) / options.roundTrip().toMillis();
    printRows(
        IN_ZONES, (title, load) -> table.row(title, medians(takeTurns(targets, load), trips)));
  }

  /** Prints all loads after the warm-up, and then those that only read again, with leases. */
  private void printRows(List<Pipelines> loads, Row row) throws Exception {
    warmUp();
    for (Pipelines load : loads) {
      row.print(load.title(), load);
    }
    synod.call(synod.leader(), "SYNOD", "LEASES", "ON");
    List<Pipelines> reads = loads.stream().filter(load -> load.shape() == GET).toList();
    for (Pipelines load : reads) {
      new Target(synod, 0).run(load, options.warmUp(90).dividedBy(2L * ON_ONE_HOST.size()));
    }
    for (Pipelines load : reads) {
      row.print(load.title() + ", with leases", load);
    }
  }

  /** Returns the turns of each target. */
  private List<List<Turn>> takeTurns(List<Target> targets, Pipelines load) throws Exception {
    List<List<Turn>> turns = new ArrayList<>();
    targets.forEach(target -> turns.add(new ArrayList<>()));
    for (int round = 0; round < options.rounds(3); round++) {
      for (int i = 0; i < targets.size(); i++) {
        turns.get(i).add(targets.get(i).run(load, options.turn(3)));
      }
    }
    return turns;
  }

  private static List<Double> medians(List<List<Turn>> turns, ToDoubleFunction<Turn> figure) {
    return turns.stream().map(ofTarget -> Figures.of(ofTarget, figure).median()).toList();
  }
}
