package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.base.Invariant;
import synod.fixtures.Seed;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Event;
import synod.store.caches.Cache;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.Script.Action;
import synod.tools.sim.swarm.Scenario;
import synod.tools.sim.swarm.Swarm;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Runs a fixed set of seeds, and fresh ones that begin at the {@link Seed} of this run. {@code
 * -Dsim.seeds=N} sets the number of fixed seeds, and {@code -Dsim.fresh=N} that of fresh ones.
 * {@code ./run-cluster.sh simulate --seed N --transcript} shows the run of a seed.
 *
 * <p>All searches of the simulator stand in this class, so that they share one warm JVM.
 */
class SeedsTest {
  private static final long SEEDS = Long.getLong("sim.seeds", 1_000);
  private static final long FIRST_SEEDS = 100;
  private static final long FRESH = Long.getLong("sim.fresh", 10);
  private static final int THREADS = 2;

  /** These need longer runs than a seed has. The scenarios of I47 demand them. */
  private static final Set<Class<?>> OF_SLOW_MACHINES =
      Set.of(Event.Nominates.class, Event.Nominated.class, Event.StaysSlow.class);

  @Test
  @Tag("slow")
  void noFaultBreaksAnInvariantWithTheFirstSeeds() throws InterruptedException {
    Campaign campaign = new Campaign(1, FIRST_SEEDS);

    run(campaign);

    assertEquals(FIRST_SEEDS, campaign.runs());
  }

  @Test
  @Tag("slow")
  @Tag("protocol")
  void noFaultBreaksAnInvariantAndAHealedQuorumServesAll() throws InterruptedException {
    Campaign campaign = new Campaign(1, SEEDS);

    run(campaign);

    assertEquals(SEEDS, campaign.runs());
    assertTrue(campaign.outcomes() > 0, "no unknown outcome was asked for");
    assertTrue(campaign.notDone() > 0, "no unknown outcome was found to be not done");
    assertEquals(Set.of(), missing(campaign), "events that never happened");
    assertTrue(
        campaign.events().getOrDefault(Simulation.STRAY, 0L) >= SEEDS / 10, "too few strays");
    assertTrue(campaign.excused() <= campaign.runs() / 100, "too many runs were judged in part");
  }

  @Test
  @Tag("fresh")
  void noKeyEndsEarlyWhenLeadersDisagreeAboutDowntime() {
    long first = Seed.ofThisRun().value();

    assertEquals(Map.of(), failures(Scenario.OUTAGE::draw, first, FRESH));
  }

  @Test
  @Tag("fresh")
  void noFaultDoesSoWithFreshSeeds() throws InterruptedException {
    Seed first = Seed.ofThisRun();
    System.out.println(FRESH + " fresh seeds; " + first.howToRepeat());
    Campaign campaign = new Campaign(first.value(), FRESH);

    run(campaign);

    assertEquals(FRESH, campaign.runs(), first::howToRepeat);
  }

  /** {@code -Dsim.java=N} runs N seeds, which take turns among the scenarios of the Java client. */
  @Test
  @Tag("fresh")
  void theJavaClientKeepsItsPromisesWithFreshSeeds() {
    List<Scenario> all =
        Stream.of(Scenario.values()).filter(one -> one.name().startsWith("JAVA_")).toList();
    LongFunction<Script> scripts = seed -> all.get(Math.floorMod(seed, all.size())).draw(seed);
    Seed first = Seed.ofThisRun();

    assertEquals(
        Map.of(),
        failures(scripts, first.value(), Long.getLong("sim.java", FRESH)),
        first::howToRepeat);
  }

  /** {@code -Dsim.scenarios=N} runs N seeds of each. */
  @Nested
  @Tag("slow")
  class Scenarios {
    private static long seeds(long usual) {
      return Long.getLong("sim.scenarios", usual);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CACHES")
    void allInvariantsHold(Scenario scenario) {
      long usual =
          switch (scenario) {
            case OUTAGE -> 50;
            case MISTAKES -> 24;
            case DATABASES, LIMITS, STEPPED_CLOCKS -> 12;
            case DISTANT_QUORUM, HABITS, ORDINARY_DAY -> 8;
            case PIPELINES, LEASES, LOCKS, DRIFT, FAST_PUBLISHERS -> 6;
            case TOO_MANY_SCRIPTS, TOO_MANY_READS, SLOW_LEADER -> 4;
            case CATCH_UP_BY_SNAPSHOT -> 1;
            default -> 2;
          };

      assertEquals(Map.of(), failures(scenario::draw, 1, seeds(usual)));
    }

    @Test
    void allInvariantsHoldWhileKeysAreEvicted() {
      int evicting = 0;
      for (long seed = 1; seed <= seeds(12); seed++) {
        Evictions evictions = new Evictions();
        var result = new Simulation(Scenario.CACHES.draw(seed), List.of(evictions)).go();
        assertTrue(result.failure().isEmpty(), seed + ": " + result);
        evicting += evictions.most >= 10 ? 1 : 0;
      }

      assertTrue(evicting >= seeds(12) / 3, evicting + " runs have evicted");
    }

    @Test
    void noReadShowsADueKeyWithOrWithoutLeases() {
      LongFunction<Script> scripts =
          seed ->
              Swarm.withExpiries(
                  seed % 2 == 0 ? Scenario.LEASES.draw(seed) : Swarm.drawPlain(seed));

      assertEquals(Map.of(), failures(scripts, 1, seeds(6)));
    }

    /** A rival leads briefly, and the leader before it returns with later slots of its own. */
    @Test
    void noKeyEndsEarlyWhenALeaderAdoptsSlotsOfTwoBallots() {
      assertEquals(Map.of(), failures(Swarm::draw, 7_000_000_000_435L, 1));
    }

    @Test
    void aReadIsStaleIfClocksDriftTwiceAsFarAsLeasesAllow() {
      LongFunction<Script> scripts =
          seed -> {
            Script script = Scenario.DRIFT.draw(seed);
            return script.with(script.actions().stream().map(Scenarios::doubleDrift).toList());
          };

      var failures = failures(scripts, 1, seeds(6)).values().stream();

      assertEquals(List.of("I10"), failures.map(Simulation.Failure::name).distinct().toList());
    }

    private static Action doubleDrift(Action action) {
      List<String> words = action.words();
      return words.get(0).equals("drift")
          ? Action.at(action.ms(), "drift", words.get(1), 2 * Long.parseLong(words.get(2)))
          : action;
    }

    @Test
    void theClusterDoesWhatStatusHasSaid() {
      Map<Long, String> failed = new TreeMap<>();
      Set<String> said = new TreeSet<>();
      for (long seed = 1; seed <= Math.max(60, seeds(60)); seed++) {
        try {
          said.addAll(new VerdictRun.Trial(seed).run().lines());
        } catch (RuntimeException | Invariant.Violation e) {
          failed.put(seed, e + "\n");
        }
      }

      assertEquals(Map.of(), failed);
      for (String part : Set.of("'recover'", "member replace", "of 2 voters", "does not survive")) {
        assertTrue(said.toString().contains(part), "no verdict has " + part);
      }
    }
  }

  /** Finds how many keys a run has evicted. */
  private static final class Evictions implements Observer {
    private long most;

    @Override
    public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
      List<Cache> caches = at.state().reader().caches().all();
      most = Math.max(most, caches.stream().mapToLong(Cache::evicted).sum());
    }
  }

  /** By their seeds. */
  private static Map<Long, Simulation.Failure> failures(
      LongFunction<Script> scripts, long first, long count) {
    Map<Long, Simulation.Failure> failures = new TreeMap<>();
    for (long seed = first; seed < first + count; seed++) {
      Simulation.Result result = Simulation.of(scripts.apply(seed));
      if (result.failure().isPresent()) {
        failures.put(seed, result.failure().get());
      }
    }
    return failures;
  }

  private static void run(Campaign campaign) throws InterruptedException {
    long begun = System.nanoTime();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      Thread thread = new Thread(() -> campaign.work(() -> false));
      threads.add(thread);
      thread.start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
    double rate = campaign.runs() / ((System.nanoTime() - begun) / 1e9);
    System.out.printf(Locale.ROOT, "%s, %.0f histories a second%n", campaign, rate);
    campaign.failed().forEach(SeedsTest::explain);
  }

  private static void explain(Campaign.FailedSeed failed) {
    Script small = failed.shrunk(300);
    throw new AssertionError(
        String.format(
            Locale.ROOT,
            "%s%nMade smaller, to be kept in src/simulator/src/test/resources/scripts:%n%s%n----%n%s",
            failed,
            String.join("\n", small.lines()),
            Simulation.of(small)),
        failed.failure().cause());
  }

  private static Set<String> missing(Campaign campaign) {
    Set<String> missing = new TreeSet<>();
    for (Class<?> event : Event.class.getPermittedSubclasses()) {
      String name = event.getSimpleName();
      boolean happened =
          campaign.events().keySet().stream()
              .anyMatch(seen -> seen.equals(name) || seen.startsWith(name + " "));
      if (!happened && !OF_SLOW_MACHINES.contains(event)) {
        missing.add(name);
      }
    }
    return missing;
  }
}
