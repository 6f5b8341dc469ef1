package synod.store;

import java.util.function.Function;
import synod.base.StoreException;
import synod.paxos.Batch;
import synod.store.keys.StagedSlot;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.tables.MemoryBudget;

/**
 * Estimates the heap that slots need which do not fit into this one. Each command runs alone on the
 * present state, and its changes are counted and dropped. So the estimate misses the growth of a
 * command that copies the result of another one: the next start then names a larger heap.
 */
final class HeapEstimate {
  /** For queues and connections, and the unit of the result. */
  private static final long STEP = 256L << 20;

  /** A command that does not fit even alone counts for so many times its part that did. */
  private static final int UNFINISHED = 4;

  private final Function<Batch, StagedSlot> slots;
  private long state;
  private long peak;

  /** Ends a command for which the heap has no room. */
  static final class NoRoom extends StoreException {
    private static final long serialVersionUID = 1;

    NoRoom() {
      super("the heap is full");
    }
  }

  /**
   * @param slots throw {@link NoRoom} when the heap is full
   * @param state the bytes that the present state takes
   */
  HeapEstimate(Function<Batch, StagedSlot> slots, long state) {
    this.slots = slots;
    this.state = state;
    this.peak = state;
  }

  void add(Batch batch) {
    long slot = 0;
    long growth = 0;
    for (Command.Numbered numbered : CommandCodec.decode(batch.commands())) {
      Command command =
          numbered.command() instanceof SessionRequest.Execute execute
              ? execute.numbered().command()
              : numbered.command();
      if (!(command instanceof SessionRequest)) {
        StagedSlot alone = slots.apply(batch);
        MemoryBudget budget = alone.keys().budget();
        int times = fits(command, alone) ? 1 : UNFINISHED;
        slot += times * budget.maxNeeded();
        growth += times * (times == 1 ? budget.growth() : budget.maxNeeded());
      }
    }
    peak = Math.max(peak, state + slot);
    state += Math.max(0, growth);
  }

  private static boolean fits(Command command, StagedSlot slot) {
    try {
      slot.dryRun(command);
      return true;
    } catch (NoRoom full) {
      return false;
    }
  }

  /** A quarter more than the peak, since collectors need room, and at least twice the present. */
  long heap(long present) {
    long bytes = Math.max(2 * present, peak + peak / 4 + STEP);
    return (bytes + STEP - 1) / STEP * STEP;
  }
}
