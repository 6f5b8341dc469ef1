package synod.tools.sim;

import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.bugs.PatchedLoader;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.Script;
import synod.tools.sim.script.WorldSettings;

/** A cluster begins with one, two or three of four machines, and its operator errs. */
public final class OperatorRun implements LongFunction<List<String>> {
  private static final int MACHINES = 4;

  @Override
  public List<String> apply(long seed) {
    long first = 1 + Math.max(0, seed % 4 - 1);
    WorldSettings settings =
        new WorldSettings(seed)
            .with(Knob.MISTAKES, 1)
            .with(Knob.VOTED, 0)
            .with(Knob.REPLICAS, first)
            .with(Knob.SPARES, MACHINES - first)
            .with(Knob.PHASE1, first / 2 + 1)
            .with(Knob.PHASE2, first / 2 + 1);
    return PatchedLoader.failure(Simulation.of(new Script(settings, List.of(), 30_000)));
  }
}
