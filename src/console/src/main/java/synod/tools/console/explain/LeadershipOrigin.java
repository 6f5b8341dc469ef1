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
  /** The request of a slow leader expires after 5 s. A later hand-over has another reason. */
  private static final long NOMINATION_MICROS = 6_000_000;

  private static final String INDENT = " ".repeat(12);

  private LeadershipOrigin() {}

  /** The arguments are answers to {@code SYNOD EXPLAIN LEADER}. */
  static List<String> lines(ReplicaFields leader, List<ReplicaFields> answers) {
    Optional<ReplicaFields> closer =
        answers.stream()
            .filter(answer -> hasElected(answer, leader))
            .max(Comparator.comparingLong(answer -> answer.number("elected.round")));
    return closer
        .map(one -> election(one, leader))
        .orElseGet(() ->
            wasNominated(leader) ? nomination(leader) : List.of("  why       " + other(leader)));
  }

  private static boolean wasAsked(ReplicaFields leader) {
    return leader.text("takeover.leads").equals("yes")
        && leader.number("last.takeoverended.at") > leader.number("last.stooddown.at");
  }

  private static boolean wasNominated(ReplicaFields leader) {
    long took = leader.number("last.takeoverended.at") - leader.number("last.nominated.at");
    return wasAsked(leader)
        && leader.has("nominated.ballot")
        && took >= 0
        && took <= NOMINATION_MICROS;
  }

  private static List<String> nomination(ReplicaFields leader) {
    return List.of(
        String.format(
            Locale.ROOT,
            "  why       leader %s was slow, and handed over at %s",
            Ballot.parse(leader.text("nominated.ballot")).replica(),
            leader.time("last.nominated.at")),
        INDENT + leader.text("nominated.why"),
        INDENT + comparison(leader, "nominated"));
  }

  /** Tells if the leader has found itself slow at its present ballot, and has not handed over. */
  static List<String> staysSlow(ReplicaFields leader) {
    if (!leader.has("staysslow.ballot")
        || !leader.text("staysslow.ballot").equals(leader.text("led.ballot"))) {
      return List.of();
    }
    return List.of(
        "  stays     at " + leader.time("last.staysslow.at") + " it was slow itself",
        INDENT + leader.text("staysslow.why"),
        INDENT + comparison(leader, "staysslow"),
        INDENT + "it keeps the leadership, since the slowness seems to follow it:",
        INDENT + "look for a limit that all machines have, or type 'lead N'");
  }

  private static String comparison(ReplicaFields leader, String event) {
    return String.format(
        Locale.ROOT,
        "that added %d ms to a write, and replica %d would need %d ms in all",
        leader.number(event + ".leader_ms"),
        leader.number(event + ".successor"),
        leader.number(event + ".successor_ms"));
  }

  /** Whether a replica has closed an election that the leader won, and has led ever since. */
  private static boolean hasElected(ReplicaFields closer, ReplicaFields leader) {
    long msAgo = (closer.number("now") - closer.number("last.elected.at")) / 1000;
    return closer.has("elected.winner")
        && closer.number("elected.winner") == leader.id()
        && closer.number("elected.round") > leader.round("stooddown.ballot")
        && msAgo <= leader.number("uptime_ms");
  }

  private static List<String> election(ReplicaFields closer, ReplicaFields leader) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "  elected   %s in round %d, closed by replica %d: %s",
            closer.time("last.elected.at"),
            Ballot.numberOf(closer.number("elected.round")),
            closer.id(),
            closer.text("elected.why")));
    String label = "  token     ";
    for (String step : TokenRoute.steps(closer, leader)) {
      lines.add(label + step);
      label = " ".repeat(label.length());
    }
    return lines;
  }

  /** The promises for the present ballot. Empty if the leader has forgotten them. */
  static List<String> phase1(ReplicaFields leader) {
    String ballot = leader.text("led.ballot");
    if (leader.has("recovered.by") && leader.text("recovered.ballot").equals(ballot)) {
      return List.of(
          String.format(
              Locale.ROOT,
              "  phase 1   %s %s promised ballot %s, which made a quorum",
              leader.time("last.recovered.at"),
              ReplicaFields.replicas(leader.ids("recovered.by")),
              ballot),
          String.format(
              Locale.ROOT,
              "            from slot %d on, it adopted %s and filled %s with no-ops",
              leader.number("recovered.from"),
              count(leader.number("recovered.adopted"), "accepted value"),
              count(leader.number("recovered.gaps"), "gap")));
    }
    return List.of();
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  private static String other(ReplicaFields leader) {
    if (wasAsked(leader)) {
      return "it was asked to lead, and the hand-over ended at "
          + leader.time("last.takeoverended.at");
    }
    long round = leader.round("led.ballot");
    return Ballot.epochOf(round) > 0 && Ballot.numberOf(round) == 1
        ? "it has led since the members changed"
        : "no replica that answers remembers its election";
  }
}
