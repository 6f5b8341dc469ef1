package synod.paxos;

import synod.base.Invariant;

/**
 * Identifies a snapshot: the whole state at one slot, as bytes. Two snapshots with the same
 * identity are equal byte for byte.
 *
 * @param slot the last slot that is applied in it
 * @param id a random number that is drawn when it is made
 * @param bytes its length
 */
public record Snapshot(long slot, long id, long bytes) {
  public Snapshot {
    Invariant.check(slot >= 0 && bytes >= 0, "no snapshot: slot %s, %s bytes", slot, bytes);
  }
}
