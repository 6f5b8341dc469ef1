package synod.store.caches;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.store.log.EvictionPolicy;
import synod.store.tables.Hash64;

/** Keeps the entries of the {@link CacheIndex} in step with the keys. */
final class Entries {
  /** A cache looks at so many keys even without a quota, to estimate how much it can give back. */
  private static final int MIN_SEEN = 32;

  private final Caches caches;
  private final CacheIndex index;
  private final EvictionView keys;
  private long seed;

  Entries(Caches caches, CacheIndex index, EvictionView keys, long seed) {
    this.caches = caches;
    this.index = index;
    this.keys = keys;
    this.seed = seed;
  }

  static boolean mayEvict(Cache cache, EvictionView.Key key) {
    return !key.mustStay()
        && cache.policy() != EvictionPolicy.NOEVICTION
        && (!cache.policy().needsExpiry() || key.expiresAt() != Lifetime.NEVER);
  }

  static boolean isTag(Cache cache, EvictionView.Key key) {
    return cache.policy().keepsTags() && key.isSet() && key.expiresAt() == Lifetime.NEVER;
  }

  /** A command has changed the key, which counts as a use. Returns its entry, if it has one. */
  Optional<CacheEntry> changed(Cache cache, Bytes name) {
    Optional<EvictionView.Key> key = keys.find(cache.database(), name);
    if (key.isEmpty() || !mayEvict(cache, key.get())) {
      forget(cache, name);
      return Optional.empty();
    }
    Optional<CacheEntry> old = index.get(cache, name);
    CacheEntry next = entry(cache, key.get(), old.map(this::usedOnce));
    if (!next.isTag() && hasOnlyKnownTags(cache) && keys.rules().evictsTagsGradually()) {
      cache.itemsSince = keys.now();
    }
    index.put(cache, name, old, next);
    return Optional.of(next);
  }

  private static boolean hasOnlyKnownTags(Cache cache) {
    return cache.tags() > 0 && cache.hasOnlyTags() && !cache.isCounting();
  }

  /** The key is deleted, or may not be evicted any more. */
  private void forget(Cache cache, Bytes name) {
    index.get(cache, name).ifPresent(old -> index.remove(cache, name, old));
  }

  /** A command of the log has read the key. */
  void read(Cache cache, Bytes name) {
    Optional<CacheEntry> old = index.get(cache, name);
    old.ifPresent(entry -> index.put(cache, name, old, usedOnce(entry)));
  }

  private CacheEntry usedOnce(CacheEntry entry) {
    seed = Hash64.mix(seed, 0);
    return entry.used(entry.stepsFor(1, keys.now(), seed), keys.now());
  }

  private CacheEntry entry(Cache cache, EvictionView.Key key, Optional<CacheEntry> uses) {
    long time =
        cache.policy().order() == EvictionPolicy.Order.EXPIRY
            ? key.expiresAt()
            : uses.map(CacheEntry::time).orElse(keys.now());
    int counter = uses.map(CacheEntry::counter).orElse(CacheEntry.NEW);
    return new CacheEntry(counter, time, key.recordBytes(), key.elementBytes(), isTag(cache, key));
  }

  /** Enters some of the keys that the index may lack, and estimates the bytes of the rest. */
  void enterUnseen(Cache cache, Quota quota) {
    List<Map.Entry<Bytes, EvictionView.Key>> seen = new ArrayList<>();
    Bytes from = cache.unseen.orElseThrow();
    cache.unseen = Optional.empty();
    keys.scan(
        cache.database(),
        from,
        (name, key) -> {
          if (!name.startsWith(cache.prefix())) {
            return false;
          }
          if (!quota.isLeft() && seen.size() >= MIN_SEEN) {
            cache.unseen = Optional.of(name);
            return false;
          }
          quota.spend(key.recordBytes());
          return seen.add(Map.entry(name, key));
        });
    long bytes = 0;
    for (Map.Entry<Bytes, EvictionView.Key> each : seen) {
      bytes += enter(cache, each.getKey(), each.getValue());
    }
    long left =
        cache.unseen.map(next -> keys.count(cache.database(), next, cache.prefix())).orElse(0L);
    cache.unseenBytes = left == 0 ? 0 : left * (bytes / seen.size());
  }

  /** Returns the bytes that the cache gains. */
  private long enter(Cache cache, Bytes name, EvictionView.Key key) {
    if (!cache.equals(caches.of(cache.database(), name))) {
      return 0;
    }
    if (!mayEvict(cache, key)) {
      forget(cache, name);
      return 0;
    }
    Optional<CacheEntry> old = index.get(cache, name);
    CacheEntry next = entry(cache, key, old);
    index.put(cache, name, old, next);
    return Math.max(0, next.bytes() - old.map(CacheEntry::bytes).orElse(0L));
  }
}
