package synod.diagnostics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.paxos.Ballot;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/**
 * The status of one replica.
 *
 * @param leader empty if no leader is known
 * @param ballot the highest ballot of a leader that this replica has heard
 * @param promised the ballot that the acceptor has promised
 * @param chosen the last slot of the prefix that the learner knows to be chosen
 * @param applied the last slot in the state
 * @param openSlots the slots that this replica has proposed and that are not chosen yet
 * @param chain a hash over the batches of all applied slots; replicas at the same slot have the
 *     same
 * @param keys the number of keys in the state
 * @param digest a hash over all keys, values and sessions of the state
 * @param commands the commands applied since the process started, without those in a snapshot
 * @param cut the peers to which an operator has cut the link
 * @param clock {@code right}, or a description of how the wall clock differs from those of the
 *     others
 * @param clockRate {@code right}, or a description of how the monotonic clock runs apart from those
 *     of others
 * @param refused the replicas that this one refuses because of their members, quorums or cluster,
 *     with the reason
 */
public record Status(
    ReplicaId self,
    Optional<ReplicaId> leader,
    Ballot ballot,
    List<Role> roles,
    Ballot promised,
    long chosen,
    long applied,
    int openSlots,
    long chain,
    long keys,
    long digest,
    List<Peer> ring,
    long incarnation,
    long uptimeMs,
    long commands,
    Quorums quorums,
    List<ReplicaId> cut,
    String clock,
    String clockRate,
    Resources resources,
    Map<ReplicaId, String> refused,
    Comparison comparison) {

  /** Whether this replica exchanges messages with that one, or is that one. */
  public boolean reaches(ReplicaId id) {
    return id.equals(self)
        || ring.stream().anyMatch(peer -> peer.id().equals(id) && peer.reachable());
  }

  /** The state of a role, in one word; empty if the replica does not have that role. */
  public String stateOf(RoleName name) {
    return roles.stream()
        .filter(role -> role.name() == name)
        .map(Role::state)
        .findFirst()
        .orElse("");
  }

  /**
   * How the state compares with those of the other replicas.
   *
   * @param diverged why the replica neither serves nor votes, and what to do; empty if it does
   * @param differsFrom the replicas that have another state at the same slot
   */
  public record Comparison(String diverged, List<ReplicaId> differsFrom) {
    public static final Comparison EQUAL = new Comparison("", List.of());
  }

  /**
   * The memory, the disk and the processor of the replica.
   *
   * @param memory the bytes that the state takes
   * @param maxMemory the bytes that it may take
   * @param disk {@code right}, or a description of the problem
   * @param full the resource for whose lack the replica refuses commands that add data: {@code
   *     memory} or {@code disk}; empty if it refuses none
   * @param pauses how often and how long it did not run; empty if it did
   * @param certificate when it expires; empty unless that is soon
   */
  public record Resources(
      long memory, long maxMemory, String disk, String full, String pauses, String certificate) {}

  /**
   * {@code state} is one word, such as leading, idle, preparing, following, catching-up,
   * suspecting.
   */
  public record Role(RoleName name, String state, int restarts) {}

  /**
   * A replica, in the order of the ring.
   *
   * @param reachable whether it has answered within the suspect timeout
   * @param member its state in Akka Cluster, for display only: up, joining, unreachable, absent…
   * @param blocksToken whether it is reachable, but not at the port for the ring's token
   */
  public record Peer(
      ReplicaId id,
      String host,
      int clientPort,
      boolean reachable,
      String member,
      boolean blocksToken) {}
}
