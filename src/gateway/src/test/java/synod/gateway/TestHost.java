package synod.gateway;

import java.util.OptionalLong;
import synod.paxos.ReplicaId;
import synod.paxos.flow.LinkView;
import synod.paxos.proposer.BusyReplicas;
import synod.store.log.Command.Capacity;
import synod.store.members.StoredCapacities;

/** The conditions of a gateway's replica, as a test sets them. */
final class TestHost implements Gateway.Host {
  LinkView links = LinkView.UNLIMITED;
  BusyReplicas busy = BusyReplicas.NONE;
  OptionalLong timeUnderLease = OptionalLong.empty();
  boolean isShortOfMemory;
  boolean hasServedLevel = true;
  int losses;

  /** For a replica that takes commands of any size, and announces nothing. */
  static Capacities unlimited() {
    return new Capacities(() -> Capacity.UNLIMITED, () -> StoredCapacities.NONE);
  }

  @Override
  public BusyReplicas busyReplicas() {
    return busy;
  }

  @Override
  public LinkView links() {
    return links;
  }

  @Override
  public OptionalLong timeUnderLease() {
    return timeUnderLease;
  }

  @Override
  public boolean isShortOfMemoryForAnswers() {
    return isShortOfMemory;
  }

  @Override
  public boolean hasServedLevel() {
    return hasServedLevel;
  }

  @Override
  public boolean isWakingUp() {
    return false;
  }

  @Override
  public void resetLink(ReplicaId peer) {}

  @Override
  public void givesUpTimedOut() {
    losses++;
  }
}
