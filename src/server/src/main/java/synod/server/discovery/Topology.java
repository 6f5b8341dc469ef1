package synod.server.discovery;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import synod.diagnostics.Contact;
import synod.diagnostics.Status;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;
import synod.server.call.ServerSettings;

/**
 * The members as clients with Sentinel or Cluster support see them: one master, and its replicas.
 *
 * <p>The master is the leader, which answers writes with the least delay. While no leader is known,
 * each replica names itself: it takes every command, and holds it until there is a leader. So a
 * client whose master is gone can go on at once.
 *
 * <p>A replica that is not {@linkplain Contact#IN_TOUCH in touch} reports itself as down, and not
 * the others. Redisson would forget those, and never ask them again. For the same reason, a replica
 * that hears no peer, as after a long slot, reports none as down.
 *
 * @param nodes in the order of the ring, without hidden members
 * @param hasLeader whether the master leads
 * @param round the number of the last election that this replica knows of
 */
record Topology(List<Node> nodes, Node master, boolean hasLeader, long round) {

  /**
   * A member.
   *
   * @param announced where clients find it
   * @param isUp whether clients should try it
   * @param votes whether it may become the leader
   */
  record Node(
      ReplicaId id, Epoch.Address address, Epoch.Announced announced, boolean isUp, boolean votes) {
    String host() {
      return announced.host();
    }

    int port() {
      return announced.clientPort();
    }

    String name() {
      return nameOf(id);
    }

    /** Whether it is the same member at the same addresses. */
    boolean isAt(Node other) {
      return id.equals(other.id)
          && address.equals(other.address)
          && announced.equals(other.announced);
    }
  }

  /** An id of Redis has 40 hexadecimal digits. These show the number of the replica. */
  static String nameOf(ReplicaId id) {
    return String.format(Locale.ROOT, "%040d", id.number());
  }

  static Topology of(Diagnostics replica, ServerSettings.Discovery discovery) {
    Status status = replica.status();
    Optional<ReplicaId> leader = status.leader();
    boolean hearsNobody =
        status.ring().stream()
            .allMatch(peer -> peer.id().equals(status.self()) || !peer.reachable());
    Predicate<ReplicaId> isUp =
        replica.contact() == Contact.IN_TOUCH
            ? id -> hearsNobody || status.reaches(id) || leader.equals(Optional.of(id))
            : id -> !id.equals(replica.self());
    List<Node> nodes =
        replica.members().members().stream()
            .filter(member -> !discovery.hides(member))
            .map(member ->
                new Node(
                    member.id(),
                    member.address(),
                    replica.announced(member),
                    isUp.test(member.id()),
                    member.votes()))
            .toList();
    Optional<Node> known = leader.flatMap(id -> find(id, nodes));
    return new Topology(
        nodes,
        known.or(() -> find(replica.self(), nodes)).orElseGet(() -> anyUp(nodes)),
        known.isPresent(),
        status.ballot().round());
  }

  private static Optional<Node> find(ReplicaId id, List<Node> nodes) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
  }

  /** The stand-in of a replica that must not name itself, because it is hidden or not a member. */
  private static Node anyUp(List<Node> nodes) {
    return nodes.stream().filter(Node::isUp).findFirst().orElse(nodes.get(0));
  }

  /** All but the master. */
  List<Node> replicas() {
    return nodes.stream().filter(node -> !node.equals(master)).toList();
  }
}
