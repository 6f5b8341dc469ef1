package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.swarm.Swarm;

/** Runs the faults of a seed with a distant quorum, so that confirmations and slots overlap. */
public final class DistantRun implements LongFunction<List<String>> {
  @Override
  public List<String> apply(long seed) {
    return PatchedLoader.failure(Simulation.of(Swarm.drawDistant(seed)));
  }
}
