package synod.paxos;

import java.util.List;
import java.util.Optional;

/**
 * Reads the log of a replica. It is safe for any thread, and shows every write, synced or not. Only
 * the methods that return batches may wait for the disk.
 */
public interface JournalView {
  /** The highest promised ballot, or {@link Ballot#NONE}. */
  Ballot promised();

  /** The highest ballot that this replica's own proposer made, or {@link Ballot#NONE}. */
  Ballot ownBallot();

  Optional<Acceptance> accepted(long slot);

  /** Whether the slot holds an acceptance at this ballot. It never waits for the disk. */
  boolean isAccepted(long slot, Ballot ballot);

  /**
   * The acceptances in slots {@code from} and above, in slot order: as many as fit in {@code
   * bytes}, but at least one if there is any.
   */
  List<Acceptance> accepted(long from, int bytes);

  /**
   * The batches that were applied in slots {@code from}, {@code from + 1}, …: as many as fit in
   * {@code bytes}, but at least one if the log holds the first. A batch that was only accepted is
   * not among them: another batch may have been chosen in that slot.
   */
  List<Batch> applied(long from, int bytes);

  /** The last slot that was applied. The next process on this disk continues there. */
  long applied();

  /**
   * Returns the last truncated slot. All slots up to it are applied, and their batches are no
   * longer in this log.
   */
  long truncated();

  /**
   * Returns the last slot in the backup directory. The log should keep later slots through a burst
   * of writes. Returns {@link Long#MAX_VALUE} if no backup waits for slots.
   */
  default long backedUp() {
    return Long.MAX_VALUE;
  }

  /** The last slot in which anything was accepted, also if it was truncated since; 0 if none. */
  long highest();

  /** Whether so many writes wait for the disk that no further batches should be learned for now. */
  boolean isFull();

  /**
   * Counts the parts of long syncs that have reached the disk. While the number rises, the disk is
   * slow and does not hang.
   */
  default long partialSyncs() {
    return 0;
  }

  /** This incarnation of the replica, and those before it on the same directory. */
  IncarnationHistory incarnations();

  default Incarnation incarnation() {
    return incarnations().latest();
  }

  DiskStatus diskStatus();

  /** The last {@link Epoch} that the local acceptor has entered; 0 at first. */
  int epoch();

  /**
   * Returns the latest incarnation of that replica that this replica has recorded as allowed to
   * vote.
   */
  Optional<Incarnation> met(ReplicaId replica);
}
