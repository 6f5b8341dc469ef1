package synod.server.admin;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import synod.diagnostics.Status;
import synod.paxos.ReplicaId;

/**
 * Writes the reply to {@code SYNOD STATUS}: a flat array (RESP2) or a map (RESP3) of names and
 * values. All are bulk strings, in this order:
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
 *   memory_caches  0                            the bytes that caches can give back
 *   sessions       12                           the sessions of clients in the whole cluster
 *   disk_wait_ms   0                            how long the present sync has lasted
 *   progress       loads a snapshot: 40 % of…   its long tasks, separated by "; ", if it has any
 *   upgrade        finished                     or unfinished; empty while its log is empty
 *   leases         on                           or off
 *   lease_ms       63                           for how long it may still read under its lease
 *   lease_reads    4711                         confirmations that its leases have spared
 *   backup         right                        and the other {@link BackupFields}, if it has any
 *   bottleneck     disk                         and the other {@link FigureFields}
 *   refused.4      it has the replicas 1 2 3, …  one field for each replica that it refuses
 *   role.proposer  idle restarts=0              one field for each role
 *   peer.2         host=127.0.0.1 reachable=yes member=up client_port=7002
 *                                               one field for each replica, in ring order; with
 *                                               token=blocked if its artery-port does not answer
 * </pre>
 *
 * The states of roles and members are single words. Later versions may add fields between {@code
 * uptime_ms} and the roles; a parser must ignore unknown names.
 */
public final class StatusFields {
  static final String ROLE = "role.";
  static final String PEER = "peer.";
  static final String REFUSED = "refused.";
  static final String TOKEN_BLOCKED = " token=blocked";

  private StatusFields() {}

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
    fields.put("chain", HexFormat.of().toHexDigits(status.chain()));
    fields.put("keys", Long.toString(status.keys()));
    fields.put("digest", HexFormat.of().toHexDigits(status.digest()));
    fields.put("incarnation", Long.toString(status.incarnation()));
    fields.put("uptime_ms", Long.toString(status.uptimeMs()));
    fields.put("commands", Long.toString(status.commands()));
    fields.put("quorums", status.quorums().phase1() + " " + status.quorums().phase2());
    fields.put("cut", ReplicaId.join(" ", status.cut()));
    fields.put("clock", status.clock());
    fields.put("clock_rate", status.clockRate());
    fields.put("memory", Long.toString(status.resources().memory()));
    fields.put("maxmemory", Long.toString(status.resources().maxMemory()));
    fields.put("disk", status.resources().disk());
    fields.put("full", status.resources().full());
    fields.put("pauses", status.resources().pauses());
    fields.put("certificate", status.resources().certificate());
    fields.put("diverged", status.comparison().diverged());
    fields.put("differs_from", ReplicaId.join(" ", status.comparison().differsFrom()));
    status.refused().forEach((replica, why) -> fields.put(REFUSED + replica, why));
    status.roles().forEach(role -> fields.put(ROLE + role.name(), line(role)));
    status.ring().forEach(peer -> fields.put(PEER + peer.id(), line(peer)));
    return fields;
  }

  private static String line(Status.Role role) {
    return role.state() + " restarts=" + role.restarts();
  }

  private static String line(Status.Peer peer) {
    return String.format(
        Locale.ROOT,
        "host=%s reachable=%s member=%s client_port=%d%s",
        peer.host(),
        peer.reachable() ? "yes" : "no",
        peer.member(),
        peer.clientPort(),
        peer.blocksToken() ? TOKEN_BLOCKED : "");
  }
}
