package synod.server.admin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.paxos.Ballot;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * Writes and parses the reply to {@code SYNOD STATUS}: a flat array (RESP2) or a map (RESP3) of
 * names and values. All are bulk strings, in this order:
 *
 * <pre>
 *   id             2
 *   leader         1                            empty if no leader is known
 *   ballot         7.1                          round.replica; 0.0 is none
 *   promised       7.1
 *   chosen         120
 *   applied        120
 *   open_slots     0
 *   chain          00000000deadbeef             16 digits of hex
 *   keys           42
 *   digest         0123456789abcdef             16 digits of hex
 *   incarnation    28324765390                  ms from 2026 to the start of the process
 *   uptime_ms      12345
 *   commands       99                           applied since the start of the process
 *   quorums        3 3                          of phase 1 and of phase 2
 *   cut            3 5                          replicas that SYNOD CUT separated from it
 *   clock          right                        or the problem of the machine's wall clock
 *   clock_rate     right                        or how its monotonic clock runs apart from others
 *   disk           right                        or the problem of the replica's disk
 *   full                                        memory or disk, if it refuses to store more
 *   pauses                                      how often and how long it did not run, if so
 *   diverged                                    why it has stopped, if its state is wrong
 *   differs_from                                the replicas that have another state
 *   busy                                        the client that takes much of its time, if any
 *   non_voting     6                            the members that do not vote
 *   learners       6                            the same, under the name that all versions have
 *   maxmemory_of   3                            the members whose limit holds, unless all have it
 *   disk_wait_ms   0                            how long the present sync has lasted
 *   leases         on                           or off
 *   lease_ms       63                           for how long it may still read under its lease
 *   lease_reads    4711                         rounds that its leases have spared
 *   backup         right                        and the other {@link BackupFields}, if it has any
 *   refused.4      it has the replicas 1 2 3, …  one field for each replica that it refuses
 *   role.proposer  idle restarts=0              one field for each role
 *   peer.2         host=127.0.0.1 door=7002 reachable=yes member=up client_port=7002
 *                                               one field for each replica, in ring order; with
 *                                               token=blocked if its artery-port does not answer.
 *                                               door is the name of client_port in version 0.1.0
 * </pre>
 *
 * The states of roles and members are single words. Later versions may add fields between {@code
 * uptime_ms} and the roles; a parser must ignore unknown names.
 */
public final class StatusFields {
  private static final String ROLE = "role.";
  private static final String PEER = "peer.";
  private static final String REFUSED = "refused.";
  private static final String TOKEN_BLOCKED = " token=blocked";

  private final Map<String, String> fields;

  private StatusFields(Map<String, String> fields) {
    this.fields = fields;
  }

  /** Writes a status, in the order of the reply. */
  public static Map<String, String> of(Status status) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("id", status.self().toString());
    fields.put("leader", status.leader().map(ReplicaId::toString).orElse(""));
    fields.put("ballot", status.ballot().toString());
    fields.put("promised", status.promised().toString());
    fields.put("chosen", Long.toString(status.chosen()));
    fields.put("applied", Long.toString(status.applied()));
    fields.put("open_slots", Integer.toString(status.openSlots()));
    fields.put("chain", hex(status.chain()));
    fields.put("keys", Long.toString(status.keys()));
    fields.put("digest", hex(status.digest()));
    fields.put("incarnation", Long.toString(status.incarnation()));
    fields.put("uptime_ms", Long.toString(status.uptimeMs()));
    fields.put("commands", Long.toString(status.commands()));
    fields.put("quorums", status.quorums().phase1() + " " + status.quorums().phase2());
    fields.put("cut", line(status.cut()));
    fields.put("clock", status.clock());
    fields.put("clock_rate", status.clockRate());
    fields.put("memory", Long.toString(status.resources().memory()));
    fields.put("maxmemory", Long.toString(status.resources().maxMemory()));
    fields.put("disk", status.resources().disk());
    fields.put("full", status.resources().full());
    fields.put("pauses", status.resources().pauses());
    fields.put("diverged", status.comparison().diverged());
    fields.put("differs_from", line(status.comparison().differsFrom()));
    status.refused().forEach((replica, why) -> fields.put(REFUSED + replica, why));
    status.roles().forEach(role -> fields.put(ROLE + role.name(), line(role)));
    status.ring().forEach(peer -> fields.put(PEER + peer.id(), line(peer)));
    return fields;
  }

  static String line(List<ReplicaId> replicas) {
    return replicas.stream().map(ReplicaId::toString).collect(Collectors.joining(" "));
  }

  private static String line(Status.Role role) {
    return role.state() + " restarts=" + role.restarts();
  }

  private static String line(Status.Peer peer) {
    return String.format(
        Locale.ROOT,
        "host=%s door=%d reachable=%s member=%s client_port=%d%s",
        peer.host(),
        peer.clientPort(),
        peer.reachable() ? "yes" : "no",
        peer.member(),
        peer.clientPort(),
        peer.blocksToken() ? TOKEN_BLOCKED : "");
  }

  private static String hex(long value) {
    return String.format(Locale.ROOT, "%016x", value);
  }

  /**
   * Parses a status.
   *
   * @throws IllegalArgumentException if a field is missing or malformed
   */
  public static Status parse(Map<String, String> fields) {
    return new StatusFields(fields).status();
  }

  private Status status() {
    return new Status(
        id(value("id")),
        value("leader").isEmpty() ? Optional.empty() : Optional.of(id(value("leader"))),
        ballot(value("ballot")),
        named(ROLE).stream().map(this::role).collect(Collectors.toList()),
        ballot(value("promised")),
        number("chosen"),
        number("applied"),
        (int) number("open_slots"),
        Long.parseUnsignedLong(value("chain"), 16),
        number("keys"),
        Long.parseUnsignedLong(value("digest"), 16),
        named(PEER).stream().map(this::peer).collect(Collectors.toList()),
        number("incarnation"),
        number("uptime_ms"),
        number("commands"),
        quorums(),
        ids(value("cut")),
        value("clock"),
        fields.getOrDefault("clock_rate", "right"),
        new Status.Resources(
            number("memory"), number("maxmemory"), value("disk"), value("full"), value("pauses")),
        refused(),
        new Status.Comparison(
            fields.getOrDefault("diverged", ""), ids(fields.getOrDefault("differs_from", ""))));
  }

  private Map<ReplicaId, String> refused() {
    Map<ReplicaId, String> refused = new TreeMap<>();
    named(REFUSED).forEach(id -> refused.put(id(id), value(REFUSED + id)));
    return refused;
  }

  private List<String> named(String prefix) {
    return fields.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .collect(Collectors.toList());
  }

  private Status.Role role(String name) {
    String line = value(ROLE + name);
    String state = line.substring(0, Math.max(0, line.indexOf(' ')));
    return new Status.Role(
        RoleName.of(name.toUpperCase(Locale.ROOT))
            .orElseThrow(() -> new IllegalArgumentException("no such role: " + name)),
        state,
        Integer.parseInt(part(line, "restarts")));
  }

  private Status.Peer peer(String id) {
    String line = value(PEER + id);
    return new Status.Peer(
        id(id),
        part(line, "host"),
        Integer.parseInt(part(line, line.contains(" client_port=") ? "client_port" : "door")),
        part(line, "reachable").equals("yes"),
        part(line, "member"),
        line.contains(TOKEN_BLOCKED));
  }

  private Quorums quorums() {
    String[] sizes = value("quorums").split(" ", -1);
    return new Quorums(Integer.parseInt(sizes[0]), Integer.parseInt(sizes[sizes.length - 1]));
  }

  private static List<ReplicaId> ids(String line) {
    return Stream.of(line.split(" ", -1))
        .filter(id -> !id.isEmpty())
        .map(StatusFields::id)
        .collect(Collectors.toList());
  }

  private static String part(String line, String name) {
    for (String part : line.split(" ", -1)) {
      if (part.startsWith(name + "=")) {
        return part.substring(name.length() + 1);
      }
    }
    throw new IllegalArgumentException("no " + name + " in '" + line + "'");
  }

  private String value(String name) {
    String value = fields.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the status has no field '" + name + "'");
    }
    return value;
  }

  private long number(String name) {
    return Long.parseLong(value(name));
  }

  private static ReplicaId id(String text) {
    return new ReplicaId(Integer.parseInt(text));
  }

  private static Ballot ballot(String text) {
    return Ballot.parse(text);
  }
}
