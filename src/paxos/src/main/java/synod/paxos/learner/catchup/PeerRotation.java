package synod.paxos.learner.catchup;

import java.util.List;
import synod.paxos.ReplicaId;

/** Picks peers round-robin, so that a dead one is not asked forever. */
final class PeerRotation {
  private final List<ReplicaId> replicas;
  private int next;

  PeerRotation(List<ReplicaId> replicas) {
    this.replicas = replicas;
  }

  /** Returns the next peer to ask, or {@code self} if there is no other replica. */
  ReplicaId next(ReplicaId self) {
    next = (next + 1) % replicas.size();
    if (replicas.get(next).equals(self)) {
      next = (next + 1) % replicas.size();
    }
    return replicas.get(next);
  }

  int size() {
    return replicas.size();
  }
}
