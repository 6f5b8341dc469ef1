package synod.tools.diagram;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;

/**
 * The places of the replicas and their roles, from left to right. Up to five replicas fit into the
 * width of a page, where nothing is scaled down.
 */
record Lanes(List<Integer> replicas, List<String> roles) {
  static final double LEFT = 62;
  private static final double PAGE = 830;
  private static final double PADDING = 5;

  /** The least and the greatest distance between the left edges of two replicas. */
  private static final double MIN = (PAGE - LEFT) / 5;

  private static final double MAX = (PAGE - LEFT) / 3;

  /** The lines of the roles take this part of it at most. The rest has labels. */
  private static final double ROLES = 0.42;

  private static final double WIDEST_ROLE = 22;
  private static final List<String> ORDER =
      List.of(
          "server",
          "gateway",
          "elector",
          "proposer",
          "acceptor",
          "learner",
          "coordinator",
          "participant");

  /** The lanes of the replicas and roles that occur in the entries. */
  static Lanes of(List<Entry> entries) {
    TreeSet<Integer> replicas = new TreeSet<>();
    TreeSet<String> roles = new TreeSet<>();
    for (Entry entry : entries) {
      replicas.add(entry.replica());
      addRoles(entry.fact(), roles);
    }
    List<String> ordered = ORDER.stream().filter(roles::contains).toList();
    return new Lanes(List.copyOf(replicas), ordered.isEmpty() ? List.of("acceptor") : ordered);
  }

  private static void addRoles(Fact fact, Set<String> roles) {
    if (fact instanceof Fact.Happened happened && !happened.role().equals("process")) {
      roles.add(happened.role());
    } else if (fact instanceof Fact.Synced synced) {
      roles.add(synced.role());
    } else {
      fact.message()
          .ifPresent(said -> {
            roles.add(said.from());
            roles.add(said.to());
          });
    }
  }

  private double distance() {
    return Math.max(MIN, Math.min(MAX, (PAGE - LEFT) / Math.max(1, replicas.size())));
  }

  private double roleWidth() {
    return Math.min(WIDEST_ROLE, ROLES * distance() / roles.size());
  }

  private double laneWidth() {
    return 2 * PADDING + roleWidth() * roles.size();
  }

  /** The space for labels between two lanes. */
  double gutter() {
    return distance() - laneWidth();
  }

  double left(int replica) {
    int index = Math.max(0, replicas.indexOf(replica));
    return LEFT + index * distance();
  }

  double right(int replica) {
    return left(replica) + laneWidth();
  }

  double middle(int replica) {
    return left(replica) + laneWidth() / 2;
  }

  /** The line of the role, or the middle of the lane for the process. */
  double x(int replica, String role) {
    int index = roles.indexOf(role);
    return index < 0 ? middle(replica) : left(replica) + PADDING + roleWidth() * (index + 0.5);
  }

  double width() {
    return LEFT + distance() * Math.max(1, replicas.size());
  }
}
