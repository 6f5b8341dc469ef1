package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.LeaseFaults;
import synod.tools.sim.swarm.Swarm;

/** Worlds with pipelines, leases and expiries. {@code -Dsim.reads=N} tries more seeds. */
class ReadSeedsTest {
  private static final long SEEDS = Long.getLong("sim.reads", 6);

  /** The names of the invariants that fail, each with its seed and its text. */
  private static List<List<String>> failures(LongFunction<List<String>> run) {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> withSeed(run.apply(seed), seed))
        .filter(failure -> !failure.isEmpty())
        .toList();
  }

  private static List<String> withSeed(List<String> failure, long seed) {
    return failure.isEmpty() ? failure : List.of(failure.get(0), "seed " + seed, failure.get(1));
  }

  @Test
  void pipelinesKeepTheirOrderUnderAllFaults() {
    assertEquals(List.of(), failures(new PipelinesRun()));
  }

  @Test
  void readsUnderLeasesAreLinearizableUnderAllFaults() {
    assertEquals(List.of(), failures(new LeasesRun()));
  }

  @Test
  void noReadShowsADueKeyWithOrWithoutLeases() {
    LongFunction<List<String>> run =
        seed -> {
          Script script = seed % 2 == 0 ? Swarm.drawWithLeases(seed) : Swarm.drawPlain(seed);
          return PatchedLoader.failure(Simulation.of(Swarm.withExpiries(script)));
        };

    assertEquals(List.of(), failures(run));
  }

  /** A rival leads briefly, and the leader before it returns with later slots of its own. */
  @Test
  void noKeyEndsEarlyWhenALeaderAdoptsSlotsOfTwoBallots() {
    assertEquals(List.of(), PatchedLoader.failure(Simulation.of(Swarm.draw(7_000_000_000_435L))));
  }

  @Test
  void leasesHoldWhileClocksDriftUpToTheBound() {
    assertEquals(List.of(), failures(new DriftRun()));
  }

  @Test
  void aReadIsStaleIfClocksDriftTwiceAsFar() {
    List<List<String>> failures = failures(new DriftRun(2 * LeaseFaults.MOST_DRIFT));

    assertEquals(List.of("I10"), failures.stream().map(one -> one.get(0)).distinct().toList());
  }
}
