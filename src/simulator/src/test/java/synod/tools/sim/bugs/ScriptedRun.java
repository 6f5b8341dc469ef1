package synod.tools.sim.bugs;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import synod.tools.sim.Simulation;
import synod.tools.sim.script.Script;

/**
 * Runs the first script of a file with any seed: what {@link synod.tools.sim.swarm.Swarm} draws
 * hardly ever.
 */
public final class ScriptedRun implements LongFunction<List<String>> {
  private final List<String> lines;

  public ScriptedRun(String file) {
    this.lines = Script.read(Path.of("src/simulator/src/test/resources/scripts", file)).lines();
  }

  @Override
  public List<String> apply(long seed) {
    Script script =
        Script.parse(
            lines.stream().map(line -> line.replaceFirst("seed=\\d+", "seed=" + seed)).toList());
    return PatchedLoader.failure(Simulation.of(script));
  }
}
