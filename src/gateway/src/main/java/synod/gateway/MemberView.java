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

  /** Returns the latest incarnation of another replica that the local acceptor has recorded. */
  Optional<Incarnation> met(ReplicaId replica);

  /**
   * Returns whether the state of another replica is known to equal this replica's state, is known
   * to differ from it, or has not been compared recently.
   */
  Verdict compared(ReplicaId replica);

  /**
   * Returns the listen addresses that connected processes with this id have announced, the newest
   * last. For this replica itself, it returns its own address.
   */
  List<Epoch.Address> announced(ReplicaId replica);

  /**
   * Routes each later {@link synod.paxos.Message.AskDisk} to these addresses, even if the current
   * epoch lists others.
   */
  void askAt(Map<ReplicaId, Epoch.Address> addresses);
}
