package synod.store.events;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import synod.store.events.SlotEvents.KeyChange;

/**
 * Tells which slot has given a version, for the last slots that have changed keys in this process.
 * Safe for use by several threads.
 */
public final class SlotsOfVersions {
  /** The most slots that are remembered, in 256 KiB. At the bound, the older half is dropped. */
  static final int MAX_SLOTS = 16_384;

  private long[] slots = new long[16];
  private long[] firstVersions = new long[16];
  private int count;
  private long lastVersion;

  /** Adds the changes of the next slot. */
  public synchronized void add(long slot, List<KeyChange> changes) {
    if (changes.isEmpty()) {
      return;
    }
    if (count == MAX_SLOTS) {
      count /= 2;
      System.arraycopy(slots, count, slots, 0, count);
      System.arraycopy(firstVersions, count, firstVersions, 0, count);
    } else if (count == slots.length) {
      slots = Arrays.copyOf(slots, 2 * count);
      firstVersions = Arrays.copyOf(firstVersions, 2 * count);
    }
    slots[count] = slot;
    firstVersions[count++] = changes.get(0).version();
    lastVersion = changes.getLast().version();
  }

  /** Forgets all slots, because some were skipped. */
  public synchronized void clear() {
    count = 0;
  }

  /** Empty if the version is not of a remembered slot. */
  public synchronized OptionalLong slotOf(long version) {
    int found = Arrays.binarySearch(firstVersions, 0, count, version);
    int index = found >= 0 ? found : -found - 2;
    return index < 0 || version > lastVersion
        ? OptionalLong.empty()
        : OptionalLong.of(slots[index]);
  }
}
