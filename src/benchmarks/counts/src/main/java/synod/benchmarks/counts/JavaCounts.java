package synod.benchmarks.counts;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Counts calls and allocations in the simulator. The JVM needs the {@link Agent}, and {@code
 * -XX:TieredStopAtLevel=1}: the optimizing compiler removes allocations at unpredictable times.
 */
final class JavaCounts {
  static final int ROUNDS = 200;

  private final SimulatedCluster cluster = new SimulatedCluster();
  private final List<String> methods;

  /** {@code follower}: the busiest one, which is in the leader's quorum. */
  record Trees(CallTree leader, CallTree follower) {}

  /** Runs each load first, so that its classes are loaded. */
  JavaCounts() throws Exception {
    for (CountedLoad load : CountedLoad.values()) {
      cluster.run(load, ROUNDS);
    }
    methods = Agent.instrument();
    cluster.idle(); // the timers link their lambdas again, which must not be counted
  }

  Trees count(CountedLoad load) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    cluster.run(load, ROUNDS); // instrumented classes link their lambdas again
    Map<Object, Probe.Node> replicas =
        Probe.record(() -> cluster.run(load, ROUNDS), threads::getCurrentThreadAllocatedBytes);
    Probe.Node leader = Objects.requireNonNull(replicas.remove(cluster.leader()));
    return new Trees(
        new CallTree(leader, methods),
        replicas.values().stream()
            .map(follower -> new CallTree(follower, methods))
            .max(Comparator.comparingLong(CallTree::calls))
            .orElseThrow());
  }
}
