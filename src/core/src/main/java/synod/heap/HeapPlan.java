package synod.heap;

import synod.base.Rules;

/**
 * Divides the heap of a replica. The parts follow the present size of the state, so clients may use
 * what the state does not.
 *
 * @param heap the greatest size of the heap, in bytes
 * @param state what all keys take now, in bytes
 */
public record HeapPlan(long heap, long state) {
  private static final long PROCESS = 30 << 20;

  /** The objects of the libraries, idle connections, compiled scripts and diagnostics. */
  public long process() {
    return PROCESS;
  }

  /** The records that change while a snapshot is written. */
  public long snapshot() {
    return state / 2;
  }

  /** The slot that is being applied. All replicas must agree on it, so the level decides. */
  public long slot() {
    return Rules.NEWEST.prices().heap().roomOfSlot(heap, state);
  }

  /** The copies of commands in the gateway, at the leader, on the links and in the log. */
  public long replication() {
    return heap / 20;
  }

  /**
   * The rest, which {@link Accounts} divides. It has room for the largest request even if the other
   * parts leave none, since a client must be able to empty the store.
   */
  public long clients() {
    return Math.max(heap / 8, heap - process() - state - snapshot() - slot() - replication());
  }

  /** A request is in the memory of each replica several times. */
  public static long largestRequest(long heap) {
    return heap / 10;
  }

  /** A slot that was accepted under other limits must still reach every replica. */
  public static long largestMessage(long heap) {
    return heap / 3;
  }
}
