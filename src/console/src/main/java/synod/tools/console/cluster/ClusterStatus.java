package synod.tools.console.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;
import synod.tools.top.Bottlenecks;
import synod.tools.top.Problem;
import synod.tools.top.ReplicaStatus;
import synod.tools.top.Verdict;

/** The status of all replicas at one moment, as {@code status} shows it. */
public final class ClusterStatus {
  private static final int TIMEOUT_MS = 3000;

  /** As long as a command of a client waits for a leader. */
  private static final Duration ELECTION = Duration.ofSeconds(10);

  /** Within this time the others miss a replica that has ended, and hear one that runs. */
  private static final Duration NOTICING = Duration.ofSeconds(3);

  private static final long POLL_MS = 200;

  private final List<Address> replicas;
  private final Map<Integer, ReplicaStatus> statuses;
  private final Map<Integer, ReplicaFields> up = new TreeMap<>();
  private final ReplicaFields.Refusals refusals;
  private final Verdict verdict;

  private ClusterStatus(
      List<Address> replicas, Map<Integer, ReplicaStatus> statuses, Verdict verdict) {
    this.replicas = replicas;
    this.statuses = statuses;
    statuses.forEach((id, status) -> {
      if (status.presence() == ReplicaStatus.Presence.UP) {
        up.put(id, new ReplicaFields(id, status.fields()));
      }
    });
    this.refusals = new ReplicaFields.Refusals(up.values());
    this.verdict = verdict;
  }

  /** Asks all replicas at the same time. */
  public static ClusterStatus query(List<Address> replicas) {
    return query(replicas, TIMEOUT_MS);
  }

  static ClusterStatus query(List<Address> replicas, int timeoutMs) {
    Map<Integer, ReplicaStatus> statuses = Poll.status(replicas, timeoutMs);
    Set<Integer> withoutRoute =
        replicas.stream()
            .filter(one -> !one.hasRoute())
            .map(Address::id)
            .collect(Collectors.toSet());
    return new ClusterStatus(replicas, statuses, new Verdict(statuses, withoutRoute));
  }

  /** Asks again for a while if replicas answer and the store does not serve. */
  static ClusterStatus queryAfterElection(List<Address> replicas) {
    return queryWhile(replicas, ELECTION, status -> !status.serves() && !status.up.isEmpty());
  }

  /** Asks again for a while if the cluster is in a state that passes by itself. */
  public static ClusterStatus querySettled(List<Address> replicas) {
    return new Await(ELECTION, POLL_MS)
        .answer(() -> queryUndisputed(replicas), status -> !status.verdict.isSettling());
  }

  /**
   * Asks again if a replica may have just ended, or has just come back. If the others still reach
   * one that gives no answer then, it runs.
   */
  private static ClusterStatus queryUndisputed(List<Address> replicas) {
    ClusterStatus first =
        queryWhile(replicas, NOTICING, status -> status.verdict.missesOneThatAnswers());
    Set<Integer> disputed = first.verdict.disputed();
    if (disputed.isEmpty()) {
      return first;
    }
    ClusterStatus last =
        queryWhile(replicas, NOTICING, status -> !status.verdict.disputed().isEmpty());
    return disputed.containsAll(last.verdict.disputed())
        ? new ClusterStatus(replicas, last.statuses, last.verdict.believingPeers())
        : last;
  }

  private static ClusterStatus queryWhile(
      List<Address> replicas, Duration limit, Predicate<ClusterStatus> again) {
    return new Await(limit, POLL_MS).answer(() -> query(replicas), again.negate());
  }

  public Verdict verdict() {
    return verdict;
  }

  /** The replicas that answered. */
  public List<Integer> up() {
    return List.copyOf(up.keySet());
  }

  boolean isNonVoting(int id) {
    return ReplicaStatus.nonVoters(statuses).contains(id);
  }

  /** Whether the leader lists this replica. */
  boolean isMember(int id) {
    return leader().filter(leader -> fields(leader).has("peer." + id)).isPresent();
  }

  public boolean areAllDown() {
    return statuses.values().stream()
        .allMatch(status -> status.presence() == ReplicaStatus.Presence.DOWN);
  }

  /** See {@link Verdict#leader}. */
  public Optional<Integer> leader() {
    return verdict.leader();
  }

  private List<Integer> running() {
    return replicas.stream()
        .map(Address::id)
        .filter(id -> up.containsKey(id) || verdict.isElsewhere(id))
        .toList();
  }

  public boolean serves() {
    return verdict.serves();
  }

  private boolean isFull(int id) {
    return fields(id).has("full");
  }

  /** A field of a replica; empty if it did not answer or does not have the field. */
  public String field(int id, String name) {
    return fields(id).text(name);
  }

  private ReplicaFields fields(int id) {
    return up.getOrDefault(id, new ReplicaFields(id, Map.of()));
  }

  // ---------------------------------------------------------------- output

  /**
   * Returns whether programs cannot write, because of {@code CLIENT PAUSE} or an import.
   *
   * @param printImports prints the unfinished imports that a replica knows, and has that answer
   */
  public boolean printTo(Screen screen, Predicate<Address> printImports) {
    if (up.isEmpty() && !isForbidden() && replicas.get(0).id() == Address.NO_ID) {
      replicas.forEach(given -> screen.print("no replica answers at " + given));
      return false;
    }
    screen.print(table());
    Map<Integer, String> tried = new TreeMap<>();
    replicas.forEach(replica -> tried.put(replica.id(), replica.host()));
    verdict.lines(tried).forEach(screen::print);
    bottleneckLines().forEach(screen::print);
    ringLines().forEach(screen::print);
    if (leader().filter(leader -> field(leader, "leases").equals("on")).isPresent()) {
      screen.print("leases: on");
    }
    upgradeLine().ifPresent(screen::print);
    roomLines().forEach(screen::print);
    BackupLines.of(up.values()).forEach(screen::print);
    List<String> pauses = up.values().stream().map(one -> one.text("client_pause")).toList();
    // The read would wait without a quorum, or in a pause of all commands.
    boolean isImporting =
        serves() && !pauses.contains("all") && bestInformed().map(printImports::test).orElse(false);
    return isImporting || pauses.stream().anyMatch(mode -> !mode.isEmpty());
  }

  /**
   * A replica that is behind may have missed the end of an upgrade. Older versions tell nothing.
   */
  Optional<String> upgradeLine() {
    List<String> states = up.values().stream().map(replica -> replica.text("upgrade")).toList();
    return states.contains("unfinished") && !states.contains("finished")
        ? Optional.of(
            "upgrade: unfinished, so some fixes and features are off. When all replicas run the"
                + " new version, type 'upgrade finish'")
        : Optional.empty();
  }

  /** What limits the cluster, and one line for each other replica that is slow or behind. */
  List<String> bottleneckLines() {
    Bottlenecks bottlenecks = new Bottlenecks(statuses, verdict);
    List<String> lines = new ArrayList<>();
    bottlenecks.sentence().ifPresent(lines::add);
    bottlenecks.problems().forEach(problem -> lines.add(problem.line()));
    return lines;
  }

  /** The free memory of the fullest replica, the number of sessions, and the long tasks of each. */
  List<String> roomLines() {
    List<String> lines = new ArrayList<>();
    up.values().stream()
        .filter(replica -> replica.number("maxmemory") > 0)
        .min(Comparator.comparingLong(one -> one.number("maxmemory") - one.number("memory")))
        .ifPresent(one -> lines.add(memoryLine(one)));
    up.values().stream()
        .filter(replica -> replica.has("sessions"))
        .max(Comparator.comparingLong(one -> one.number("applied")))
        .ifPresent(one -> lines.add("sessions: " + one.text("sessions")));
    up.values().stream()
        .filter(replica -> replica.has("progress"))
        .forEach(one -> lines.add("replica " + one.id() + " " + one.text("progress")));
    return lines;
  }

  private static String memoryLine(ReplicaFields replica) {
    long used = replica.number("memory");
    long limit = replica.number("maxmemory");
    long caches = replica.number("memory_caches");
    return String.format(
        Locale.ROOT,
        "memory: the keys take %d of %d MiB, %d MiB are left%s",
        used >> 20,
        limit >> 20,
        Math.max(0, (limit >> 20) - (used >> 20)),
        caches > 0 ? ", and caches can give back " + (caches >> 20) : "");
  }

  /** The leader, or another replica that is up if this console has no route to the leader. */
  private Optional<Address> bestInformed() {
    return replicas.stream()
        .filter(one -> up.containsKey(one.id()))
        .max(Comparator.comparing(one -> leader().equals(Optional.of(one.id()))));
  }

  TextTable table() {
    List<String> head = new ArrayList<>();
    head.addAll(List.of("id", "state", "ballot", "promised", "chosen", "applied", "lag", "keys"));
    head.addAll(ReplicaCommands.ROLES);
    TextTable table = new TextTable(head.toArray(String[]::new));
    long chosen = up.values().stream().mapToLong(r -> r.number("chosen")).max().orElse(0);
    replicas.forEach(replica -> table.add(row(replica.id(), chosen)));
    return table;
  }

  private List<String> row(int id, long chosen) {
    ReplicaFields replica = fields(id);
    List<String> row = new ArrayList<>(List.of(String.valueOf(id), state(id)));
    List.of("ballot", "promised", "chosen", "applied").forEach(name -> row.add(replica.text(name)));
    row.add(up.containsKey(id) ? String.valueOf(chosen - replica.number("applied")) : "");
    row.add(replica.text("keys"));
    ReplicaCommands.ROLES.forEach(role -> row.add(shortened(replica.text("role." + role))));
    return row;
  }

  /** A replica is refused if at least half of those that are up refuse to talk to it. */
  private String state(int id) {
    if (up.containsKey(id) && 2 * refusals.countAgainst(id) >= Math.max(2, up.size())) {
      return "refused";
    }
    if (fields(id).has("diverged")) {
      return "diverged";
    }
    ReplicaStatus status = Objects.requireNonNull(statuses.get(id));
    String state = isFull(id) ? "read-only" : status.presence().toString().toLowerCase(Locale.ROOT);
    String shown = verdict.isElsewhere(id) ? "no route" : state;
    return leader().filter(leader -> leader == id).isPresent() ? shown + " *" : shown;
  }

  /** Shortens {@code idle restarts=2} to {@code idle +2}. */
  private static String shortened(String role) {
    return role.replaceFirst(" restarts=0$", "").replaceFirst(" restarts=", " +");
  }

  /** Whether the replicas that run refuse this console, so that it knows nothing. */
  private boolean isForbidden() {
    return verdict.service() == Verdict.Service.UNKNOWN;
  }

  /** The ring, with silent replicas in brackets, and one line for each problem. */
  List<String> ringLines() {
    String order =
        replicas.stream()
            .map(r -> running().contains(r.id()) ? "" + r.id() : "(" + r.id() + ")")
            .collect(Collectors.joining(" > "));
    List<String> unreached = unreachedPeers();
    boolean allReachAll =
        !up.isEmpty()
            && running().size() == up.size()
            && unreached.isEmpty()
            && refusals.lines().isEmpty()
            && up.values().stream().noneMatch(replica -> replica.has("diverged"));
    List<String> lines = new ArrayList<>();
    if (!isForbidden()) {
      lines.add(
          "ring: " + order + " > " + replicas.get(0).id() + (allReachAll ? ", all reach all" : ""));
    }
    lines.addAll(unreached);
    if (running().size() > up.size()) {
      lines.add("no route: the replica is up, as others tell, but this console cannot reach it");
    }
    refusals.lines().forEach(line -> lines.add("refused: " + line));
    statuses.values().stream()
        .map(ReplicaStatus::reason)
        .filter(reason -> !reason.isEmpty())
        .distinct()
        .forEach(reason -> lines.add("forbidden: " + reason));
    if (!verdict.cutLinks().isEmpty()) {
      lines.add("cut: " + verdict.cutLinks());
    }
    Problem.of(statuses).forEach(problem -> lines.add(problem.line()));
    return lines;
  }

  private List<String> unreachedPeers() {
    List<String> lines = new ArrayList<>();
    for (ReplicaFields replica : up.values()) {
      ReplicaStatus status = Objects.requireNonNull(statuses.get(replica.id()));
      List<Integer> peers = status.peers().stream().sorted().toList();
      List<String> unreached =
          peers.stream()
              .filter(peer -> !replica.has("diverged") && !fields(peer).has("diverged"))
              .filter(peer -> !status.reaches(peer) && !replica.has("refused." + peer))
              .map(String::valueOf)
              .toList();
      if (!unreached.isEmpty()) {
        lines.add("  " + replica.id() + " does not reach " + String.join(" ", unreached));
      }
      List<String> blocked =
          peers.stream().filter(status::isTokenBlockedTo).map(String::valueOf).toList();
      if (!blocked.isEmpty()) {
        lines.add(
            String.format(
                Locale.ROOT,
                "  the token of %d does not reach %s: check artery-port, firewall and certificates",
                replica.id(),
                String.join(" ", blocked)));
      }
    }
    return lines;
  }
}
