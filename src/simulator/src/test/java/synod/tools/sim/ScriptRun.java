package synod.tools.sim;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;

/** Runs the first script of a file with any seed: what {@link Swarm} draws hardly ever. */
public final class ScriptRun implements LongFunction<List<String>> {
  private final List<String> lines;

  public ScriptRun(String file) {
    this.lines = Script.read(Path.of("src/simulator/src/test/resources/scripts", file)).lines();
  }

  @Override
  public List<String> apply(long seed) {
    Script script =
        Script.parse(
            lines.stream().map(line -> line.replaceFirst("seed=\\d+", "seed=" + seed)).toList());
    return PatchedLoader.failure(Run.of(script));
  }
}
