package synod.tools.console.explain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.paxos.Ballot;
import synod.tools.console.remote.ReplicaFields;

/**
 * Tells how the present leadership began: by an election, a hand-over or a change of the members.
 * It never compares the clocks of two machines.
 */
final class LeadershipOrigin {

  private LeadershipOrigin() {}

  /** The arguments are answers to {@code SYNOD EXPLAIN LEADER}. */
  static List<String> lines(ReplicaFields leader, List<ReplicaFields> answers) {
    Optional<ReplicaFields> closer =
        answers.stream()
            .filter(answer -> hasElected(answer, leader))
            .max(Comparator.comparingLong(answer -> answer.number("elected.round")));
    return closer
        .map(LeadershipOrigin::election)
        .orElseGet(() -> List.of("  why       " + other(leader)));
  }

  /** Whether a replica has closed an election that the leader won, and has led ever since. */
  private static boolean hasElected(ReplicaFields closer, ReplicaFields leader) {
    long msAgo = (closer.number("now") - closer.number("last.elected.at")) / 1000;
    return closer.has("elected.winner")
        && closer.number("elected.winner") == leader.id()
        && closer.number("elected.round") > leader.round("stooddown.ballot")
        && msAgo <= leader.number("uptime_ms");
  }

  private static List<String> election(ReplicaFields closer) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "  elected   %s in round %d, closed by replica %d: %s",
            closer.time("last.elected.at"),
            Ballot.numberOf(closer.number("elected.round")),
            closer.id(),
            closer.text("elected.why")));
    if (closer.text("closed.round").equals(closer.text("elected.round"))) {
      lines.add("  token     it had been at replicas " + closer.text("closed.path"));
    }
    return lines;
  }

  private static String other(ReplicaFields leader) {
    boolean wasAsked =
        leader.text("takeover.leads").equals("yes")
            && leader.number("last.takeoverended.at") > leader.number("last.stooddown.at");
    if (wasAsked) {
      return "it was asked to lead at " + leader.time("last.takeoverended.at");
    }
    long round = leader.round("led.ballot");
    return Ballot.epochOf(round) > 0 && Ballot.numberOf(round) == 1
        ? "it has led since the members changed"
        : "no replica that answers remembers its election";
  }
}
