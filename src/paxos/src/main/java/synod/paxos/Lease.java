package synod.paxos;

import java.util.OptionalLong;

/**
 * The two sides of a leader's lease, as the roles see them. Package {@code paxos.lease} has the
 * rules. The default methods are those of an {@link Epoch} without leases: they read no clock.
 */
public final class Lease {
  private Lease() {}

  /** The side of an acceptor. */
  public interface Grantor {
    Grantor NONE = new Grantor() {};

    /** The acceptor accepts or confirms at this ballot. */
    default void grant(Ballot ballot) {}

    /** The leader at this ballot uses no lease any more. */
    default void release(Ballot ballot) {}

    /** How many ms the proposer of this ballot has to wait for its promise; 0 if it need not. */
    default long delayMs(Ballot ballot) {
      return 0;
    }
  }

  /** The side of a leader. */
  public interface Holder {
    Holder NONE = new Holder() {};

    /** Phase 1 of this ballot is complete. It serves once slot {@code ownNoOp} is chosen. */
    default void begin(Ballot ballot, long ownNoOp) {}

    /** The first accept of this slot has not left yet. */
    default void proposing(long slot) {}

    /** The first question of this confirmation has not left yet. */
    default void asking(long confirmation) {}

    /** A quorum has accepted this slot. No message has announced {@code prefix} yet. */
    default void chosen(long slot, long prefix) {}

    default void confirmed(ReplicaId acceptor, long confirmation) {}

    /** The read index for a read that has arrived; empty unless the lease is valid now. */
    default OptionalLong readIndex() {
      return OptionalLong.empty();
    }

    /** A read has used the lease. Returns whether the leader must renew it by a confirmation. */
    default boolean renew() {
      return false;
    }

    /** Ends the lease of the present ballot for good, and tells the acceptors. */
    default void giveUp(Outbox out) {}

    /** Whether only a new ballot can have a lease again. */
    default boolean isGivenUp() {
      return false;
    }
  }
}
