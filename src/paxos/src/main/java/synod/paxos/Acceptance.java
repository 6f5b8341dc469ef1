package synod.paxos;

import synod.base.Invariant;

/** An acceptor has accepted this batch, at this ballot, in this slot. */
public record Acceptance(long slot, Ballot ballot, Batch batch) {
  /** Bytes that it takes beside its batch, roughly. */
  public static final int OVERHEAD = 32;

  public Acceptance {
    Invariant.check(slot >= 1, "the first slot is 1: %s", slot);
  }

  /** Bytes that it takes on a disk or a wire, roughly. */
  public int size() {
    return batch.size() + OVERHEAD;
  }
}
