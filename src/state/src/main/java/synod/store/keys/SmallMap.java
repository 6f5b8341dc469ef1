package synod.store.keys;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A map in insertion order that allocates its hash table only when it gets a second entry. Most
 * reads and many slots use one key of one database.
 *
 * @param <K> the keys
 * @param <V> the values
 */
final class SmallMap<K, V> {
  private @Nullable K firstKey;
  private @Nullable V first;
  private @Nullable Map<K, V> later;

  @Nullable V get(K key) {
    if (first != null && Objects.equals(firstKey, key)) {
      return first;
    }
    return later == null ? null : later.get(key);
  }

  /** Adds an entry. The key must not be in the map yet. */
  void add(K key, V value) {
    if (first == null && later == null) {
      firstKey = key;
      first = value;
      return;
    }
    if (later == null) {
      later = new LinkedHashMap<>();
    }
    later.put(key, value);
  }

  void remove(K key) {
    if (key.equals(firstKey)) {
      firstKey = null;
      first = null;
    } else if (later != null) {
      later.remove(key);
    }
  }

  void clear() {
    firstKey = null;
    first = null;
    later = null;
  }

  int size() {
    return (first == null ? 0 : 1) + (later == null ? 0 : later.size());
  }

  void forEach(Consumer<V> action) {
    if (first != null) {
      action.accept(first);
    }
    if (later != null) {
      later.values().forEach(action);
    }
  }

  /** Applies the function to all values in order, and returns the sum of the results. */
  long sum(ToLongFunction<V> function) {
    long sum = first == null ? 0 : function.applyAsLong(first);
    if (later != null) {
      for (V value : later.values()) {
        sum += function.applyAsLong(value);
      }
    }
    return sum;
  }
}
