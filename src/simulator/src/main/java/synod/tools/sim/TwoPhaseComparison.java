package synod.tools.sim;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import synod.diagnostics.Entry;
import synod.tools.sim.output.TraceLog;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.Timeline;

/**
 * The same clients, the same seed and the same crash, under two-phase commit and under Paxos.
 *
 * @param crash when the coordinator and the leader die, in microseconds
 */
record TwoPhaseComparison(Scenario scenario, long crash, List<Entry> twoPhase, List<Entry> paxos) {
  static final int CLIENTS = 4;
  static final int KEYS = 8;

  /** How long after the wanted moment the crash may happen, in microseconds. */
  private static final long LATEST = 1_000_000;

  /**
   * One crash. Times are in microseconds.
   *
   * @param crash the earliest time of the crash: it waits until both protocols are in mid-write
   * @param away how long the machine is away; empty if it never comes back
   * @param end the end of the run
   */
  record Scenario(long seed, long crash, Optional<Long> away, long end) {
    WorldSettings settings() {
      return new WorldSettings(seed);
    }

    Scenario at(long moment) {
      return new Scenario(seed, moment, away, end);
    }

    Scenario withoutReturn() {
      return new Scenario(seed, crash, Optional.empty(), end);
    }

    /** When the machine is back, or the run ends. */
    long back(long crashed) {
      return away.map(micros -> crashed + micros).orElse(end);
    }
  }

  /** In the second after the wanted crash there is no moment at which both are in mid-write. */
  static final class NoSuchMoment extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    NoSuchMoment() {
      super("no moment within a second after --crash-ms finds both in mid-write: try another");
    }
  }

  /** A run of Paxos without the crash shows when a crash would meet it in mid-write. */
  static TwoPhaseComparison of(Scenario scenario) {
    PaxosCluster withoutCrash = new PaxosCluster(scenario, List.of());
    withoutCrash.world().timeline().run(scenario.crash() + LATEST);
    AtomicLong crash = new AtomicLong(-1);
    TwoPhaseCluster cluster = new TwoPhaseCluster(scenario.settings());
    cluster.onDecision(
        now -> now >= scenario.crash() && withoutCrash.wasInMidWrite(now),
        coordinator -> {
          crash.set(cluster.timeline().now());
          coordinator.kill();
          scenario.away().ifPresent(away -> cluster.timeline().in(away, coordinator::start));
        });
    cluster.start();
    cluster.timeline().run(scenario.end());
    if (crash.get() < 0 || crash.get() > scenario.crash() + LATEST) {
      throw new NoSuchMoment();
    }
    Scenario met = scenario.at(crash.get());
    return new TwoPhaseComparison(
        scenario, crash.get(), cluster.log().entries(), paxos(met, List.of()));
  }

  /** Runs Paxos, whose leader dies exactly at the crash of the scenario. */
  static List<Entry> paxos(Scenario scenario, List<Observer> observers) {
    PaxosCluster cluster = new PaxosCluster(scenario, observers);
    Timeline timeline = cluster.world().timeline();
    timeline.at(
        scenario.crash(),
        () -> {
          SimulatedReplica leader = cluster.world().leader().orElseThrow(NoSuchMoment::new);
          leader.kill("killed");
          scenario.away().ifPresent(away -> timeline.in(away, leader::start));
        });
    timeline.run(scenario.end());
    return cluster.entries();
  }

  ComparisonMetrics twoPhaseMetrics() {
    return new ComparisonMetrics(twoPhase, scenario, crash);
  }

  ComparisonMetrics paxosMetrics() {
    return new ComparisonMetrics(paxos, scenario, crash);
  }

  /** The cluster that the clients write to. */
  interface Store {
    /** Calls back once: true if the write is done, false if the client has to try again. */
    void write(String client, List<String> keys, Consumer<Boolean> then);
  }

  /** Clients that write two keys at a time in a loop. Both stores get the same writes. */
  static final class Writers {
    private static final long MAX_PAUSE = 20_000;
    private static final long RETRY = 5_000;

    private final Timeline timeline;
    private final Store store;
    private final TraceLog log;

    Writers(Timeline timeline, Store store, TraceLog log) {
      this.timeline = timeline;
      this.store = store;
      this.log = log;
    }

    void start(long seed) {
      SplittableRandom random = new SplittableRandom(seed + 7);
      for (int i = 1; i <= CLIENTS; i++) {
        writeNext("c" + i, random.split());
      }
    }

    private void writeNext(String client, SplittableRandom random) {
      long pause = 1 + random.nextLong(MAX_PAUSE);
      List<String> keys = twoKeys(random);
      timeline.in(pause, () -> attempt(client, keys, random));
    }

    /** In ascending order, so that transactions cannot wait for each other in a circle. */
    private static List<String> twoKeys(SplittableRandom random) {
      int first = random.nextInt(KEYS);
      int second = (first + 1 + random.nextInt(KEYS - 1)) % KEYS;
      return List.of("k" + Math.min(first, second), "k" + Math.max(first, second));
    }

    private void attempt(String client, List<String> keys, SplittableRandom random) {
      store.write(
          client,
          keys,
          done -> {
            if (done) {
              log.addEvent(TraceLog.CLIENTS, "gateway", "Answered", 0, client + " " + keys);
              writeNext(client, random);
            } else {
              timeline.in(RETRY, () -> attempt(client, keys, random));
            }
          });
    }
  }
}
