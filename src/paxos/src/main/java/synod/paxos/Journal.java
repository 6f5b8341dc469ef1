package synod.paxos;

import java.util.Map;

/**
 * The log of a replica: everything that its acceptor and its proposer must not forget, and the
 * slots that its state machine has applied. After a crash a prefix of all writes is left, which
 * holds at least those before the last {@link #sync}.
 *
 * <p>Every exception is fatal. A failed sync leaves the disk in an unknown state, so there is no
 * retry, and the process ends.
 */
public interface Journal extends JournalView {
  void promise(Ballot ballot);

  /** Replaces an earlier acceptance in that slot. */
  void accept(Acceptance acceptance);

  void makeBallot(Ballot ballot);

  /**
   * Remembers the batch that was chosen in a slot, where the local acceptor may hold another one.
   */
  void learn(long slot, Batch batch);

  /**
   * Records that the next slot has been applied. Its batch is the one that was learned for it, or
   * else the one that was accepted in it.
   */
  void apply(long slot);

  /**
   * Records that a snapshot has replaced the state. The log no longer holds this slot or any before
   * it.
   */
  void install(long slot);

  /** Forgets the batches of all slots up to this one, which are applied. */
  void truncate(long slot);

  /**
   * Records that this incarnation of a peer may vote. It replaces the incarnation that was recorded
   * for that peer before.
   */
  void meet(ReplicaId replica, Incarnation incarnation);

  /**
   * Forgets the recorded incarnations of all peers, because a damaged disk may have lost the latest
   * ones.
   */
  void forgetMet();

  /**
   * Records that the acceptor enters an {@link Epoch}. {@code listed} replaces all recorded
   * incarnations of peers.
   */
  void enter(int epoch, Map<ReplicaId, Incarnation> listed);

  /**
   * Changes the status of the disk, durably. A {@code VOTING} disk is {@code RETURNING} in the next
   * process; every other status stays.
   *
   * <p>When a {@code REPAIRING} disk becomes {@code VOTING}, the promise is raised to the {@link
   * DiskStatus#promised} of the old status, and the truncated prefix to its {@link
   * DiskStatus#slot}. {@link #ownBallot} is then at least the promise. All this is one write.
   */
  void setDiskStatus(DiskStatus status);

  /** When this method returns, all earlier writes are durable, those of other threads too. */
  void sync();
}
