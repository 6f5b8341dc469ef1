package synod.paxos;

import java.util.OptionalLong;

/**
 * The two sides of a leader's lease, as the roles see them. Package {@code paxos.lease} has the
 * rules. The default methods are those of an {@link Epoch} without leases: they read no clock.
 */
public final class Lease {
  private Lease() {}

  /** The acceptor's side, which grants leases and delays promises while one is valid. */
  public interface Grantor {
    Grantor NONE = new Grantor() {};

    /**
     * Grants or extends the lease of this ballot. Called whenever the acceptor accepts or confirms.
     */
    default void grant(Ballot ballot) {}

    /** Ends the lease of this ballot, because its leader has given the lease up. */
    default void release(Ballot ballot) {}

    /**
     * Returns how many ms the acceptor must delay its promise for this ballot, because a lease may
     * still be valid. Returns 0 if it may answer at once.
     */
    default long delayMs(Ballot ballot) {
      return 0;
    }
  }

  /** The leader's side, which tracks how long its lease is valid. */
  public interface Holder {
    Holder NONE = new Holder() {};

    /**
     * Called when phase 1 of this ballot is complete. The lease is usable once slot {@code ownNoOp}
     * is chosen.
     */
    default void begin(Ballot ballot, long ownNoOp) {}

    /** Records the send time of a slot. Call it before the slot's first accept is sent. */
    default void proposing(long slot) {}

    /** Records the send time of a confirmation. Call it before its first request is sent. */
    default void asking(long confirmation) {}

    /**
     * Extends the lease, because a quorum has accepted this slot. Call it before any message
     * announces the chosen {@code prefix}.
     */
    default void chosen(long slot, long prefix) {}

    default void confirmed(ReplicaId acceptor, long confirmation) {}

    /** The read index for a read that has arrived; empty unless the lease is valid now. */
    default OptionalLong readIndex() {
      return OptionalLong.empty();
    }

    /**
     * Called after a read has used the lease. Returns whether the leader must now renew the lease,
     * by asking the acceptors to confirm its ballot.
     */
    default boolean renew() {
      return false;
    }

    /** Ends the lease of the current ballot for good, and tells the acceptors. */
    default void giveUp(Outbox out) {}

    /**
     * Returns whether the lease was given up, so that the leader needs a new ballot to get one
     * again.
     */
    default boolean isGivenUp() {
      return false;
    }
  }
}
