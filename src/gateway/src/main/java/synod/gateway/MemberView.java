package synod.gateway;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;

/** What a replica knows of the members when an operator wants to change them. */
public interface MemberView {
  /** The epoch in which the replica is. */
  Epoch epoch();

  /** The {@link synod.base.Level} of the log. */
  int level();

  /** The process of another replica that the acceptor here has met last. */
  Optional<Incarnation> met(ReplicaId replica);

  /** How the state of another replica compares with this one. */
  Verdict compared(ReplicaId replica);

  /**
   * Where the processes with this id that are connected to this replica say that they listen, the
   * newest last. For this replica itself, where it listens.
   */
  List<Epoch.Address> announced(ReplicaId replica);

  /**
   * From now on the links carry each {@link synod.paxos.Message.AskDisk} to these addresses,
   * whichever the present epoch has.
   */
  void askAt(Map<ReplicaId, Epoch.Address> addresses);
}
