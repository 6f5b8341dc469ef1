package synod.paxos.proposer;

import synod.paxos.ReplicaId;

/**
 * Tells which replicas are busy with a slot that takes long to apply. A replica answers nothing
 * meanwhile, and every other one has the same work ahead, so an election would not help. Only
 * liveness depends on it.
 */
public interface BusyReplicas {
  BusyReplicas NONE =
      new BusyReplicas() {
        @Override
        public boolean isInGracePeriod(ReplicaId peer) {
          return false;
        }

        @Override
        public boolean isAnyInGracePeriod() {
          return false;
        }
      };

  /**
   * Returns whether a peer's silence should be tolerated, because it is busy or this replica just
   * was.
   */
  boolean isInGracePeriod(ReplicaId peer);

  /** Returns whether any replica is in its grace period. */
  boolean isAnyInGracePeriod();

  /** Returns whether the local disk is in a long write, and has moved lately. */
  default boolean isWriting() {
    return false;
  }

  /** Returns whether the peer's grace period has a cause that also delays the answers to pings. */
  default boolean mayMissPongs(ReplicaId peer) {
    return isInGracePeriod(peer);
  }

  /** Returns whether slots are delayed, because a peer is busy or this replica just was. */
  default boolean holdUpSlots() {
    return false;
  }
}
