package synod.paxos.learner;

import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.paxos.Acceptance;
import synod.paxos.flow.Progress;

/**
 * Batches of slots that cannot be applied yet, within a bound in bytes. At the bound the later
 * slots give way, since the earlier ones are needed first. One batch of any size fits beyond the
 * bound.
 */
final class HeldSlots {
  private final TreeMap<Long, Acceptance> bySlot = new TreeMap<>();
  private final long maxBytes;
  private long bytes;

  HeldSlots(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Nullable Acceptance get(long slot) {
    return bySlot.isEmpty() ? null : bySlot.get(slot);
  }

  /**
   * Holds the batch in place of an earlier one of its slot, unless the earlier slots fill the
   * bound.
   */
  void put(Acceptance held) {
    Long slot = held.slot();
    bytes -= sizeOf(bySlot.remove(slot));
    while (bytes > maxBytes && bySlot.lastKey() > held.slot()) {
      bytes -= sizeOf(bySlot.pollLastEntry().getValue());
    }
    if (bytes <= maxBytes) {
      bySlot.put(slot, held);
      bytes += sizeOf(held);
    }
  }

  /** Removes this slot and all earlier ones. */
  void removeUpTo(long slot) {
    while (!bySlot.isEmpty() && bySlot.firstKey() <= slot) {
      bytes -= sizeOf(bySlot.remove(bySlot.firstKey()));
    }
  }

  private static long sizeOf(@Nullable Acceptance held) {
    return held == null ? 0 : Progress.memoryOf(held.batch());
  }
}
