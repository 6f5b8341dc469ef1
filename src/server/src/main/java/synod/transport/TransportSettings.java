package synod.transport;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;

/**
 * What the connections of a replica need to know about it, and their bounds.
 *
 * @param cluster the name of the cluster
 * @param address where the other replicas find this one
 * @param listen where it opens the port for them
 * @param epoch the present epoch of this replica. Any thread may ask for it
 * @param maxQueue the bytes that may wait for the network, for each peer; more messages are lost
 * @param maxMessage the bytes of commands in one message
 * @param tls empty if the connections are not encrypted
 * @param trust authenticates the peers if they are not
 */
public record TransportSettings(
    String cluster,
    ReplicaId self,
    Epoch.Address address,
    Member listen,
    Supplier<Epoch> epoch,
    int maxQueue,
    int maxMessage,
    Optional<Tls> tls,
    PeerTrust trust) {

  /** Settings of a replica that listens at its address. */
  public TransportSettings(
      String cluster,
      ReplicaId self,
      Epoch.Address address,
      Supplier<Epoch> epoch,
      int maxQueue,
      int maxMessage,
      Optional<Tls> tls) {
    this(
        cluster,
        self,
        address,
        Member.of(self, address),
        epoch,
        maxQueue,
        maxMessage,
        tls,
        PeerTrust.withoutKey());
  }

  /** The address of a replica. */
  public record Member(ReplicaId id, String host, int port) {
    static Member of(ReplicaId id, Epoch.Address address) {
      return new Member(id, address.host(), address.linkPort());
    }
  }

  /** The addresses of all members of an epoch. */
  public static List<Member> membersOf(Epoch epoch) {
    return epoch.members().stream().map(one -> Member.of(one.id(), one.address())).toList();
  }
}
