package synod.store.log;

import synod.paxos.ReplicaId;

/**
 * The id of a gateway's session: the replica and the incarnation of its gateway. As a long, the
 * lower 40 bits are the incarnation, and the upper bits are the replica.
 *
 * <p>The sessions that clients open have the ids 1, 2 and so on, whose upper bits are 0. Negative
 * ids are invalid.
 */
public record SessionId(ReplicaId replica, long incarnation) {
  private static final int INCARNATION_BITS = 40;
  private static final int REPLICA_LIMIT = 1 << (63 - INCARNATION_BITS);
  private static final long MAX_STEP = 1 << 20;

  /** The highest incarnation of a session. */
  public static final long LAST_INCARNATION = (1L << INCARNATION_BITS) - 1;

  public SessionId {
    if (replica.number() < 1 || replica.number() >= REPLICA_LIMIT) {
      throw new IllegalArgumentException("invalid replica of a session: " + replica);
    }
    if (incarnation < 1 || incarnation > LAST_INCARNATION) {
      throw new IllegalArgumentException("incarnation not in 1..2^40-1: " + incarnation);
    }
  }

  /** Returns whether the id is that of a gateway's session. */
  public static boolean isGateways(long value) {
    long replica = value >> INCARNATION_BITS;
    return replica > 0 && value != replica << INCARNATION_BITS;
  }

  /** Whether two ids belong to one replica. The greater one then has the higher incarnation. */
  public static boolean areOfOneReplica(long one, long other) {
    return one >> INCARNATION_BITS == other >> INCARNATION_BITS;
  }

  public static SessionId of(long value) {
    return new SessionId(
        new ReplicaId((int) Math.max(0, value >> INCARNATION_BITS)), value & LAST_INCARNATION);
  }

  /**
   * Returns the greatest distance from one incarnation to the next. It is large enough that two
   * random successors of one incarnation differ, and small enough that a million more can follow.
   */
  public static long longestStepAbove(long incarnation) {
    return Math.max(1, Math.min(MAX_STEP, (LAST_INCARNATION - incarnation) >> 16));
  }

  /**
   * Returns a session of the same replica with a higher incarnation than the given one. Two
   * sessions with random incarnations get different results.
   */
  public SessionId above(long other) {
    return new SessionId(replica, other + 1 + incarnation % longestStepAbove(other));
  }

  public long value() {
    return (long) replica.number() << INCARNATION_BITS | incarnation;
  }
}
