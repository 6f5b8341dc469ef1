package synod.tools.top;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import synod.tools.top.Voters.Standing;

/**
 * Whether the store serves clients, in words, for the headline of the view.
 *
 * @param headline the state in a few words
 * @param reason the reason, and what happens next or what the user can do
 */
record ServiceState(String headline, String reason, boolean serves, Optional<Integer> leader) {

  static ServiceState of(Collection<WatchedReplica> replicas, Optional<RingView.Hop> token) {
    Map<Integer, ReplicaStatus> statuses = WatchedReplica.statuses(replicas);
    return new Evaluation(List.copyOf(replicas), new Verdict(statuses, Set.of()), token).result();
  }

  private record Evaluation(
      List<WatchedReplica> all, Verdict verdict, Optional<RingView.Hop> token) {

    ServiceState result() {
      if (verdict.service() == Verdict.Service.UNKNOWN) {
        return notServing(
            "cannot log in: the replicas refuse this console",
            "Set SYNOD_PASSWORD, SYNOD_USER or SYNOD_TLS; status tells more.");
      }
      if (up().isEmpty()) {
        boolean asked = all.stream().allMatch(WatchedReplica::wasAsked);
        return notServing(
            asked ? "no replica answers" : "asking the replicas ...",
            asked ? "Select one with its number, and press s to start it." : "");
      }
      Optional<Integer> leader = verdict.leading();
      int needed = leader.isPresent() ? quorums().serve() : quorums().elect();
      if (verdict.voters().with(Standing.VOTES, Standing.HIDDEN).size() < needed) {
        return notServing(noLeader(), remedy());
      }
      if (leader.isPresent()) {
        return withLeader(leader.get());
      }
      return verdict.lacksQuorum()
          ? notServing(separated(), remedy())
          : notServing(noLeader(), electionState());
    }

    private String separated() {
      return String.format(
          Locale.ROOT,
          "no leader: %d of %d reach each other, %d are needed",
          verdict.voters().maxTogether(),
          verdict.voters().size(),
          quorums().elect());
    }

    /** The keys that end the outage. */
    private String remedy() {
      return "Nothing is acknowledged now. "
          + (verdict.cutLinks().isEmpty()
              ? "Start replicas (s), or resume them (z)."
              : "Heal all (h), start (s), resume (z).");
    }

    private ServiceState withLeader(int leader) {
      String count = verdict.voters().around(leader) + " of " + verdict.voters().size();
      int needed = quorums().serve();
      if (!verdict.serves()) {
        return new ServiceState(
            "not serving: leader " + leader + " has " + count + ", " + needed + " are needed",
            verdict.lacksQuorum()
                ? remedy()
                : "It reaches too few others: it will stand down, and they elect another.",
            false,
            Optional.of(leader));
      }
      return new ServiceState(
          "serving: leader " + leader + ", quorum " + count,
          String.format(
              Locale.ROOT,
              "It leads at ballot %s; a put is done when %d acceptors have it on disk.",
              verdict.ballot(),
              needed),
          true,
          Optional.of(leader));
    }

    private static ServiceState notServing(String headline, String reason) {
      return new ServiceState(headline, reason, false, Optional.empty());
    }

    private String noLeader() {
      return String.format(
          Locale.ROOT,
          "no leader: %d of %d answer, %d are needed",
          verdict.voters().size() - verdict.voters().with(Standing.DOWN, Standing.SILENT).size(),
          verdict.voters().size(),
          quorums().elect());
    }

    private String electionState() {
      Optional<WatchedReplica> candidate =
          up().stream()
              .filter(r -> r.lastAnswer().roleState("proposer").matches("preparing|recovering"))
              .findFirst();
      if (candidate.isPresent()) {
        return "Replica " + candidate.get().id() + " asks the acceptors to promise its ballot.";
      }
      if (token.isPresent()) {
        return "A token goes round the ring to find the next leader.";
      }
      return verdict
          .namedLeader()
          .map(id -> "Replica " + id + " led and is not heard; soon others suspect it, and elect.")
          .orElse("No leader is known; a replica will send a token round the ring.");
    }

    private List<WatchedReplica> up() {
      return all.stream().filter(WatchedReplica::isUp).toList();
    }

    private ReplicaStatus.Quorums quorums() {
      return verdict.voters().quorums();
    }
  }
}
