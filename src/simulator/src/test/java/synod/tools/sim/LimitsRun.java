package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.swarm.Swarm;

/**
 * Runs the faults of a seed in a world with limits: see {@link synod.tools.sim.checks.LimitCheck}.
 */
public final class LimitsRun implements LongFunction<List<String>> {
  @Override
  public List<String> apply(long seed) {
    return PatchedLoader.failure(Simulation.of(Swarm.drawWithLimits(seed)));
  }
}
