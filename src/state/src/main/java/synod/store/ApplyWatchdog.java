package synod.store;

import synod.base.Rules;
import synod.store.tables.MemoryBudget;

/**
 * Watches the memory and the work of one slot at this replica. It tells the followers that the slot
 * takes long, and ends a slot for which the heap is too small. It never changes a result.
 */
final class ApplyWatchdog implements MemoryBudget.Watcher {
  /** A slot that has needed so much memory so far may take long. */
  private static final long LONG_BYTES = 8 << 20;

  private final KvStateMachine.Storage storage;
  private final long agreedHeap;
  private final Hooks hooks;
  private final boolean mayTell;
  private boolean hasTold;

  /** The rules and the agreed heap are those before the slot. */
  ApplyWatchdog(KvStateMachine.Storage storage, long agreedHeap, Rules rules, Hooks hooks) {
    this.storage = storage;
    this.agreedHeap = agreedHeap;
    this.hooks = hooks;
    this.mayTell = rules.takesLargeCommands();
  }

  @Override
  public void grown(MemoryBudget slot) {
    requireHeap(slot);
    if (slot.needed() > LONG_BYTES) {
      takesLong();
    }
  }

  @Override
  public void takesLong() {
    if (mayTell && !hasTold) {
      hasTold = true;
      hooks.takesLong();
    }
  }

  @Override
  public void works(boolean isFirst) {
    if (mayTell) {
      hooks.works(isFirst);
    }
  }

  /** The agreed limit protects a heap that is as large as agreed. Others have to be watched. */
  boolean isNeeded() {
    return storage.heap() < agreedHeap;
  }

  void requireHeap(MemoryBudget slot) {
    long heap = storage.heap();
    boolean isAtRisk = isNeeded() && storage.tables().memory() + slot.needed() > heap / 3;
    if (isAtRisk && slot.needed() > 0 && !storage.hasHeapFor(Math.max(0, slot.growth()))) {
      throw new HeapEstimate.NoRoom();
    }
  }
}
