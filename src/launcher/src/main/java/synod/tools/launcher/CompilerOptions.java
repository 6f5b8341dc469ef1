package synod.tools.launcher;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import synod.config.BadSettings;
import synod.config.Settings;

/**
 * Chooses when and how thoroughly the JVM optimizes a replica's code. Most of it runs once a slot,
 * and is slow while it gathers its profile. But optimizing it takes several seconds of a core.
 */
enum CompilerOptions {
  /** Optimizes early and thoroughly. */
  OWN_CORES,

  /**
   * Optimizes less thoroughly, since several JVMs compile the same code on the same cores. The
   * replica is fast much sooner, but its warm code takes more processor time.
   */
  SHARED_CORES;

  /** With fewer cores for each replica of a host, the compilers take time from the event loops. */
  private static final int MIN_OWN_CORES = 2;

  private static final List<String> ALWAYS =
      List.of(
          // A loop of the start needs no optimizing compiler.
          "-XX:Tier4BackEdgeThreshold=150000",
          // The first compiler inlines less, which saves a twentieth of a start.
          "-XX:C1MaxInlineSize=8",
          "-XX:CompileCommand=quiet");

  private static final List<String> ON_OWN_CORES =
      List.of(
          // The first compiler takes a method after 128 calls instead of 256. Much code runs only
          // once a slot, so the first seconds under load are about a third faster.
          "-XX:Tier3InvocationThreshold=100",
          "-XX:Tier3MinInvocationThreshold=50",
          "-XX:Tier0InvokeNotifyFreqLog=5",
          "-XX:Tier3InvokeNotifyFreqLog=8",
          // The optimizing compiler takes it after 600 calls instead of 5,000.
          "-XX:Tier4InvocationThreshold=600",
          // The time of that compiler grows faster than the code that it inlines. With these
          // bounds a replica is warm much sooner, and then as fast as without them.
          "-XX:InlineSmallCode=1000",
          "-XX:FreqInlineSize=120");

  private static final List<String> ON_SHARED_CORES =
      List.of(
          // The methods of libraries stay in the interpreter for longer. Many run a few hundred
          // times during a start, and then never again.
          "-XX:Tier3InvocationThreshold=500",
          "-XX:Tier3MinInvocationThreshold=200",
          "-XX:Tier3CompileThreshold=6000",
          "-XX:Tier0InvokeNotifyFreqLog=8",
          "-XX:Tier3InvokeNotifyFreqLog=10",
          "-XX:Tier4InvocationThreshold=2000",
          "-XX:Tier4MinInvocationThreshold=2000",
          "-XX:Tier4CompileThreshold=40000",
          // Synod's own methods get a quarter of all thresholds, since most run only once a slot.
          // Keep to one pattern: the JVM matches it whenever it considers a method for compiling.
          "-XX:CompileCommand=CompileThresholdScaling,synod.*::*,0.25",
          // The optimizing compiler would leave out the branches that have never run. An election
          // takes them, so a new leader would have to compile its code again. On own cores that
          // costs less than these two options, which make warm scripts about a sixth slower.
          "-XX:PerMethodTrapLimit=0",
          "-XX:PerBytecodeTrapLimit=0",
          // Less inlining, and fewer passes over loops.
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

  /**
   * Prefixes of classes that are hot only during a start, or in the first election. They load
   * classes, link lambdas, parse settings and set up Akka's remoting. The optimizing compiler still
   * inlines their methods into hot callers. This saves a fifth of the processor time of a start,
   * also on own cores.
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

  /** {@code cores}: those of the machine, or the limit of the container. */
  static CompilerOptions of(Installation installation, String id, int cores) {
    String told = installation.variable("SYNOD_SHARED_CORES");
    boolean isShared =
        told.isEmpty()
            ? isCrowded(replicasOnHost(installation, id), cores)
            : !told.matches("(?i)false|no|off|0");
    return isShared ? SHARED_CORES : OWN_CORES;
  }

  private static boolean isCrowded(long replicas, int cores) {
    return replicas > 1 && cores < MIN_OWN_CORES * replicas;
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
    options.addAll(this == OWN_CORES ? ON_OWN_CORES : ON_SHARED_CORES);
    List<String> notOptimized = new ArrayList<>(ONLY_AT_THE_START);
    if (this == SHARED_CORES) {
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
