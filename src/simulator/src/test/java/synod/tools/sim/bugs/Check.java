package synod.tools.sim.bugs;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import synod.tools.sim.Simulation;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.Scenario;
import synod.tools.sim.swarm.Swarm;

/**
 * The run that must fail with a {@link Bug}, and pass without it. A run takes a seed, and returns
 * the name and the text of its failure, or an empty list.
 */
public record Check(Kind kind, String name) {
  static final Check ORDINARY = new Check(Kind.ORDINARY, "seeds");

  /** If a quarter of the seeds catch a bug, all of these miss it once in 100,000 times. */
  private static final int MAX_SEEDS = 40;

  private static final Path SCRIPTS = Path.of("src/simulator/src/test/resources/scripts");

  enum Kind {
    /** The first seeds of {@link Swarm}. The file of the bug needs no line for them. */
    ORDINARY,
    /** {@code scenario: duels} names a {@link Scenario}. */
    SCENARIO,
    /** {@code script: sim/members.txt} runs the first script of the file with other seeds. */
    SCRIPT,
    /** {@code run: synod.storage.StorageRun} names a smaller simulation. */
    RUN,
    /** {@code test: synod.server.GatesTest#name} names a method for {@link TestRun}. */
    TEST;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Optional<Check> parse(String line) {
    return Stream.of(Kind.values())
        .filter(kind -> line.startsWith(kind.word() + ": "))
        .map(kind -> new Check(kind, line.substring(kind.word().length() + 2)))
        .findAny();
  }

  int maxSeeds() {
    return kind == Kind.TEST ? 1 : MAX_SEEDS;
  }

  /** The run, with the classes of this loader. */
  @SuppressWarnings("unchecked")
  LongFunction<List<String>> loadedBy(ClassLoader loader) {
    try {
      Class<?> same = loader.loadClass(Check.class.getName());
      return (LongFunction<List<String>>)
          same.getMethod("run", String.class).invoke(null, toString());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot run " + this, e);
    }
  }

  /** Another class loader calls this, so only types of the JDK may cross. */
  @SuppressWarnings("unchecked")
  public static LongFunction<List<String>> run(String line) throws ReflectiveOperationException {
    Check check = parse(line).orElseThrow();
    return switch (check.kind) {
      case ORDINARY -> simulating(Swarm::draw);
      case SCENARIO -> simulating(Scenario.of(check.name)::draw);
      case SCRIPT -> {
        Script script = Script.read(SCRIPTS.resolve(check.name));
        yield simulating(seed -> script.with(script.settings().withSeed(seed)));
      }
      case RUN ->
          (LongFunction<List<String>>) Class.forName(check.name).getConstructor().newInstance();
      case TEST -> new TestRun(check.name);
    };
  }

  private static LongFunction<List<String>> simulating(LongFunction<Script> scripts) {
    return seed ->
        Simulation.of(scripts.apply(seed))
            .failure()
            .map(failure -> List.of(failure.name(), failure.message()))
            .orElse(List.of());
  }

  @Override
  public String toString() {
    return kind.word() + ": " + name;
  }
}
