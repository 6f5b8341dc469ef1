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
  FEW_CORES(600, 600, 15_000),

  /**
   * Optimizes less thoroughly, since several JVMs compile the same code on the same cores. The
   * replica is fast much sooner, but its warm code takes more processor time.
   */
  SHARED_CORES(2_000, 2_000, 40_000),

  /** For the several replicas of {@code start}, whose first seconds matter most. */
  QUICK_START(15_000, 2_000, 50_000);

  /** The event loop, the acceptor and the two compilers can each keep a core busy. */
  private static final int ENOUGH_CORES = 4;

  /** With fewer cores for each replica of a host, the compilers take time from the event loops. */
  private static final int OWN_CORES = 2;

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

  /** Less inlining, and fewer passes over loops. */
  private static final List<String> CHEAP =
      List.of(
          "-XX:MaxInlineLevel=3",
          "-XX:InlineSmallCode=500",
          "-XX:FreqInlineSize=50",
          "-XX:LoopOptsCount=5",
          "-XX:LoopUnrollLimit=0",
          "-XX:-LoopUnswitching",
          "-XX:-PartialPeelLoop",
          "-XX:-UseSuperWord",
          "-XX:-SplitIfBlocks",
          "-XX:-OptoRegScheduling");

  /** Prefixes of further classes whose methods are only inlined on shared cores. */
  private static final List<String> ONLY_INLINED =
      List.of(
          "akka.io.",
          "akka.protobufv3.",
          "akka.util.",
          "com.fasterxml.",
          "java.",
          "jdk.",
          "scala.",
          "sun.management.",
          "sun.nio.",
          "sun.security.ec.",
          "sun.security.util.",
          "sun.security.x509.",
          "synod.diagnostics.",
          "synod.replica.Housekeeping",
          "synod.ring.");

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

  /**
   * Keeps the methods of libraries in the interpreter for longer. Many run a few hundred times
   * during a start, and then never again. Synod's own methods get a quarter of all thresholds,
   * since most of them run only once a slot. Keep to one pattern: the JVM matches it whenever it
   * considers a method for compiling.
   */
  private static final List<String> COMPILED_LATER =
      List.of(
          "-XX:Tier3InvocationThreshold=500",
          "-XX:Tier3MinInvocationThreshold=200",
          "-XX:Tier3CompileThreshold=6000",
          "-XX:Tier0InvokeNotifyFreqLog=8",
          "-XX:Tier3InvokeNotifyFreqLog=10",
          "-XX:CompileCommand=CompileThresholdScaling,synod.*::*,0.25");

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
    String told = installation.variable("SYNOD_SHARED_CORES");
    boolean isShared =
        told.isEmpty()
            ? isCrowded(replicasOnHost(installation, id), cores)
            : !told.matches("(?i)false|no|off|0");
    if (isShared) {
      return SHARED_CORES;
    }
    return cores < ENOUGH_CORES ? FEW_CORES : SPARE_CORES;
  }

  private static boolean isCrowded(long replicas, int cores) {
    return replicas > 1 && cores < OWN_CORES * replicas;
  }

  private static long replicasOnHost(Installation installation, String id) {
    if (!Files.isRegularFile(installation.configuration())) {
      return 1; // a pipe can be read only once
    }
    try {
      Settings settings =
          Settings.loadForTool(installation.configuration(), installation.environment());
      return settings.replicas().stream()
          .filter(member -> member.id().toString().equals(id))
          .mapToLong(own -> HeapOptions.Share.replicasOnHost(settings, own))
          .sum();
    } catch (BadSettings reportedByTheReplica) {
      return 1;
    }
  }

  List<String> options() {
    List<String> options = new ArrayList<>(ALWAYS);
    options.add("-XX:Tier4InvocationThreshold=" + calls);
    options.add("-XX:Tier4MinInvocationThreshold=" + minCalls);
    options.add("-XX:Tier4CompileThreshold=" + callsAndLoops);
    List<String> notOptimized = new ArrayList<>(ONLY_AT_THE_START);
    if (this == SHARED_CORES) {
      options.addAll(CHEAP);
      options.addAll(COMPILED_LATER);
      notOptimized.addAll(ONLY_INLINED);
    }
    // The optimizing compiler gives up at once, and leaves the method to the first compiler.
    // The command "exclude" would leave it to the interpreter.
    for (String prefix : notOptimized) {
      options.add("-XX:CompileCommand=MaxNodeLimit," + prefix + "*::*,1");
    }
    return options;
  }
}
