package synod.store;

import java.util.Locale;
import synod.base.StoreException;
import synod.paxos.Batch;

/**
 * The heap of this process cannot hold a slot that was written without a limit, or for a larger
 * heap. The replica may not refuse the slot, so it ends, and tells how much heap it needs.
 */
public final class HeapTooSmall extends StoreException {
  private static final long serialVersionUID = 1;

  private final long slot;
  private final long heap;
  private final transient HeapEstimate estimate;

  HeapTooSmall(long slot, long heap, HeapEstimate estimate) {
    super("the heap is too small");
    this.slot = slot;
    this.heap = heap;
    this.estimate = estimate;
  }

  /** Counts a later slot of the log as well. */
  public void add(Batch later) {
    estimate.add(later);
  }

  /** The heap with which the replica applies all slots that were counted, in bytes. */
  public long needed() {
    return estimate.heap(heap);
  }

  @Override
  public String getMessage() {
    return String.format(
        Locale.ROOT,
        "slot %d of the log does not fit into the heap of %d MiB, and nothing is lost: start this"
            + " replica with SYNOD_JAVA_OPTS=-Xmx%dm, and delete keys before you lower it again",
        slot,
        heap >> 20,
        needed() >> 20);
  }

  @Override
  public String toString() {
    return getMessage();
  }
}
