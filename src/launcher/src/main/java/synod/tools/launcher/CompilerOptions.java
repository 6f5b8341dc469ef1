package synod.tools.launcher;

import java.util.ArrayList;
import java.util.List;

/**
 * Tells the JVM when and how thoroughly to optimize a replica's code. Most of it runs once a slot,
 * and is slow while it gathers its profile. But optimizing it takes several seconds of a core.
 */
final class CompilerOptions {
  private static final List<String> THRESHOLDS =
      List.of(
          // The first compiler takes a method after 128 calls instead of 256. Much code runs only
          // once a slot, so the first seconds under load are about a third faster.
          "-XX:Tier3InvocationThreshold=100",
          "-XX:Tier3MinInvocationThreshold=50",
          "-XX:Tier0InvokeNotifyFreqLog=5",
          "-XX:Tier3InvokeNotifyFreqLog=8",
          // The optimizing compiler takes it after 600 calls instead of 5,000.
          "-XX:Tier4InvocationThreshold=600",
          // A loop of the start needs no optimizing compiler.
          "-XX:Tier4BackEdgeThreshold=150000",
          // While that compiler has a queue, new code gathers no profile, and is nearly twice as
          // fast. It asks again only every 4,096 calls. So replicas that share their cores do not
          // all wait in profiled code.
          "-XX:Tier3DelayOn=0",
          "-XX:Tier3DelayOff=0",
          "-XX:Tier2InvokeNotifyFreqLog=12");

  private static final List<String> INLINING =
      List.of(
          // The first compiler inlines less, which saves a twentieth of a start.
          "-XX:C1MaxInlineSize=8",
          // The time of the optimizing compiler grows faster than the code that it inlines. With
          // these bounds a replica is warm much sooner, and then as fast as without them.
          "-XX:InlineSmallCode=1000",
          "-XX:FreqInlineSize=120");

  /**
   * Prefixes of classes that are hot only during a start, or in the first election. They load
   * classes, link lambdas, parse settings and set up Akka's remoting. The optimizing compiler still
   * inlines their methods into hot callers. This saves a fifth of the processor time of a start.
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
   * The JDK creates each lambda that captures a value through these methods. Their callers are
   * shared among lambdas, and with the options above may never gather a profile. The optimizing
   * compiler would then treat the calls as rare, and allocate each such lambda in native code.
   */
  private static final List<String> ALWAYS_INLINED =
      List.of(
          "java.lang.invoke.DirectMethodHandle::allocateInstance",
          "java.lang.invoke.DirectMethodHandle::constructorMethod");

  private CompilerOptions() {}

  static List<String> all() {
    List<String> options = new ArrayList<>(THRESHOLDS);
    options.addAll(INLINING);
    options.add("-XX:CompileCommand=quiet");
    for (String method : ALWAYS_INLINED) {
      options.add("-XX:CompileCommand=inline," + method);
    }
    // The optimizing compiler gives up at once, and leaves the method to the first compiler.
    // The command "exclude" would leave it to the interpreter.
    for (String prefix : ONLY_AT_THE_START) {
      options.add("-XX:CompileCommand=MaxNodeLimit," + prefix + "*::*,1");
    }
    return options;
  }
}
