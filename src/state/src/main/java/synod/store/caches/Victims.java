package synod.store.caches;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.caches.CacheIndex.Found;
import synod.store.log.EvictionPolicy.Order;
import synod.store.tables.Hash64;

/**
 * Chooses the key to evict: the least valuable one of a random sample.
 *
 * <p>{@link Order#USES_PER_IDLE_TIME} lets a key be idle for longer the more it was used. Like that
 * of hyperbolic caching (Blankstein, Sen and Freedman, 2017) its value is a ratio, so it has no
 * period to tune, and needs neither queues nor a record of evicted keys in the state.
 */
final class Victims {
  /** The entries that one search in the index yields. */
  private static final int GROUP = 16;

  /** A sample has a group from each cache, up to so many. */
  private static final int MAX_CACHES = 8;

  /**
   * While a sample has only keys that were used again, it gets more groups, up to so many. More
   * would keep these keys more surely, and leave new keys too little time for their first read.
   */
  private static final int MAX_GROUPS = 2;

  /** A time in the log has fewer bits. */
  private static final int TIME_BITS = 54;

  private final CacheIndex index;
  private final long now;
  private long seed;

  /** The place of the key that was written last. It goes only if the sample has no other. */
  private long newest;

  record Victim(Cache cache, Bytes name, CacheEntry entry) {}

  Victims(CacheIndex index, long now, long seed) {
    this.index = index;
    this.now = now;
    this.seed = seed;
  }

  void written(Cache cache, Bytes name) {
    newest = CacheEntry.placeOf(cache, name);
  }

  /**
   * Each of the caches has a candidate. The values of two orders cannot be compared, so a random
   * key decides which caches compete.
   */
  Victim among(List<Cache> all) {
    Cache chosen = all.get(randomCache(all));
    Order order = chosen.policy().order();
    List<Cache> caches =
        all.size() == 1 ? all : all.stream().filter(one -> one.policy().order() == order).toList();
    int first = caches.indexOf(chosen);
    int least = order == Order.RANDOM ? 1 : Math.min(caches.size(), MAX_CACHES);
    Sample sample = new Sample(order);
    for (int group = 0; group < least || (group < MAX_GROUPS && sample.isAllUsed()); group++) {
      Cache cache = caches.get((first + group) % caches.size());
      for (Found found : index.sample(cache, random(), GROUP)) {
        sample.add(cache, found);
      }
    }
    return sample.victim();
  }

  /** The least valuable tag of a sample, if it is surplus and lists no key of the cache. */
  Optional<Victim> surplusTagOf(Cache cache) {
    if (!cache.hasSurplusTags()) {
      return Optional.empty();
    }
    Sample sample = new Sample(cache.policy().order());
    index.sampleOfTags(cache, random(), GROUP).forEach(found -> sample.add(cache, found));
    return Optional.of(sample.victim()).filter(tag -> tag.entry().time() < cache.itemsSince);
  }

  /** The position of the cache of a random key. */
  private int randomCache(List<Cache> caches) {
    long all = 0;
    for (Cache cache : caches) {
      all += cache.candidates();
    }
    long key = Long.remainderUnsigned(random(), all);
    int at = 0;
    while (key >= caches.get(at).candidates()) {
      key -= caches.get(at++).candidates();
    }
    return at;
  }

  private long random() {
    seed = Hash64.mix(seed, 0);
    return seed;
  }

  /** Keeps the least valuable entry that it has seen. */
  private final class Sample {
    private final Order order;
    private @Nullable Cache cache;
    private @Nullable Found least;
    private long minValue;

    Sample(Order order) {
      this.order = order;
    }

    void add(Cache of, Found found) {
      long value = found.place() == newest ? Long.MAX_VALUE : value(found.entry());
      if (least == null || value < minValue) {
        cache = of;
        least = found;
        minValue = value;
      }
    }

    private long value(CacheEntry entry) {
      return switch (order) {
        case FREQUENCY -> (long) entry.frequency(now) << TIME_BITS | entry.time();
        case USES_PER_IDLE_TIME -> -(entry.idleMs(now) + 1) * CacheEntry.MAX / entry.weight(now);
        case LAST_USE, LAST_CHANGE, EXPIRY -> entry.time();
        case RANDOM -> random();
      };
    }

    boolean isAllUsed() {
      return order == Order.FREQUENCY && minValue >> TIME_BITS > CacheEntry.NEW;
    }

    Victim victim() {
      if (cache == null || least == null) {
        throw new IllegalStateException("a cache counts keys that its index lacks");
      }
      return new Victim(cache, least.name(), least.entry());
    }
  }
}
