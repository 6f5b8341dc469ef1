package synod.paxos.flow;

import synod.paxos.ReplicaId;

/** What the roles know of the links between their replica and its peers. */
public interface LinkView {
  /** Links without a limit, on which nothing is ever in transit. */
  LinkView UNLIMITED = new LinkView() {};

  /** See {@link Link#isFull}. */
  default boolean isFull(ReplicaId peer, long allowance) {
    return false;
  }

  /** See {@link Link#isSending}. */
  default boolean isSending(ReplicaId peer) {
    return false;
  }

  /** Returns whether the network holds up messages for the peer. A busy peer does not count. */
  default boolean isStalled(ReplicaId peer) {
    return false;
  }

  /** Returns whether a large message of the peer is arriving, piece by piece. */
  default boolean isReceiving(ReplicaId peer) {
    return false;
  }
}
