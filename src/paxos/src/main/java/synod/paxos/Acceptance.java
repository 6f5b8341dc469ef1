package synod.paxos;

import synod.base.Invariant;

/** An acceptor has accepted this batch, at this ballot, in this slot. */
public record Acceptance(long slot, Ballot ballot, Batch batch) {
  /** The approximate size of an acceptance without its batch, in bytes. */
  public static final int OVERHEAD = 32;

  public Acceptance {
    Invariant.check(slot >= 1, "the first slot is 1: %s", slot);
  }

  /** Returns the approximate encoded size, in bytes. */
  public int size() {
    return batch.size() + OVERHEAD;
  }
}
