package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.LeaseFaults;

/**
 * The worst case for a lease: the leader's clock is slow and the others are fast. The leader is cut
 * off, and a rival prepares. Network, disks and ticks are so fast that the rival leads at the
 * moment when the grants end.
 */
public final class DriftRun implements LongFunction<List<String>> {
  private static final String WORLD =
      " replicas=3 phase1=2 phase2=2 leases=1 tick=1 jitter=0 sync=50 clients=1 think=10";

  private final long drift;

  /** The clocks drift as far as the assumption allows. */
  public DriftRun() {
    this(LeaseFaults.MOST_DRIFT);
  }

  /** {@code drift}: of each clock, in a thousand. */
  DriftRun(long drift) {
    this.drift = drift;
  }

  @Override
  public List<String> apply(long seed) {
    List<String> lines =
        List.of(
            "world seed=" + seed + WORLD,
            "at 900 drift 1 " + drift,
            "at 900 drift 2 " + drift,
            "at 900 drift 3 " + drift,
            "at 900 drift leader " + -drift,
            "at 1000 isolate leader",
            "at 1001 lead " + (1 + seed % 3) + " 0",
            "run 1200");
    return PatchedLoader.failure(Simulation.of(Script.parse(lines)));
  }
}
