package synod.tools.launcher;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import synod.config.BadSettings;
import synod.config.Settings;

/**
 * Chooses when the JVM optimizes a replica's code. Most of it runs once a slot, and is slow while
 * it gathers its profile. But optimizing it takes several seconds of a core.
 */
enum CompilerOptions {
  /** Optimizes as soon as it has a profile, on a core that nothing else needs. */
  SPARE_CORES(600, 200, 2_000),

  /**
   * Leaves out the loops that are hot only briefly. Waiting for more calls would keep locks slow
   * for longer.
   */
  SHARED_CORES(600, 600, 15_000),

  /** For the several replicas of {@code start}, whose first seconds matter most. */
  QUICK_START(15_000, 2_000, 50_000);

  /** The event loop, the acceptor and the two compilers can each keep a core busy. */
  private static final int ENOUGH_CORES = 4;

  private static final List<String> ALWAYS =
      List.of(
          // A loop of the start needs no optimizing compiler.
          "-XX:Tier4BackEdgeThreshold=150000",
          // The time of that compiler grows faster than the code that it inlines. With these
          // bounds a replica is warm much sooner, and then as fast as without them.
          "-XX:InlineSmallCode=1000",
          "-XX:FreqInlineSize=120",
          // The first compiler inlines less, too, which saves a twentieth of a start.
          "-XX:C1MaxInlineSize=8",
          // It takes a method after 128 calls instead of 256. Much code runs only once a slot,
          // so the first seconds under load are about a third faster.
          "-XX:Tier3InvocationThreshold=100",
          "-XX:Tier3MinInvocationThreshold=50",
          "-XX:Tier0InvokeNotifyFreqLog=5",
          "-XX:Tier3InvokeNotifyFreqLog=8",
          // The optimizing compiler would leave out the branches that have never run. An election
          // takes them, so a new leader would have to discard its compiled code.
          "-XX:PerMethodTrapLimit=0",
          "-XX:PerBytecodeTrapLimit=0",
          "-XX:CompileCommand=quiet");

  /**
   * Prefixes of classes that are hot only during a start, or in the first election. They load
   * classes, link lambdas, parse settings and set up Akka's remoting. The optimizing compiler still
   * inlines their methods into hot callers.
   */
  private static final List<String> ONLY_AT_THE_START =
      List.of(
          "akka.cluster.",
          "akka.remote.",
          "akka.stream.",
          "ch.qos.logback.",
          "com.fasterxml.jackson.databind.introspect.",
          "com.fasterxml.jackson.databind.util.",
          "com.typesafe.",
          "java.lang.Class",
          "java.lang.Module",
          "java.lang.invoke.",
          "java.lang.ref",
          "java.util.StringTokenizer",
          "java.util.jar.",
          "java.util.zip.Zip",
          "jdk.internal.classfile.",
          "jdk.internal.jimage.",
          "jdk.internal.loader.",
          "jdk.internal.org.",
          "jdk.internal.reflect.",
          "scala.collection.",
          "sun.invoke.",
          "sun.util.");

  private final int calls;
  private final int minCalls;
  private final int callsAndLoops;

  CompilerOptions(int calls, int minCalls, int callsAndLoops) {
    this.calls = calls;
    this.minCalls = minCalls;
    this.callsAndLoops = callsAndLoops;
  }

  /** {@code cores}: those of the machine, or the limit of the container. */
  static CompilerOptions of(Installation installation, String id, int cores) {
    boolean isShared =
        cores < ENOUGH_CORES
            || !installation.variable("SYNOD_SHARED_CORES").isEmpty()
            || hasNeighbour(installation, id);
    return isShared ? SHARED_CORES : SPARE_CORES;
  }

  private static boolean hasNeighbour(Installation installation, String id) {
    if (!Files.isRegularFile(installation.configuration())) {
      return false; // a pipe can be read only once
    }
    try {
      Settings settings =
          Settings.loadForTool(installation.configuration(), installation.environment());
      return settings.replicas().stream()
          .filter(member -> member.id().toString().equals(id))
          .anyMatch(own -> !HeapOptions.Share.of(settings, own).equals(HeapOptions.Share.ALONE));
    } catch (BadSettings reportedByTheReplica) {
      return false;
    }
  }

  List<String> options() {
    List<String> options = new ArrayList<>(ALWAYS);
    options.add("-XX:Tier4InvocationThreshold=" + calls);
    options.add("-XX:Tier4MinInvocationThreshold=" + minCalls);
    options.add("-XX:Tier4CompileThreshold=" + callsAndLoops);
    // The optimizing compiler gives up at once, and leaves the method to the first compiler.
    // The command "exclude" would leave it to the interpreter.
    for (String prefix : ONLY_AT_THE_START) {
      options.add("-XX:CompileCommand=MaxNodeLimit," + prefix + "*::*,1");
    }
    return options;
  }
}
