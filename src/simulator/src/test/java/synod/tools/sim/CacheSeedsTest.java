package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.store.caches.Cache;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.Swarm;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/** Worlds with caches. {@code -Dsim.caches=N} runs more seeds. */
class CacheSeedsTest {
  private static final long SEEDS = Long.getLong("sim.caches", 12);

  /** Finds how many keys a run has evicted. */
  private static final class Evictions implements Observer {
    private long most;

    @Override
    public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
      List<Cache> caches = at.state().reader().caches().all();
      most = Math.max(most, caches.stream().mapToLong(Cache::evicted).sum());
    }
  }

  @Test
  void allInvariantsHoldWhileKeysAreEvicted() {
    List<String> failures = new ArrayList<>();
    int evicting = 0;

    for (long seed = 1; seed <= SEEDS; seed++) {
      Evictions evictions = new Evictions();
      Script script = Swarm.drawWithCaches(seed);
      Simulation.Result result = new Simulation(script, List.of(evictions)).go();
      if (result.failure().isPresent()) {
        failures.add(seed + ": " + result);
      }
      evicting += evictions.most >= 10 ? 1 : 0;
    }

    assertEquals(List.of(), failures);
    assertTrue(evicting >= SEEDS / 3, evicting + " runs have evicted");
  }
}
