package synod.store.caches;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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
 *   key     1 for a tag (1 bit), id of the cache (31 bits), hash of the name (4 bytes), name
 *   value   {@link CacheEntry}
 * </pre>
 *
 * <p>The entries of a cache are in the order of their hashes, so a few neighbours are a random
 * sample, and a report of reads needs no names. Its {@linkplain CacheEntry#isTag tags} stand apart,
 * so a sample need not pass them.
 */
final class CacheIndex {
  private static final int TAG = Integer.MIN_VALUE;

  private final LoggedTable table;

  /** An entry with its key in the index. */
  record Found(Bytes key, CacheEntry entry) {
    long place() {
      return ByteReader.of(key).readLong() & Long.MAX_VALUE;
    }

    Bytes name() {
      return nameIn(key);
    }
  }

  CacheIndex(LoggedTable table) {
    this.table = table;
  }

  static Bytes key(long place, boolean isTag, Bytes name) {
    long first = isTag ? place | Long.MIN_VALUE : place;
    return new ByteWriter(Long.BYTES + name.size()).putLong(first).raw(name).done();
  }

  private static Bytes key(Cache cache, boolean isTag, Bytes name) {
    return key(CacheEntry.placeOf(cache, name), isTag, name);
  }

  private static Bytes nameIn(Bytes key) {
    return ByteReader.of(key.array(), Long.BYTES, key.size()).readRest();
  }

  /** The id of the cache, with {@link #TAG} for a tag. */
  private static int idIn(Bytes key) {
    return ByteReader.of(key).readInt();
  }

  private static Bytes startOf(int id) {
    return key(CacheEntry.place(id, 0), false, Bytes.EMPTY);
  }

  // ---------------------------------------------------------------- one key

  Optional<CacheEntry> get(Cache cache, Bytes name) {
    return find(cache, name, table::get);
  }

  /** {@code records}: returns the value of a key in the index. */
  static Optional<CacheEntry> find(
      Cache cache, Bytes name, Function<Bytes, Optional<Bytes>> records) {
    Optional<Bytes> usual = records.apply(key(cache, false, name));
    return usual.isPresent() || cache.tags() == 0
        ? usual.map(value -> CacheEntry.decode(value, false))
        : records.apply(key(cache, true, name)).map(value -> CacheEntry.decode(value, true));
  }

  /** {@code old}: the entry that the key has now. */
  void put(Cache cache, Bytes name, Optional<CacheEntry> old, CacheEntry next) {
    cache.count(1, name, next);
    if (old.isPresent() && old.get().isTag() != next.isTag()) {
      remove(cache, name, old.get());
    } else if (old.isPresent()) {
      cache.count(-1, name, old.get());
    }
    table.put(key(cache, next.isTag(), name), next.encode());
  }

  void remove(Cache cache, Bytes name, CacheEntry old) {
    cache.count(-1, name, old);
    cache.removed(old);
    table.delete(key(cache, old.isTag(), name));
  }

  /** Counts uses for the key at a place, if it is still there. */
  void use(Cache cache, long place, int steps, long now) {
    at(place, false)
        .or(() -> cache.tags() > 0 ? at(place, true) : Optional.empty())
        .ifPresent(found -> table.put(found.key(), found.entry().used(steps, now).encode()));
  }

  private Optional<Found> at(long place, boolean isTag) {
    List<Found> first = new ArrayList<>(1);
    collect(key(place, isTag, Bytes.EMPTY), 1, first);
    return first.stream().filter(found -> found.place() == place).findAny();
  }

  // ---------------------------------------------------------------- many keys

  /** So many of the {@link Cache#candidates} from a hash on, or all of them. */
  List<Found> sample(Cache cache, long hash, int count) {
    return sampleOf(cache, cache.hasOnlyTags(), hash, (int) Math.min(count, cache.candidates()));
  }

  List<Found> sampleOfTags(Cache cache, long hash, int count) {
    return sampleOf(cache, true, hash, (int) Math.min(count, cache.tags()));
  }

  private List<Found> sampleOf(Cache cache, boolean ofTags, long hash, int most) {
    List<Found> sample = new ArrayList<>(most);
    collect(key(CacheEntry.place(cache.id, hash), ofTags, Bytes.EMPTY), most, sample);
    if (sample.size() < most) {
      collect(key(CacheEntry.place(cache.id, 0), ofTags, Bytes.EMPTY), most, sample);
    }
    return sample;
  }

  private void collect(Bytes from, int most, List<Found> found) {
    int id = idIn(from);
    table.scan(
        from,
        (key, value) ->
            idIn(key) == id
                && found.add(new Found(key, CacheEntry.decode(value, (id & TAG) != 0)))
                && found.size() < most);
  }

  /** Deletes entries whose cache is gone or has another id, as many as the quota allows. */
  void deleteStale(Caches caches, Quota quota) {
    long rank = table.rank(startOf(1));
    while (caches.staleBytes > 0 && quota.isLeft() && rank < table.size()) {
      Bytes first = table.keyAt(rank);
      if (caches.withId(idIn(first) & ~TAG).isPresent()) {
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
