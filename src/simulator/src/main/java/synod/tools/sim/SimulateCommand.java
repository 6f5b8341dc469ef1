package synod.tools.sim;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import synod.base.UserText;
import synod.tools.sim.script.Script;
import synod.tools.sim.swarm.Swarm;

/**
 * {@code ./run-cluster.sh simulate}: runs many seeds, one seed, or a script. Exit code 0: all runs
 * were sound; 1: an invariant did not hold; 2: wrong command line.
 */
final class SimulateCommand {
  private static final int SOUND = 0;
  private static final int VIOLATED = 1;

  private final PrintStream out;

  SimulateCommand(PrintStream out) {
    this.out = out;
  }

  /** Returns the exit code. */
  int run(SimulateOptions options) {
    if (options.script().isPresent()) {
      return runOne(Script.read(Path.of(options.script().get())), options);
    } else if (options.seed().isPresent()) {
      return runOne(Swarm.draw(options.seed().get()), options);
    }
    return runCampaign(options.seedRange());
  }

  private int runOne(Script script, SimulateOptions options) {
    RunOutput output = new RunOutput(script, options, out);
    print(script.lines().stream());
    Simulation.Result result = new Simulation(script, output.observers()).go();
    out.println("----");
    print(result.toString().lines());
    output.finish();
    return result.failure().isPresent() ? VIOLATED : SOUND;
  }

  /** The keys and values of a script may have characters that steer a terminal. */
  private void print(Stream<String> lines) {
    lines.map(UserText::inLine).forEach(out::println);
  }

  private int runCampaign(SimulateOptions.Seeds options) {
    Campaign campaign = new Campaign(options.first(), options.seeds());
    long begun = System.nanoTime();
    long end = begun + options.seconds() * 1_000_000_000L;
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < options.threads(); i++) {
      Thread thread =
          new Thread(() -> campaign.work(() -> System.nanoTime() - end > 0), "sim-" + i);
      threads.add(thread);
      thread.start();
    }
    threads.forEach(thread -> await(thread, campaign, begun));
    out.println(progress(campaign, begun));
    campaign.events().forEach((name, count) -> out.printf(Locale.ROOT, "%12d %s%n", count, name));
    campaign.failed().forEach(this::explain);
    return campaign.failed().isEmpty() ? SOUND : VIOLATED;
  }

  private void await(Thread thread, Campaign campaign, long begun) {
    try {
      while (thread.isAlive()) {
        thread.join(10_000);
        if (thread.isAlive()) {
          out.println(progress(campaign, begun));
          out.flush();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String progress(Campaign campaign, long begun) {
    double seconds = (System.nanoTime() - begun) / 1e9;
    return String.format(
        Locale.ROOT, "%s; %.0f histories a second", campaign, campaign.runs() / seconds);
  }

  /** Prints the failure, and the smallest script that shows it, to be kept as a test. */
  private void explain(Campaign.FailedSeed failed) {
    out.println(failed);
    out.flush();
    Script small = failed.shrunk(500);
    out.printf(
        Locale.ROOT,
        "%n# Seed %d, made smaller, to be kept in src/simulator/src/test/resources/scripts.%n%n",
        failed.seed());
    small.lines().forEach(out::println);
    out.println("----");
    out.println(Simulation.of(small));
  }
}
