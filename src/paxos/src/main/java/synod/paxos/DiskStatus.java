package synod.paxos;

import java.util.Locale;

/**
 * Whether this replica's disk can be trusted to know all that its acceptor has ever said.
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
 * @param promised if it is bounded: no earlier incarnation has promised a higher ballot
 * @param slot if it is bounded: no earlier incarnation has accepted anything above this slot
 */
public record DiskStatus(Kind kind, Ballot promised, long slot) {

  /** See {@link DiskStatus}. */
  public enum Kind {
    /** The directory is new, and has never answered as an acceptor. */
    FRESH,
    /** A disk that has voted was opened again. It may be an old copy, so others are asked. */
    RETURNING,
    /** It answers as an acceptor. */
    VOTING,
    /** The disk has forgotten answers of this replica: it learns, and does not answer. */
    QUARANTINED,
    /** The disk has lost some of its log, within bounds that it knows itself. */
    REPAIRING
  }

  public static DiskStatus of(Kind kind) {
    return new DiskStatus(kind, Ballot.NONE, 0);
  }

  /** The log has lost slots, none above this one. */
  public static DiskStatus repairing(Ballot promised, long slot) {
    return new DiskStatus(Kind.REPAIRING, promised, slot);
  }

  /** Whether it votes again as soon as it has applied {@link #slot}. */
  public boolean isBounded() {
    return kind == Kind.REPAIRING;
  }

  public boolean is(Kind other) {
    return kind == other;
  }

  /** For an operator: {@code voting}, {@code repairing at slot 70}. */
  @Override
  public String toString() {
    String word = kind.name().toLowerCase(Locale.ROOT);
    return isBounded() ? word + " at slot " + slot : word;
  }
}
