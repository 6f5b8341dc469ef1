package synod.store.tables;

import synod.base.Prices;
import synod.base.Rules;
import synod.store.tables.TreeScan.LeafVisitor;

/**
 * The work that a {@linkplain Tables#readWithin read} may still do while it holds the lock of the
 * tables, in steps of a script. It is unlimited at other times, and decides no result.
 */
final class ReadAllowance {
  private static final Prices.Steps STEPS = Rules.NEWEST.prices().steps();
  private static final long UNLIMITED = Long.MAX_VALUE;

  private long left = UNLIMITED;

  void limitTo(long steps) {
    left = steps;
  }

  void lift() {
    left = UNLIMITED;
  }

  /** Throws {@link TooLongForLock} if earlier work has used up the allowance. */
  void spend(long steps) {
    if (left < 0) {
      throw new TooLongForLock();
    }
    left -= left == UNLIMITED ? 0 : steps;
  }

  void search() {
    spend(STEPS.search());
  }

  void copy(int bytes) {
    spend(bytes / STEPS.copiedBytesPerStep());
  }

  /** Returns a visitor that spends steps for each record. */
  LeafVisitor charging(LeafVisitor visitor) {
    if (left == UNLIMITED) {
      return visitor;
    }
    return (leaf, record) -> {
      int bytes = leaf.keyLength(record) + leaf.valueBytes(record);
      spend(STEPS.visit() + bytes / STEPS.copiedBytesPerStep());
      return visitor.visit(leaf, record);
    };
  }
}
