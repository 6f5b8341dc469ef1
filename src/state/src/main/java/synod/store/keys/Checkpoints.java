package synod.store.keys;

import java.util.function.LongSupplier;
import synod.commands.Database;
import synod.store.scripts.Credit;
import synod.store.tables.MemoryBudget;
import synod.store.tables.Undo;

/**
 * Runs one command {@linkplain Database#inParts in parts}. Each change leaves an entry in the undo
 * log and perhaps a key in the slot, and the garbage collector copies these again and again. So the
 * first checkpoint adds a frozen copy of the key tables to the undo log, and each later checkpoint
 * drops the undo entries that follow it.
 *
 * <ol>
 *   <li>The command stays atomic: if it fails, the frozen trees are restored.
 *   <li>The log of commands alone decides where the checkpoints are.
 *   <li>The frozen trees retain the old version of each changed leaf. Without enough heap for that
 *       there is no checkpoint, and the command runs as any other.
 *   <li>A long script has no checkpoints either: each of its commands would keep frozen trees of
 *       its own.
 * </ol>
 */
final class Checkpoints {
  private final Keyspace slot;
  private final MemoryBudget budget;
  private final Undo undo;

  private Checkpoints(Keyspace slot) {
    this.slot = slot;
    this.budget = slot.budget();
    this.undo = slot.undo();
  }

  /** {@code deleted} counts the bytes of the records that the command will delete. */
  static long run(Keyspace slot, int count, int step, LongSupplier deleted, Database.Part part) {
    Credit credit = slot.accounting().usedCredit();
    boolean mayFreeze =
        count > step
            && (credit == null || !credit.isInLongScript())
            && slot.rules().takesLargeCommands()
            && hasHeap(slot, count, deleted);
    return mayFreeze ? new Checkpoints(slot).run(count, step, part) : part.run(0, count);
  }

  /** The new leaves hold only what stays, so a large deletion needs little heap. */
  private static boolean hasHeap(Keyspace slot, int count, LongSupplier deleted) {
    AgreedLimit limit = slot.limit();
    return limit.hasHeapForCopies(count * slot.prices().heap().copiedPerItem())
        || (slot.rules().packsCollections()
            && limit.hasHeapForCopies(limit.used() - deleted.getAsLong()));
  }

  private long run(int count, int step, Database.Part part) {
    long sum = 0;
    long before = held();
    Runnable checkpoint = null;
    for (int from = 0; from < count; from += step) {
      if (held() - before > slot.prices().heap().part()) {
        if (checkpoint == null) {
          checkpoint = first();
        } else {
          checkpoint.run();
        }
        before = held();
      }
      sum += part.run(from, Math.min(count, from + step));
    }
    return sum;
  }

  private long held() {
    return budget.staged() + (slot.rules().chargesForUndoLog() ? undo.kept() : 0);
  }

  /** Makes the first checkpoint, and returns an action that makes each later one. */
  private Runnable first() {
    budget.report();
    slot.checkpoint(true);
    undo.add(0, slot.events().mark());
    undo.add(0, slot.memory().mark());
    Runnable forget = undo.forgetLater();
    long used = slot.memory().used();
    return () -> {
      slot.checkpoint(false);
      forget.run();
      budget.hold(slot.memory().used() - used);
    };
  }
}
