package synod.paxos.proposer;

import synod.paxos.ReplicaId;

/**
 * The replicas that apply a long slot at the moment. A replica answers nothing meanwhile, and every
 * other one has the same work ahead, so an election would not help. Only liveness depends on it.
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

  /** Whether the silence of a peer means nothing: it is busy, or this replica has just been. */
  boolean isInGracePeriod(ReplicaId peer);

  /** Whether that holds for any replica. */
  boolean isAnyInGracePeriod();

  /** Whether a peer has said that it is busy, or this replica has just been. */
  default boolean holdUpSlots() {
    return false;
  }
}
