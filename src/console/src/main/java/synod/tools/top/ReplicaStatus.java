package synod.tools.top;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One answer of a replica to {@code SYNOD STATUS}, or the reason why there is none.
 *
 * @param fields the fields of the answer; empty if the replica did not answer
 * @param atNs when the answer arrived, on the clock of the caller
 */
public record ReplicaStatus(Presence presence, Map<String, String> fields, long atNs) {
  private static final int ROUND_BITS = 32;

  /** No healthy disk takes so long for a sync. */
  private static final long STALLED_MS = 2_000;

  /** Whether the replica answered. */
  public enum Presence {
    UP,
    /** The port is closed: the process has ended. */
    DOWN,
    /** No answer in time: the process is paused or hangs, or the network is cut. */
    SILENT,
    /** The process runs but accepts no more clients. */
    FULL,
    /** The process runs but lets this client see nothing. The field {@code reason} says why. */
    FORBIDDEN
  }

  /**
   * The number of replicas that must be up, according to the configured quorums.
   *
   * @param elect to elect a leader: it needs a phase-1 quorum, and then a phase-2 quorum for its
   *     no-op
   * @param serve to get the proposals of an existing leader chosen
   */
  public record Quorums(int elect, int serve) {

    /**
     * Reads the field {@code quorums} of the replicas that answered. Assumes majorities if none of
     * them has it.
     */
    public static Quorums of(Collection<String> fields, int replicas) {
      int majority = replicas / 2 + 1;
      return fields.stream()
          .filter(sizes -> sizes.matches("[0-9]{1,9} [0-9]{1,9}"))
          .findFirst()
          .map(sizes -> sizes.split(" ", 2))
          .map(sizes -> of(Integer.parseInt(sizes[0]), Integer.parseInt(sizes[1])))
          .orElse(new Quorums(majority, majority));
    }

    private static Quorums of(int phase1, int phase2) {
      return new Quorums(Math.max(phase1, phase2), phase2);
    }
  }

  public ReplicaStatus {
    fields = new TreeMap<>(fields);
  }

  public static ReplicaStatus up(Map<String, String> fields, long atNs) {
    return new ReplicaStatus(Presence.UP, fields, atNs);
  }

  public static ReplicaStatus withoutAnswer(Presence reason, long atNs) {
    return new ReplicaStatus(reason, Map.of(), atNs);
  }

  public static ReplicaStatus forbidden(String reason, long atNs) {
    return new ReplicaStatus(Presence.FORBIDDEN, Map.of("reason", reason), atNs);
  }

  /** Why the replica shows nothing to this client; empty if it does. */
  public String reason() {
    return field("reason");
  }

  String field(String name) {
    return fields.getOrDefault(name, "");
  }

  /**
   * A number that rises with the ballots: {@code 7.2} has round and replica, and {@code 3.7.2} the
   * epoch before them. 0 if it is none.
   */
  static long round(String ballot) {
    if (!ballot.matches("([0-9]{1,9}[.]){1,2}[0-9]{1,9}")) {
      return 0;
    }
    String[] parts = ballot.split("[.]", -1);
    long round = Long.parseLong(parts[parts.length - 2]);
    return parts.length == 2 ? round : (Long.parseLong(parts[0]) << ROUND_BITS) + round;
  }

  /** Whether the replica is no voter: it serves clients, and counts for no quorum. */
  public boolean isNonVoting() {
    return roleState("acceptor").equals("learning");
  }

  /** The non-voting replicas. For one that does not answer, the others tell. */
  public static Set<Integer> nonVoters(Map<Integer, ReplicaStatus> statuses) {
    Set<String> listed =
        statuses.values().stream()
            .flatMap(status -> Arrays.stream(status.field("learners").split(" ", -1)))
            .collect(Collectors.toSet());
    Set<Integer> nonVoters = new TreeSet<>();
    statuses.forEach((id, status) -> {
      if (status.presence() == Presence.UP
          ? status.isNonVoting()
          : listed.contains(id.toString())) {
        nonVoters.add(id);
      }
    });
    return nonVoters;
  }

  /** The whole number at the beginning of a field; 0 if none. */
  long number(String name) {
    String digits = field(name).replaceAll("[^0-9].*", "");
    return digits.isEmpty() ? 0 : Long.parseLong(digits);
  }

  /** How often supervision has restarted a role. */
  int restarts(String role) {
    String count = part("role." + role, "restarts");
    return count.isEmpty() ? 0 : Integer.parseInt(count);
  }

  String roleState(String role) {
    return field("role." + role).replaceFirst(" .*", "");
  }

  public boolean reaches(int peer) {
    return !part("peer." + peer, "reachable").equals("no");
  }

  String hostOf(int peer) {
    return part("peer." + peer, "host");
  }

  public boolean isTokenBlockedTo(int peer) {
    return part("peer." + peer, "token").equals("blocked");
  }

  /** The members, as far as this replica knows them. */
  public List<Integer> peers() {
    return fields.keySet().stream()
        .filter(name -> name.matches("peer[.][0-9]{1,9}"))
        .map(name -> Integer.valueOf(name.substring("peer.".length())))
        .toList();
  }

  /** The value of a field that lists replicas. */
  List<Integer> ids(String name) {
    return Arrays.stream(field(name).split(" ", -1))
        .filter(id -> id.matches("[0-9]{1,9}"))
        .map(Integer::valueOf)
        .toList();
  }

  boolean refusesAny() {
    return fields.keySet().stream().anyMatch(name -> name.startsWith("refused."));
  }

  /** Whether it has the state of the others, accepts clients, and stores what they send. */
  boolean isSound() {
    return !refusesAny()
        && !field("certificate").contains("has expired")
        && Stream.of("full", "clients", "diverged", "differs_from")
            .allMatch(name -> field(name).isEmpty());
  }

  boolean hasStalledDisk() {
    return number("disk_wait_ms") >= STALLED_MS;
  }

  boolean isYoungerThan(long ms) {
    return !field("uptime_ms").isEmpty() && number("uptime_ms") < ms;
  }

  /** The state of a peer in Akka Cluster, as this replica sees it. */
  String memberState(int peer) {
    return part("peer." + peer, "member");
  }

  /** The value of {@code name=value} within a field. */
  private String part(String field, String name) {
    for (String part : field(field).split(" ", -1)) {
      if (part.startsWith(name + "=")) {
        return part.substring(name.length() + 1);
      }
    }
    return "";
  }

  /**
   * The links that {@code cut} has interrupted, such as {@code 1-3 2-5}; empty if there are none.
   *
   * @param cutFields the field {@code cut} of each replica: the peers that it does not talk to
   */
  public static String cutLinks(Map<Integer, String> cutFields) {
    List<String> links = new ArrayList<>();
    new TreeMap<>(cutFields)
        .forEach((id, peers) -> {
          for (String peer : peers.split(" ", -1)) {
            if (!peer.isEmpty()) {
              links.add(link(id, Integer.parseInt(peer)));
            }
          }
        });
    return String.join(" ", links.stream().distinct().sorted().toList());
  }

  static String link(int one, int other) {
    return Math.min(one, other) + "-" + Math.max(one, other);
  }
}
