package synod.store.keys;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.Space;

/**
 * The counts of the HyperLogLogs that reads at this replica have asked for last. A count holds for
 * one version of its key, so no write has to remove it. Safe for use by several threads.
 *
 * <p>A slot must not use them. Its steps would depend on the replica, and a script gives a key the
 * same version with each of its changes.
 */
public final class KnownCounts {
  /** With {@link #MAX_NAME_BYTES}, the counts take less than 1 MiB. */
  private static final int MAX_KEYS = 2048;

  private static final int MAX_NAME_BYTES = 256;

  private final Map<Key, Count> counts = new LinkedHashMap<>(16, 0.75f, true);

  /** It names no database, since {@code SWAPDB} changes that without a new version. */
  record Key(Space space, Bytes name) {}

  private record Count(long version, long value) {}

  /** Counts without the lock, unless the count of this version is known. */
  long get(Key key, long version, LongSupplier counter) {
    Count known = find(key);
    if (known != null && known.version() == version) {
      return known.value();
    }
    long value = counter.getAsLong();
    if (key.name().size() <= MAX_NAME_BYTES) {
      keep(key, new Count(version, value));
    }
    return value;
  }

  private synchronized @Nullable Count find(Key key) {
    return counts.get(key);
  }

  private synchronized void keep(Key key, Count count) {
    counts.put(key, count);
    if (counts.size() > MAX_KEYS) {
      counts.remove(counts.keySet().iterator().next());
    }
  }
}
