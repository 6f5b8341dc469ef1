package synod.benchmarks.counts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The work of the product in one replica's recording. The methods of the simulator are left out,
 * together with their calls of the JDK and of Netty.
 */
final class CallTree {
  /** What these call is part of a simulated device or of a check, even if it is product code. */
  private static final List<String> DEVICES =
      List.of(
          "synod.tools.sim.world.SimulatedJournal",
          "synod.tools.sim.world.SimulatedDisk.waitsForDisk",
          "synod.tools.sim.world.SimulatedLinks.send",
          "synod.tools.sim.world.SimulatedLinks.numberOf",
          "synod.tools.sim.world.RoleFaults.happened",
          "synod.tools.sim.world.World.",
          "synod.memory.");

  private final List<String> names;
  private final Map<Integer, Long> callsByMethod = new HashMap<>();
  private final Branch root = new Branch("all");

  /** The figures include the callees. */
  private static final class Branch {
    private final String name;
    private final Map<String, Branch> callees = new HashMap<>();
    private long entries;
    private long calls;
    private long bytes;

    Branch(String name) {
      this.name = name;
    }
  }

  CallTree(Probe.Node recording, List<String> names) {
    this.names = names;
    add(recording, new ArrayList<>(List.of(root)), false);
  }

  private void add(Probe.Node node, List<Branch> path, boolean isCalledByProduct) {
    String name = names.get(node.method);
    if (DEVICES.stream().anyMatch(name::startsWith)) {
      return;
    }
    boolean counts =
        name.startsWith("synod.") ? !name.startsWith("synod.tools.") : isCalledByProduct;
    if (counts) {
      Branch own = path.getLast().callees.computeIfAbsent(name, Branch::new);
      own.entries += node.calls;
      path.add(own);
      for (Branch branch : path) {
        branch.calls += node.calls;
        branch.bytes += node.bytes;
      }
      callsByMethod.merge(node.method, node.calls, Long::sum);
    }
    for (Probe.Node callee = node.firstCallee; callee != null; callee = callee.nextSibling) {
      add(callee, path, counts);
    }
    if (counts) {
      path.removeLast();
    }
  }

  long calls() {
    return root.calls;
  }

  long bytes() {
    return root.bytes;
  }

  /** The number of methods that were called at least so often. */
  long methodsCalled(long times) {
    return callsByMethod.values().stream().filter(calls -> calls >= times).count();
  }

  /** One line for each branch, the most calls first. All figures are for one request. */
  List<String> lines(double requests) {
    List<String> lines = new ArrayList<>(List.of("   calls    bytes entries method"));
    addLines(root, "", requests, lines);
    return lines;
  }

  private static void addLines(Branch branch, String indent, double requests, List<String> lines) {
    lines.add(
        String.format(
            Locale.ROOT,
            "%8.2f %8.1f %7.2f %s",
            branch.calls / requests,
            branch.bytes / requests,
            branch.entries / requests,
            indent + branch.name));
    branch.callees.values().stream()
        .sorted(Comparator.<Branch>comparingLong(each -> -each.calls).thenComparing(b -> b.name))
        .forEach(callee -> addLines(callee, indent + " ", requests, lines));
  }
}
