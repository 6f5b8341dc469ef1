package synod.tools.top;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import synod.tools.top.ReplicaStatus.Presence;
import synod.tools.top.Voters.Standing;

/**
 * Whether the store serves, how many more failures it survives, and what to type. It is a function
 * of what the replicas report, and {@code status} and {@code top} both show it.
 *
 * <ol>
 *   <li>A replica that runs and tells nothing is no reason to report an outage, and no reserve.
 *   <li>{@code recover} can lose writes. It is named only if the voters that have ended or lost
 *       their disks leave no quorum.
 * </ol>
 */
public final class Verdict {
  /** After its start a replica needs a moment to reach the others, and to be admitted. */
  private static final long YOUNG_MS = 15_000;

  private final Map<Integer, ReplicaStatus> statuses;
  private final Set<Integer> withoutRoute;
  private final Voters voters;

  public enum Service {
    /** All replicas serve, and all voters vote and reach each other. */
    WHOLE,
    DEGRADED,
    /** A quorum is there, and has no leader at the moment. */
    ELECTING,
    NO_QUORUM,
    /** Replicas run, and none tells this console anything. */
    UNKNOWN
  }

  /**
   * Judges one answer of each replica.
   *
   * @param statuses of all replicas, also of those that did not answer
   * @param withoutRoute the replicas for which this console has no address that it can use
   */
  public Verdict(Map<Integer, ReplicaStatus> statuses, Set<Integer> withoutRoute) {
    this(statuses, withoutRoute, false);
  }

  private Verdict(
      Map<Integer, ReplicaStatus> statuses, Set<Integer> withoutRoute, boolean believesPeers) {
    this.statuses = new TreeMap<>(statuses);
    this.withoutRoute = Set.copyOf(withoutRoute);
    this.voters = new Voters(this.statuses, withoutRoute, believesPeers);
  }

  /**
   * The replicas that give this console no answer, although others reach them. They have just
   * ended, or only their client ports cannot be reached.
   */
  public Set<Integer> disputed() {
    return Set.copyOf(voters.disputed());
  }

  /**
   * Whether a replica misses another one that answers this console. That one has just had a pause,
   * or the link between the two is broken.
   */
  public boolean missesOneThatAnswers() {
    return cutLinks().isEmpty()
        && up().stream()
            .anyMatch(one ->
                one.peers().stream()
                    .filter(peer -> one.field("refused." + peer).isEmpty())
                    .anyMatch(peer -> voters.isUp(peer) && !one.reaches(peer)));
  }

  /** The verdict if the others have had the time to miss the {@link #disputed}, and do not. */
  public Verdict believingPeers() {
    return new Verdict(statuses, withoutRoute, true);
  }

  private List<ReplicaStatus> up() {
    return statuses.values().stream().filter(one -> one.presence() == Presence.UP).toList();
  }

  Voters voters() {
    return voters;
  }

  /** The leader according to the replica with the highest ballot, if it was asked and runs. */
  public Optional<Integer> leader() {
    return namedLeader().filter(statuses::containsKey).filter(this::runs);
  }

  private boolean runs(int id) {
    return voters.isUp(id) || voters.with(Standing.HIDDEN).contains(id);
  }

  /** The leader according to the replica with the highest ballot. */
  Optional<Integer> namedLeader() {
    return knowsLeader().map(one -> (int) one.number("leader"));
  }

  String ballot() {
    return knowsLeader().map(one -> one.field("ballot")).orElse("");
  }

  private Optional<ReplicaStatus> knowsLeader() {
    return up().stream()
        .filter(one -> !one.field("leader").isEmpty())
        .max(Comparator.comparingLong(one -> ReplicaStatus.round(one.field("ballot"))));
  }

  /** The same, if it runs and does not say itself that it does not lead. */
  Optional<Integer> leading() {
    return namedLeader()
        .filter(this::runs)
        .filter(
            id -> !voters.isUp(id) || voters.status(id).roleState("proposer").equals("leading"));
  }

  public Service service() {
    if (up().isEmpty() && !voters.with(Standing.HIDDEN).isEmpty()) {
      return Service.UNKNOWN;
    }
    if (leading().filter(id -> voters.around(id) >= voters.quorums().serve()).isPresent()) {
      return isWhole() ? Service.WHOLE : Service.DEGRADED;
    }
    return lacksQuorum() ? Service.NO_QUORUM : Service.ELECTING;
  }

  public boolean serves() {
    return List.of(Service.WHOLE, Service.DEGRADED).contains(service());
  }

  /** Whether no leader can be elected, however long one waits. */
  boolean lacksQuorum() {
    return voters.maxTogether() < voters.quorums().elect();
  }

  /** Whether this console has no route to a replica that one of the others reaches. */
  public boolean isElsewhere(int id) {
    return voters.isElsewhere(id);
  }

  private boolean isWhole() {
    return statuses.keySet().stream().allMatch(id -> voters.isUp(id) || isElsewhere(id))
        && voters.disputed().isEmpty()
        && voters.closeKnit() + voters.with(Standing.HIDDEN).size() == voters.size()
        && up().stream().allMatch(ReplicaStatus::isSound);
  }

  /** Whether there is a quorum now, and none without these replicas. */
  public boolean losesQuorumWithout(List<Integer> ids) {
    Map<Integer, ReplicaStatus> remaining = new TreeMap<>(statuses);
    ids.forEach(id -> remaining.replace(id, ReplicaStatus.withoutAnswer(Presence.DOWN, 0)));
    return service() != Service.NO_QUORUM
        && new Verdict(remaining, withoutRoute).service() == Service.NO_QUORUM;
  }

  /** How many more voters may fail for sure, whichever they are. */
  public int reserve() {
    return Math.max(0, voters.closeKnit() - voters.quorums().elect());
  }

  /**
   * Whether the verdict may soon improve by itself: an election runs, or all replicas answer and
   * one has just started or waits for its vote.
   */
  public boolean isSettling() {
    if (service() == Service.ELECTING && !needsHiddenVotes()) {
      return true;
    }
    return service() != Service.WHOLE
        && up().size() == statuses.size()
        && voters.with(Standing.EXCLUDED, Standing.STALLED).isEmpty()
        && cutLinks().isEmpty()
        && up().stream().allMatch(ReplicaStatus::isSound)
        && (!voters.with(Standing.WAITS).isEmpty()
            || up().stream().anyMatch(one -> one.isYoungerThan(YOUNG_MS)));
  }

  /** The links that are cut by command, such as {@code 1-3 2-3}. */
  public String cutLinks() {
    Map<Integer, String> fields = new TreeMap<>();
    statuses.forEach((id, status) -> fields.put(id, status.field("cut")));
    return ReplicaStatus.cutLinks(fields);
  }

  // ---------------------------------------------------------------- in words

  /** The verdict, and below it the reasons and the advice. */
  public List<String> lines() {
    return lines(Map.of());
  }

  /** The same with the hosts at which this console has looked. They count if no replica is up. */
  public List<String> lines(Map<Integer, String> tried) {
    List<String> lines = new ArrayList<>(List.of(headline()));
    if (service() == Service.NO_QUORUM || needsHiddenVotes()) {
      lines.addAll(outage(up().isEmpty() ? tried : hosts()));
    } else if (service() != Service.UNKNOWN) {
      voters.with(Standing.WAITS, Standing.EXCLUDED).forEach(id -> lines.add(withoutVote(id)));
    }
    if (statuses.values().stream().anyMatch(one -> one.presence() == Presence.FULL)) {
      lines.add(
          "  a full replica serves the clients that it has. Close some, or raise"
              + " clients.max-connections in its file and send it SIGHUP");
    }
    return lines;
  }

  /** Whether only voters that tell nothing could make up the quorum of an election. */
  private boolean needsHiddenVotes() {
    return service() == Service.ELECTING
        && voters.with(Standing.VOTES).size() < voters.quorums().elect();
  }

  private String headline() {
    if (needsHiddenVotes()) {
      return "the store does not serve: it has no leader, and needs votes that this console cannot"
          + " see";
    }
    if (service() == Service.NO_QUORUM
        && voters.maxTogether() == 0
        && !voters.with(Standing.WAITS).isEmpty()) {
      return "the store does not serve: the replicas that run vote only when they have heard more"
          + " of the others";
    }
    return switch (service()) {
      case WHOLE, DEGRADED -> "the store serves, and " + survival();
      case ELECTING -> "the store does not serve: an election runs; 'explain leader' tells more";
      case UNKNOWN -> "whether the store serves is unknown: the replicas refuse this console";
      case NO_QUORUM ->
          String.format(
              Locale.ROOT,
              "the store does not serve: %d of %d replicas reach each other, %d are needed",
              voters.maxTogether(),
              voters.size(),
              voters.quorums().elect());
    };
  }

  private String survival() {
    boolean isExact = voters.closeKnit() == voters.with(Standing.VOTES, Standing.HIDDEN).size();
    int reserve = reserve();
    if (reserve == 0) {
      return (isExact ? "does" : "might") + " not survive the failure of a voter";
    }
    String count = reserve == 1 ? "1 voter" : reserve + " voters";
    return "survives the failure of " + (isExact ? "" : "at least ") + count;
  }

  private String withoutVote(int id) {
    String state = voters.status(id).roleState("acceptor");
    String next =
        switch (state) {
          case "diverged" -> "type 'repair " + id + "'";
          case "quarantined", "learning" ->
              "if its original directory is lost, let it catch up and type 'member replace "
                  + id
                  + "'";
          case "repairing" -> "it votes again when it has caught up";
          default -> "it waits for the others to admit its disk; see 'explain leader'";
        };
    return "  replica " + id + " does not vote (" + state + "): " + next;
  }

  private List<String> outage(Map<Integer, String> hosts) {
    List<String> lines = new ArrayList<>();
    List<String> remedies = new ArrayList<>();
    if (!cutLinks().isEmpty()) {
      lines.add("  cut by command: " + cutLinks());
      remedies.add("heal");
    }
    list("down", voters.with(Standing.DOWN), String::valueOf, lines);
    list("silent", voters.with(Standing.SILENT), String::valueOf, lines);
    list("waiting for their disks", voters.with(Standing.STALLED), String::valueOf, lines);
    list(
        "without a vote",
        voters.with(Standing.WAITS, Standing.EXCLUDED),
        id -> id + " (" + voters.status(id).roleState("acceptor") + ")",
        lines);
    if (Set.copyOf(hosts.values()).size() > 1) {
      // The console's 'start' would begin an empty replica here, beside the data of a service.
      for (int id : voters.with(Standing.DOWN)) {
        lines.add("  start replica " + id + " on " + hosts.get(id) + ", in the same way as before");
      }
    } else {
      voters.with(Standing.DOWN).forEach(id -> remedies.add("start " + id));
      // 'heal' fails while a replica is paused, and 'start' waits for a quorum.
      remedies.addAll(0, voters.with(Standing.SILENT).stream().map(id -> "resume " + id).toList());
    }
    if (!remedies.isEmpty()) {
      lines.add("  type in the console: " + String.join(", ", remedies));
    }
    lastResort().ifPresent(lines::add);
    return lines;
  }

  private Map<Integer, String> hosts() {
    Map<Integer, String> hosts = new TreeMap<>();
    up().forEach(one -> one.peers().forEach(id -> hosts.putIfAbsent(id, one.hostOf(id))));
    return hosts;
  }

  private static void list(
      String title, List<Integer> ids, IntFunction<String> text, List<String> lines) {
    if (!ids.isEmpty()) {
      lines.add(
          "  " + title + ": " + ids.stream().map(text::apply).collect(Collectors.joining(" ")));
    }
  }

  /**
   * If replicas refuse each other, those that answer may be the strangers. The disputed may run.
   */
  private Optional<String> lastResort() {
    int left = voters.size() - voters.with(Standing.DOWN, Standing.EXCLUDED).size();
    boolean hasSurvivor = !voters.with(Standing.VOTES, Standing.WAITS).isEmpty();
    if (!hasSurvivor
        || !voters.disputed().isEmpty()
        || up().stream().anyMatch(ReplicaStatus::refusesAny)) {
      return Optional.empty();
    }
    if (left < voters.quorums().elect()) {
      return Optional.of(
          "  if no quorum can come back: 'recover' makes a cluster of the survivors"
              + " (docs/operate/recovery.md)");
    }
    return voters.with(Standing.SILENT).isEmpty()
        ? Optional.empty()
        : Optional.of(
            "  a silent replica may run, and serve others: look at its machine and the network");
  }
}
