package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.swarm.Swarm;

/** The world of a seed, with clients that wait for a lock. */
public final class LockQueuesRun implements LongFunction<List<String>> {
  @Override
  public List<String> apply(long seed) {
    return PatchedLoader.failure(Simulation.of(Swarm.withLocks(Swarm.draw(seed))));
  }
}
