package synod.tools.console.remote;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import synod.store.tables.RestoreOffset;

/**
 * What the replicas say about the members. A configuration file may list replicas that have left,
 * are still joining, or are cut off, and none of these should speak for the cluster.
 */
public final class MemberSurvey {
  private static final int TIMEOUT_MS = 500;

  /** A given address may be the only one, at the end of a slow tunnel. */
  private static final int GIVEN_TIMEOUT_MS = 3000;

  /** Each pass follows the members of a later epoch, or tries the next address of a member. */
  private static final int MAX_PASSES = 10;

  private final Map<Address, ReplicaFields> answers = new LinkedHashMap<>();
  private final Set<Address> asked = new LinkedHashSet<>();
  private final List<Address> known;
  private final Routes routes;
  private List<Address> members;
  private boolean wasAdmitted;

  private MemberSurvey(List<Address> known, Routes routes) {
    this.known = known;
    this.routes = routes;
    this.members = known;
  }

  /**
   * Asks the known members, and then those that they name. The configured ones are asked if none of
   * the known members answers. Given addresses are always asked, since they lead to any replica.
   */
  static MemberSurvey take(List<Address> known, Routes routes) {
    MemberSurvey survey = new MemberSurvey(known, routes);
    survey.ask(routes.areGiven() ? routes.configured() : known);
    for (int pass = 1; pass < MAX_PASSES; pass++) {
      survey.ask(survey.answers.isEmpty() && pass == 1 ? routes.configured() : survey.members);
    }
    return survey;
  }

  /** Whether any replica has answered with something else than an error. */
  boolean wasAdmitted() {
    return wasAdmitted;
  }

  private void ask(List<Address> wanted) {
    List<Address> replicas = wanted.stream().filter(asked::add).toList();
    int timeoutMs = routes.areGiven() ? GIVEN_TIMEOUT_MS : TIMEOUT_MS;
    List<RespReply> replies = Poll.askEach(replicas, timeoutMs, "SYNOD", "MEMBERS");
    wasAdmitted |=
        replies.stream()
            .anyMatch(one -> !(one instanceof RespReply.Failure || one instanceof RespReply.Nil));
    for (int i = 0; i < replicas.size(); i++) {
      take(replicas.get(i), replies.get(i).fields());
    }
    Optional<ReplicaFields> newest = newest();
    members =
        listed(newest).stream()
            .map(
                one -> one.id() == Address.NO_ID ? one : routes.choose(one, newest, answers, asked))
            .toList();
  }

  private void take(Address replica, Map<String, String> fields) {
    ReplicaFields answer = new ReplicaFields(replica.id(), fields);
    if (answer.has("epoch") && routes.admits(replica, answer)) {
      int id = replica.id() == Address.NO_ID ? (int) answer.number("self") : replica.id();
      answers.put(replica.withId(id), new ReplicaFields(id, fields));
    }
  }

  /** The list of the configuration holds until the members change for the first time. */
  private List<Address> listed(Optional<ReplicaFields> newest) {
    return newest
        .filter(answer -> answer.number("epoch") > 0 || routes.areGiven())
        .map(answer -> MemberFields.addresses(answer, known.get(0).access()))
        .orElseGet(() -> routes.listed(known));
  }

  /**
   * A recovered or restored cluster begins with epoch 0 again, and its old members may still run.
   */
  private boolean isSuperseded(ReplicaFields answer) {
    return answer.has("applied")
        && answers.values().stream()
            .anyMatch(other ->
                RestoreOffset.liesBetween(answer.number("applied"), other.number("applied")));
  }

  /**
   * The answer with the latest epoch. Of several lists for it the most frequent one, from a replica
   * with a leader.
   */
  Optional<ReplicaFields> newest() {
    return answers.values().stream()
        .filter(answer -> !isSuperseded(answer))
        .max(
            Comparator.<ReplicaFields>comparingLong(answer -> answer.number("epoch"))
                .thenComparingLong(
                    answer -> answers.values().stream().filter(one -> agree(one, answer)).count())
                .thenComparing(MemberFields::reachesLeader));
  }

  private static boolean agree(ReplicaFields one, ReplicaFields other) {
    return one.number("epoch") == other.number("epoch") && ids(one).equals(ids(other));
  }

  private static Set<String> ids(ReplicaFields answer) {
    return Set.copyOf(MemberFields.memberNames(answer));
  }

  List<Address> members() {
    return members;
  }

  /** The latest epoch that a replica has told of; -1 if none has. */
  long epoch() {
    return newest().map(answer -> answer.number("epoch")).orElse(-1L);
  }

  /** How well a replica can speak for the cluster, the best first. */
  public enum Standing {
    /** It is a member in the latest epoch, and reaches a leader. */
    SERVING,
    /** It is a member in the latest epoch. */
    LEADERLESS,
    /** It is a member in the latest epoch, and serves no further client but operators. */
    FULL,
    /** It has not answered. */
    SILENT,
    /** It is in an earlier epoch or cluster, has other members, or is no member. */
    OUTSIDE
  }

  Standing standing(Address replica) {
    ReplicaFields answer = answers.get(replica);
    if (answer == null) {
      return Standing.SILENT;
    }
    boolean isMember =
        answer.number("epoch") >= 0
            && !isSuperseded(answer)
            && answer.has("member." + replica.id())
            && newest().filter(newest -> agree(newest, answer)).isPresent();
    if (!isMember) {
      return Standing.OUTSIDE;
    }
    if (answer.has("clients")) {
      return Standing.FULL;
    }
    return MemberFields.reachesLeader(answer) ? Standing.SERVING : Standing.LEADERLESS;
  }
}
