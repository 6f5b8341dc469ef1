package synod.paxos.learner;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A map from slots to values, as a ring buffer. It holds any range of {@code capacity} consecutive
 * slots. A value may be overwritten by that of a slot outside such a range.
 *
 * @param <T> the values
 */
final class SlotRing<T> {
  private final long[] slots;
  private final @Nullable Object[] values;
  private final int mask;

  SlotRing(int capacity) {
    int length = Integer.highestOneBit(2 * capacity - 1);
    this.slots = new long[length];
    this.values = new Object[length];
    this.mask = length - 1;
  }

  @SuppressWarnings("unchecked") // only put stores a value
  @Nullable T get(long slot) {
    int index = (int) slot & mask;
    return slots[index] == slot ? (T) values[index] : null;
  }

  void put(long slot, T value) {
    int index = (int) slot & mask;
    slots[index] = slot;
    values[index] = value;
  }

  void clear() {
    Arrays.fill(values, null);
  }
}
