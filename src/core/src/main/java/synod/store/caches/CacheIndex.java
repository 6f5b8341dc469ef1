package synod.store.caches;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;

/**
 * The keys that may be evicted, as a slot sees and changes them in {@link Table#CACHES}. It keeps
 * the sums of each {@link Cache} equal to those of its entries.
 *
 * <pre>
 *   key     id of the cache (4 bytes), hash of the name (4 bytes), name
 *   value   {@link CacheEntry}
 * </pre>
 *
 * <p>The entries of a cache are in the order of their hashes, so a few neighbours are a random
 * sample, and a report of reads needs no names.
 */
final class CacheIndex {
  private final LoggedTable table;

  /** An entry with its key in the index. */
  record Found(Bytes key, CacheEntry entry) {
    long place() {
      return ByteReader.of(key).readLong();
    }

    Bytes name() {
      return nameIn(key);
    }
  }

  CacheIndex(LoggedTable table) {
    this.table = table;
  }

  static Bytes key(long place, Bytes name) {
    return new ByteWriter(Long.BYTES + name.size()).putLong(place).raw(name).done();
  }

  static Bytes key(Cache cache, Bytes name) {
    return key(CacheEntry.placeOf(cache, name), name);
  }

  private static Bytes nameIn(Bytes key) {
    return ByteReader.of(key.array(), Long.BYTES, key.size()).readRest();
  }

  private static int idIn(Bytes key) {
    return ByteReader.of(key).readInt();
  }

  private static Bytes startOf(int id) {
    return key(CacheEntry.place(id, 0), Bytes.EMPTY);
  }

  // ---------------------------------------------------------------- one key

  Optional<CacheEntry> get(Cache cache, Bytes name) {
    return table.get(key(cache, name)).map(CacheEntry::decode);
  }

  /** {@code old}: the entry that the key has now. */
  void put(Cache cache, Bytes name, Optional<CacheEntry> old, CacheEntry next) {
    old.ifPresent(entry -> cache.count(-1, name, entry));
    cache.count(1, name, next);
    table.put(key(cache, name), next.encode());
  }

  void remove(Cache cache, Bytes name, CacheEntry old) {
    cache.count(-1, name, old);
    table.delete(key(cache, name));
  }

  /** Counts uses for the key at a place, if it is still there. */
  void use(long place, int steps, long now) {
    Bytes start = key(place, Bytes.EMPTY);
    List<Found> first = new ArrayList<>(1);
    collect(CacheEntry.idOf(place), start, 1, first);
    for (Found found : first) {
      if (found.place() == place) {
        table.put(found.key(), found.entry().used(steps, now).encode());
      }
    }
  }

  // ---------------------------------------------------------------- many keys

  /** So many entries of a cache from a hash on, or all that it has. */
  List<Found> sample(Cache cache, long hash, int count) {
    int most = (int) Math.min(count, cache.keys());
    List<Found> sample = new ArrayList<>(most);
    collect(cache.id, key(CacheEntry.place(cache.id, hash), Bytes.EMPTY), most, sample);
    if (sample.size() < most) {
      collect(cache.id, startOf(cache.id), most, sample);
    }
    return sample;
  }

  private void collect(int id, Bytes from, int most, List<Found> found) {
    table.scan(
        from,
        (key, value) ->
            idIn(key) == id
                && found.add(new Found(key, CacheEntry.decode(value)))
                && found.size() < most);
  }

  /** Deletes entries whose cache is gone or has another id, as many as the quota allows. */
  void deleteStale(Caches caches, Quota quota) {
    long rank = table.rank(startOf(1));
    while (caches.staleBytes > 0 && quota.isLeft() && rank < table.size()) {
      Bytes first = table.keyAt(rank);
      if (caches.withId(idIn(first)).isPresent()) {
        rank = table.rank(startOf(idIn(first) + 1));
      } else {
        table.cut(first, lastStale(first, caches, quota));
      }
    }
  }

  private Bytes lastStale(Bytes first, Caches caches, Quota quota) {
    Bytes[] last = {first};
    table.scan(
        first,
        (key, value) -> {
          if (idIn(key) != idIn(first)) {
            return false;
          }
          last[0] = key;
          caches.staleBytes -= CacheEntry.footprint(nameIn(key));
          return quota.spend(key.size());
        });
    return last[0];
  }
}
