package synod.store.events;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import synod.base.DatabaseKey;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.LongValue;

/**
 * The long strings of a {@link ChangeHistory}, and the memory that they keep. A string that was
 * written whole counts in full. One that {@linkplain KeyChange#sharesPages shares its pages} counts
 * only for the pages that the state has replaced or deleted since.
 *
 * <p>After each slot, each page of a value is counted for it, or belongs to the state or to a later
 * value. Values are forgotten in their order, so {@link #bytes} bounds what only the history keeps.
 */
final class HistoryValues {
  /** The bytes that a value's objects and map entries take. */
  private static final int OVERHEAD = 320;

  private final NavigableMap<Long, Kept> byNumber = new TreeMap<>();

  /** The values that the state still has, and whose pages are not counted. */
  private final Map<DatabaseKey, Kept> current = new LinkedHashMap<>();

  /** The values that this slot has removed from their keys. A renamed one is still in the state. */
  private final List<Kept> left = new ArrayList<>();

  /** The last value of this slot for each {@link LongValue#origin}. */
  private final Map<Object, Kept> lastByOrigin = new LinkedHashMap<>();

  private long lastNumber;
  private long bytes;

  private static final class Kept {
    private final long number;
    private final long version;
    private final DatabaseKey key;
    private final LongValue value;
    private long bytes;

    Kept(long number, KeyChange change, LongValue value) {
      this.number = number;
      this.version = change.version();
      this.key = change.databaseKey();
      this.value = value;
    }
  }

  long bytes() {
    return bytes;
  }

  LongValue get(long number) {
    return Objects.requireNonNull(byNumber.get(number)).value;
  }

  /**
   * Records a change, and must be called for each one. Returns the number of its long string, or 0
   * if it has none.
   */
  long add(KeyChange change) {
    if (!current.isEmpty()) {
      replaceCurrent(change);
    }
    LongValue value = change.record().tail();
    if (value == null) {
      return 0;
    }
    Kept kept = new Kept(++lastNumber, change, value);
    byNumber.put(kept.number, kept);
    count(kept, OVERHEAD + change.key().size() + LongValue.bytesOfReferences(value.length()));
    if (change.sharesPages()) {
      current.put(kept.key, kept);
      lastByOrigin.put(value.origin(), kept);
    } else {
      count(kept, value.length());
    }
    return kept.number;
  }

  private void replaceCurrent(KeyChange change) {
    if (change.isOfAllKeys()) {
      current.values().stream()
          .filter(kept -> change.concerns(kept.key.database()))
          .forEach(left::add);
      current.keySet().removeIf(key -> change.concerns(key.database()));
      return;
    }
    Kept last = current.remove(change.databaseKey());
    if (last == null) {
      return;
    }
    LongValue next = change.record().tail();
    if (next != null && next.origin().equals(last.value.origin())) {
      count(last, last.value.bytesNotIn(next));
    } else {
      left.add(last);
    }
  }

  void endSlot() {
    for (int i = 0; i < left.size(); i++) {
      Kept kept = left.get(i);
      if (byNumber.containsKey(kept.number)) {
        Kept later = lastByOrigin.getOrDefault(kept.value.origin(), kept);
        count(kept, later == kept ? kept.value.length() : kept.value.bytesNotIn(later.value));
      }
    }
    left.clear();
    if (!lastByOrigin.isEmpty()) {
      lastByOrigin.clear();
    }
  }

  private void count(Kept kept, int more) {
    kept.bytes += more;
    bytes += more;
  }

  /** The version of the oldest value; {@link Long#MAX_VALUE} if there is none. */
  long oldestVersion() {
    return byNumber.isEmpty() ? Long.MAX_VALUE : byNumber.firstEntry().getValue().version;
  }

  /** Whether that value is the only one. */
  boolean hasOnly(long number) {
    return byNumber.size() == 1 && byNumber.containsKey(number);
  }

  void forgetBefore(long version) {
    while (oldestVersion() < version) {
      Kept oldest = byNumber.pollFirstEntry().getValue();
      current.remove(oldest.key, oldest);
      bytes -= oldest.bytes;
    }
  }
}
