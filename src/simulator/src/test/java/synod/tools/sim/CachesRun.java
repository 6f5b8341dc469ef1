package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;

/** Runs the faults of a seed in a world with caches: see {@link CacheClient}. */
public final class CachesRun implements LongFunction<List<String>> {
  @Override
  public List<String> apply(long seed) {
    return PatchedLoader.failure(Run.of(Swarm.drawWithCaches(seed)));
  }
}
