package synod.tools.console.explain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import synod.paxos.Ballot;
import synod.tools.console.remote.ReplicaFields;

/**
 * Tells the way of an election's token, hop by hop. The path of a token has every hop but the last,
 * because the first replica that gets it a second time closes the ring.
 */
final class TokenRoute {
  private TokenRoute() {}

  /** The arguments are answers to {@code SYNOD EXPLAIN LEADER}. */
  static List<String> steps(ReplicaFields closer, ReplicaFields leader) {
    long elected = closer.number("last.elected.at");
    long closed = closer.number("last.ringclosed.at");
    long asked = closer.number("last.peersasked.at");
    if (closed < asked && asked <= elected) {
      return List.of(
          "earlier rounds had failed, so replica " + closer.id() + " asked all others directly");
    }
    if (closed > elected || !closer.text("closed.round").equals(closer.text("elected.round"))) {
      return List.of("replica " + closer.id() + " no longer remembers the token's route");
    }
    return hops(closer.ids("closed.path"), closer.id(), ring(closer, leader));
  }

  /** The voters in the order of the ring; none if they may have changed since the election. */
  private static List<Integer> ring(ReplicaFields closer, ReplicaFields leader) {
    if (Ballot.epochOf(closer.number("elected.round"))
        != Ballot.epochOf(leader.round("led.ballot"))) {
      return List.of();
    }
    return closer.ids("replicas").stream()
        .filter(id -> !closer.ids("learners").contains(id))
        .toList();
  }

  private static List<String> hops(List<Integer> path, int closer, List<Integer> ring) {
    List<String> steps = new ArrayList<>(List.of("replica " + path.get(0) + " started it"));
    for (int i = 1; i < path.size(); i++) {
      steps.add(hop(path.subList(0, i), path.get(i), ring));
    }
    if (path.getLast() == closer) {
      steps.add("replica " + closer + " found no replica that took it, and closed the ring");
    } else {
      steps.add(hop(path, closer, ring));
      steps.add("replica " + closer + " had seen it before, and closed the ring");
    }
    return steps;
  }

  private static String hop(List<Integer> visited, int to, List<Integer> ring) {
    int from = visited.getLast();
    List<Integer> ahead = new ArrayList<>(ring);
    Collections.rotate(ahead, -ring.indexOf(from));
    List<Integer> skipped =
        ahead.stream().takeWhile(id -> id != to).filter(id -> !visited.contains(id)).toList();
    String hop = "replica " + from + " passed it to replica " + to;
    return skipped.isEmpty() ? hop : hop + ", skipping " + ReplicaFields.replicas(skipped);
  }
}
