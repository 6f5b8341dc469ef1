package synod.tools.top;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.tools.top.ReplicaStatus.Presence;

/** The voters of a cluster, whether each can vote, and which of them reach each other. */
final class Voters {
  private final Map<Integer, ReplicaStatus> statuses;
  private final SortedMap<Integer, Standing> standings = new TreeMap<>();
  private final Set<Integer> elsewhere = new TreeSet<>();
  private final Set<Integer> disputed = new TreeSet<>();
  private final ReplicaStatus.Quorums quorums;

  enum Standing {
    VOTES,
    /** It runs, and tells this console nothing. It may vote. */
    HIDDEN,
    /** It answers, and its disk does not. */
    STALLED,
    /** It answers, and will vote without help when it has heard the others. */
    WAITS,
    /** It answers, and votes again only if an operator and a quorum let it. */
    EXCLUDED,
    SILENT,
    DOWN
  }

  /**
   * Finds the standing of each.
   *
   * @param withoutRoute the replicas for which this console has no address that it can use
   * @param believesPeers whether the {@link #disputed} count as running
   */
  Voters(Map<Integer, ReplicaStatus> statuses, Set<Integer> withoutRoute, boolean believesPeers) {
    this.statuses = statuses;
    Optional<ReplicaStatus> informed = bestInformed();
    up().forEach(one -> one.peers().stream().filter(one::reaches).forEach(elsewhere::add));
    elsewhere.removeIf(id -> !List.of(Standing.DOWN, Standing.SILENT).contains(standing(id)));
    elsewhere.stream()
        .filter(id -> statuses.containsKey(id) && !withoutRoute.contains(id))
        .forEach(disputed::add);
    if (!believesPeers) {
      elsewhere.removeAll(disputed);
    }
    for (int id : informed.map(this::listedBy).orElseGet(this::byTheirOwnWord)) {
      standings.put(id, isElsewhere(id) ? Standing.HIDDEN : standing(id));
    }
    List<String> sizes = new ArrayList<>();
    informed.ifPresent(one -> sizes.add(one.field("quorums")));
    up().forEach(one -> sizes.add(one.field("quorums")));
    this.quorums = ReplicaStatus.Quorums.of(sizes, standings.size());
  }

  private List<ReplicaStatus> up() {
    return statuses.keySet().stream().filter(this::isUp).map(this::status).toList();
  }

  boolean isUp(int id) {
    return status(id).presence() == Presence.UP;
  }

  /** Whether this console has no route to a replica that one of the others reaches. */
  boolean isElsewhere(int id) {
    return elsewhere.contains(id);
  }

  /** Those that give no answer at their address, although one of the others reaches them. */
  Set<Integer> disputed() {
    return disputed;
  }

  ReplicaStatus status(int id) {
    return statuses.getOrDefault(id, ReplicaStatus.withoutAnswer(Presence.SILENT, 0));
  }

  /** A newcomer does not know that it is a voter, and a former member may think that it is. */
  private Optional<ReplicaStatus> bestInformed() {
    return statuses.keySet().stream()
        .filter(id -> status(id).peers().contains(id) && status(id).field("diverged").isEmpty())
        .map(this::status)
        .max(
            Comparator.comparingLong(
                    (ReplicaStatus one) -> ReplicaStatus.round(one.field("ballot")))
                .thenComparingLong(one -> one.number("applied")));
  }

  private Set<Integer> listedBy(ReplicaStatus informed) {
    Set<Integer> listed = new TreeSet<>(informed.peers());
    listed.removeAll(informed.ids("learners"));
    return listed;
  }

  private Set<Integer> byTheirOwnWord() {
    Set<Integer> listed = new TreeSet<>(statuses.keySet());
    listed.removeAll(ReplicaStatus.nonVoters(statuses));
    return listed;
  }

  private Standing standing(int id) {
    ReplicaStatus status = status(id);
    return switch (status.presence()) {
      case DOWN -> Standing.DOWN;
      case SILENT -> Standing.SILENT;
      case FULL, FORBIDDEN -> Standing.HIDDEN;
      case UP ->
          switch (status.roleState("acceptor")) {
            case "voting" -> status.hasStalledDisk() ? Standing.STALLED : Standing.VOTES;
            case "quarantined", "learning", "diverged" -> Standing.EXCLUDED;
            default -> Standing.WAITS;
          };
    };
  }

  int size() {
    return standings.size();
  }

  ReplicaStatus.Quorums quorums() {
    return quorums;
  }

  List<Integer> with(Standing... wanted) {
    List<Standing> any = List.of(wanted);
    return standings.keySet().stream().filter(id -> any.contains(standings.get(id))).toList();
  }

  /** How many voters that may vote have links to this one and back, itself included. */
  int around(int id) {
    return (int)
        with(Standing.VOTES, Standing.HIDDEN).stream().filter(peer -> areLinked(id, peer)).count();
  }

  /** The most voters that one candidate could gather. */
  int maxTogether() {
    return with(Standing.VOTES, Standing.HIDDEN).stream().mapToInt(this::around).max().orElse(0);
  }

  /** The size of a group in which all vote for sure, and any could be elected by the others. */
  int closeKnit() {
    List<Integer> group = new ArrayList<>(with(Standing.VOTES));
    while (group.stream().anyMatch(id -> missingLinks(id, group) > 0)) {
      group.stream()
          .max(Comparator.comparingLong(id -> missingLinks(id, group)))
          .ifPresent(group::remove);
    }
    return group.size();
  }

  private long missingLinks(int id, List<Integer> group) {
    return group.stream()
        .filter(peer ->
            !areLinked(id, peer)
                || status(id).isTokenBlockedTo(peer)
                || status(peer).isTokenBlockedTo(id))
        .count();
  }

  boolean areLinked(int one, int other) {
    return one == other || (hears(one, other) && hears(other, one));
  }

  /** A link that has just been cut counts as reachable for another second. */
  private boolean hears(int id, int peer) {
    ReplicaStatus status = status(id);
    return status.reaches(peer)
        && !status.ids("cut").contains(peer)
        && status.field("refused." + peer).isEmpty();
  }
}
