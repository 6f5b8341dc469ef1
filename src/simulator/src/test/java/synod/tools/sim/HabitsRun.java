package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.swarm.Swarm;

/** Runs the faults of a seed beside the programs of {@link synod.tools.sim.habits.Habit}. */
public final class HabitsRun implements LongFunction<List<String>> {
  @Override
  public List<String> apply(long seed) {
    return PatchedLoader.failure(Simulation.of(Swarm.drawWithHabits(seed)));
  }
}
