package synod.benchmarks.counts;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import synod.benchmarks.Benchmark;
import synod.benchmarks.MarkdownTable;
import synod.benchmarks.Options;
import synod.benchmarks.Workspace;
import synod.tools.sim.world.ReplicaLog;

/** Prints the counts, and writes the call trees into {@code target/benchmarks/counts}. */
final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    ReplicaLog.showOnlyWarningsOfOthers();
    Benchmark benchmark = Main::run;
    benchmark.runAndExit(List.of(arguments));
  }

  private static void run(Workspace workspace, Options options) throws Exception {
    Path trees = workspace.home().resolve("target/benchmarks/counts");
    for (String part : options.names("java", "kernel")) {
      switch (part) {
        case "java" -> printJava(Files.createDirectories(trees));
        case "kernel" -> printKernel(new KernelCounts(workspace));
        default -> throw new Options.Invalid("counts has the parts java and kernel, not " + part);
      }
    }
  }

  private static void printJava(Path trees) throws Exception {
    JavaCounts counts = new JavaCounts();
    MarkdownTable table =
        MarkdownTable.print(
            "for one request",
            List.of("leader: calls", "bytes", "methods", "follower: calls", "bytes", "methods"));
    for (CountedLoad load : CountedLoad.values()) {
      JavaCounts.Trees both = counts.count(load);
      double requests = (double) JavaCounts.ROUNDS * load.depth();
      table.row(
          load.title(),
          List.of(both.leader(), both.follower()).stream()
              .flatMap(tree -> figures(tree, requests).stream())
              .toList());
      String name = load.name().toLowerCase(Locale.ROOT);
      Files.write(trees.resolve(name + "-leader.txt"), both.leader().lines(requests));
      Files.write(trees.resolve(name + "-follower.txt"), both.follower().lines(requests));
    }
  }

  /** A method counts if it runs in one round of four, which leaves out those of the timers. */
  private static List<Double> figures(CallTree tree, double requests) {
    return List.of(
        tree.calls() / requests,
        tree.bytes() / requests,
        (double) tree.methodsCalled(JavaCounts.ROUNDS / 4));
  }

  private static void printKernel(KernelCounts counts) throws Exception {
    MarkdownTable table =
        MarkdownTable.print(
            "for one request",
            List.of("leader: system calls", "wake-ups", "follower: system calls", "wake-ups"));
    for (CountedLoad load : CountedLoad.values()) {
      KernelCounts.Counts both = counts.count(load);
      table.row(
          load.title(),
          List.of(
              both.leader().systemCalls(),
              both.leader().wakeUps(),
              both.follower().systemCalls(),
              both.follower().wakeUps()));
    }
  }
}
