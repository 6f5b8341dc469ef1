package synod.store.keys;

import static synod.store.tables.LongValue.PAGE;

import java.util.BitSet;
import synod.store.tables.LongValue;
import synod.store.tables.MemoryBudget;
import synod.store.tables.StoredValue;
import synod.store.tables.Undo;

/**
 * Charges a slot for a long string that it has found in the tables. The state counts those pages
 * already, so there is no charge until one of these things happens:
 *
 * <ol>
 *   <li>A {@link Draft} writes to a page. The slot is charged once for its copy.
 *   <li>A command copies the whole value. The slot is charged for its length.
 *   <li>The value leaves the state, while the slot still keeps it. The charge is the same.
 * </ol>
 *
 * <p>The charges follow from offsets and lengths alone, so they are equal at all replicas.
 */
final class StoredPages {
  private final Keyspace slot;
  private final MemoryBudget budget;
  private final Undo undo;
  private final int length;
  private final BitSet written = new BitSet();
  private boolean isCopied;
  private boolean isDropped;

  StoredPages(Keyspace slot, int length) {
    this.slot = slot;
    this.budget = slot.budget();
    this.undo = slot.undo();
    this.length = length;
  }

  int length() {
    return length;
  }

  /**
   * Charges for the first draft of the value. Copied pages are released only if that draft is
   * undone.
   */
  void willEdit() {
    slot.copied(LongValue.bytesOfReferences(length));
    if (undo.isActive()) {
      undo.add(
          0,
          () -> {
            budget.unload((long) PAGE * written.cardinality());
            written.clear();
          });
    }
  }

  /**
   * Charges for the pages that a write will copy. The range allows for a header, which at some
   * replicas precedes the value in its first page and shifts the page boundaries.
   */
  void willWrite(int offset, int bytes) {
    int first = offset / PAGE;
    int end = (Math.min(length, offset + bytes) + StoredValue.MAX_HEADER) / PAGE + 1;
    if (bytes == 0 || written.nextClearBit(first) >= end) {
      return;
    }
    int copied = PAGE * (end - first - written.get(first, end).cardinality());
    budget.hold(copied);
    if (undo.isActive()) {
      undo.checkBudget();
    }
    budget.keep(copied);
    written.set(first, end);
    slot.copied(copied);
  }

  /**
   * Charges for a copy of the whole value. In a script or a transaction the charge ends with the
   * call, whose reply is charged separately.
   */
  void willCopy() {
    if (!isCopied && !slot.isReadOnly()) {
      isCopied = true;
      budget.hold(length);
      if (undo.isActive()) {
        undo.add(0, new EndOfCopy());
      }
    }
  }

  private final class EndOfCopy extends Undo.Release {
    @Override
    protected boolean isDue() {
      return !isDropped;
    }

    @Override
    public void run() {
      isCopied = false;
      budget.hold(-length);
    }
  }

  /** Charges for the whole value, because its key is overwritten or deleted. */
  void drop() {
    isDropped = true;
    budget.hold(isCopied ? 0 : length);
  }
}
