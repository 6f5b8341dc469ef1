package synod.tools.sim.bugs;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * The process that plants one bug after the other, and prints a line for each. It is its own Java
 * agent, since only an agent may redefine classes.
 */
public final class Hunter {
  /** Begins the line of a bug that its check has caught. */
  static final String CAUGHT = "caught";

  private static final AtomicReference<Instrumentation> JVM = new AtomicReference<>();

  /** The bugs change classes faster than the optimizing compiler pays for itself. */
  private static final List<String> OPTIONS =
      List.of("-Xmx1g", "-Xmn128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  private final Planter planter = new Planter(JVM.get());

  /** For each check, the last seed that has passed on the unchanged sources. */
  private final Map<String, Long> passed = new TreeMap<>();

  private final boolean triesAllSeeds;

  private Hunter(boolean triesAllSeeds) {
    this.triesAllSeeds = triesAllSeeds;
  }

  /** Starts the process. It needs the directory for its agent's jar. */
  static ProcessBuilder of(List<Bug> bugs, boolean triesAllSeeds, Path directory)
      throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Hunter.class.getName());
    manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
    Path agent = directory.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();

    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    command.addAll(OPTIONS);
    command.addAll(List.of("-javaagent:" + agent, "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Hunter.class.getName(), String.valueOf(triesAllSeeds)));
    bugs.forEach(bug -> command.add(bug.name()));
    return new ProcessBuilder(command);
  }

  public static void premain(String options, Instrumentation jvm) {
    JVM.set(jvm);
  }

  /** Takes whether to try all seeds, and then the names of the bugs. */
  public static void main(String[] arguments) {
    PrintStream lines = System.out;
    System.setOut(System.err);
    ProcessHandle.current()
        .parent()
        .ifPresent(test -> test.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    Hunter hunter = new Hunter(Boolean.parseBoolean(arguments[0]));
    List<String> names = Stream.of(arguments).skip(1).toList();
    for (Bug bug : Bug.all()) {
      if (names.contains(bug.name())) {
        lines.println(hunter.report(bug).replaceAll("\\R", " "));
      }
    }
    System.exit(0);
  }

  /**
   * The seeds that have failed with a bug.
   *
   * @param tried the last seed
   * @param others each failure that the bug does not name, with its first seed
   */
  private record Hunt(long tried, List<Long> catches, Map<String, String> others) {}

  private String report(Bug bug) {
    try {
      Hunt hunt = planter.with(bug, loader -> hunt(bug, bug.check().loadedBy(loader)));
      if (hunt.catches().isEmpty()) {
        return "not caught by " + bug.check() + "; other failures: " + hunt.others();
      }
      checkUnchanged(bug.check(), hunt.tried());
      return CAUGHT + " by " + bug.check() + " at " + hunt.catches() + " of " + hunt.tried();
    } catch (RuntimeException e) {
      e.printStackTrace();
      return e.toString();
    }
  }

  private Hunt hunt(Bug bug, LongFunction<List<String>> run) {
    List<Long> catches = new ArrayList<>();
    Map<String, String> others = new TreeMap<>();
    long seed = 0;
    while (seed < bug.check().maxSeeds() && (catches.isEmpty() || triesAllSeeds)) {
      List<String> failure = run.apply(++seed);
      if (!failure.isEmpty() && bug.caughtBy().contains(failure.get(0))) {
        catches.add(seed);
      } else if (!failure.isEmpty()) {
        others.putIfAbsent(failure.get(0), "seed " + seed + ": " + failure.get(1));
      }
    }
    return new Hunt(seed, catches, others);
  }

  /** A run that also fails without the bug has not caught it. */
  private void checkUnchanged(Check check, long lastSeed) {
    LongFunction<List<String>> run = check.loadedBy(Hunter.class.getClassLoader());
    for (long seed = passed.getOrDefault(check.toString(), 0L) + 1; seed <= lastSeed; seed++) {
      List<String> failure = run.apply(seed);
      if (!failure.isEmpty()) {
        throw new IllegalStateException(
            check + " fails without the bug at seed " + seed + ": " + failure);
      }
      passed.put(check.toString(), seed);
    }
  }
}
