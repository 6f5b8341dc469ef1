package synod.paxos;

import java.util.Locale;

/**
 * Whether this replica's disk can be trusted to hold every promise and acceptance that its acceptor
 * has ever sent.
 *
 * <pre>
 *   FRESH --(no replica has ever met this one)------------------> RETURNING
 *   FRESH --(a replica has, and slots were learned here)--------> QUARANTINED
 *   RETURNING --(enough replicas trust the disk)----------------> VOTING     in this process
 *   RETURNING --(a replica has met a later incarnation)------> QUARANTINED
 *   RETURNING, VOTING --(the log has lost some of its end)------> REPAIRING
 *   REPAIRING --(the slot is applied here)----------------------> VOTING
 *   REPAIRING --(a replica has met another incarnation)---------> QUARANTINED
 *   any --(the next epoch lists the disk)-----------------------> VOTING, RETURNING
 * </pre>
 *
 * <p>A repairing replica learns all slots up to {@code slot}, and promises at least {@code
 * promised}. It then votes again if its peers trust it.
 *
 * @param promised only while repairing: no earlier incarnation has promised a higher ballot
 * @param slot only while repairing: no earlier incarnation has accepted anything above this slot
 */
public record DiskStatus(Kind kind, Ballot promised, long slot) {

  /** See {@link DiskStatus}. */
  public enum Kind {
    /** The directory is new, and has never answered as an acceptor. */
    FRESH,
    /** A disk that has voted was opened again. It may be an old copy, so others are asked. */
    RETURNING,
    /** The disk is trusted, so the acceptor votes. */
    VOTING,
    /** The disk has lost votes of this replica. The replica still learns, but does not vote. */
    QUARANTINED,
    /** The disk has lost part of its log, but knows upper bounds for the lost ballots and slots. */
    REPAIRING
  }

  public static DiskStatus of(Kind kind) {
    return new DiskStatus(kind, Ballot.NONE, 0);
  }

  /** Returns the status of a disk that has lost records, none above this ballot and this slot. */
  public static DiskStatus repairing(Ballot promised, long slot) {
    return new DiskStatus(Kind.REPAIRING, promised, slot);
  }

  /**
   * Returns whether the disk's loss has known bounds, so that it can vote again after {@link #slot}
   * is applied.
   */
  public boolean isBounded() {
    return kind == Kind.REPAIRING;
  }

  public boolean is(Kind other) {
    return kind == other;
  }

  /** Formats the status for an operator, such as {@code voting} or {@code repairing at slot 70}. */
  @Override
  public String toString() {
    String word = kind.name().toLowerCase(Locale.ROOT);
    return isBounded() ? word + " at slot " + slot : word;
  }
}
