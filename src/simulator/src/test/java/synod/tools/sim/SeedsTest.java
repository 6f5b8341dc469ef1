package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.fixtures.Seed;
import synod.paxos.Event;
import synod.tools.sim.script.Script;

/**
 * Runs a fixed set of seeds, and fresh ones that begin at the {@link Seed} of this run. {@code
 * -Dsim.seeds=N} sets the number of fixed seeds, and {@code -Dsim.fresh=N} that of fresh ones.
 * {@code ./run-cluster.sh simulate --seed N --transcript} shows the run of a seed.
 */
class SeedsTest {
  private static final long SEEDS = Long.getLong("sim.seeds", 1_000);
  private static final long FRESH = Long.getLong("sim.fresh", 50);
  private static final int THREADS = 2;

  @Test
  @Tag("full")
  @Tag("search")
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
    for (long seed = first; seed < first + FRESH; seed++) {
      assertEquals(List.of(), new OutageRun().apply(seed), "seed " + seed + " of OutageRun");
    }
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
      if (!happened) {
        missing.add(name);
      }
    }
    return missing;
  }
}
