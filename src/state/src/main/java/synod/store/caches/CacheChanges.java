package synod.store.caches;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.store.log.Command.OfCaches;
import synod.store.log.EvictionPolicy;

/** Changes which keys belong to which cache. */
final class CacheChanges {
  private final Caches caches;
  private final EvictionView keys;

  CacheChanges(Caches caches, EvictionView keys) {
    this.caches = caches;
    this.keys = keys;
  }

  /** Returns false if the cache was there, and only gets the size and the policy. */
  boolean add(OfCaches.Add add) {
    Optional<Cache> same = caches.find(add.database(), add.prefix());
    if (same.isPresent() && same.get().isNamed()) {
      Cache cache = same.get();
      cache.maxBytes = add.maxBytes();
      if (add.policy().isPresent() && add.policy().get() != cache.policy) {
        cache.policy = add.policy().get();
        caches.restart(cache);
      }
      return false;
    }
    if (caches.all().stream().filter(Cache::isNamed).count() >= Caches.MAX_NAMED) {
      throw CommandError.of("a store has at most " + Caches.MAX_NAMED + " caches");
    }
    same.ifPresent(caches::remove);
    restartAround(add.database(), add.prefix());
    EvictionPolicy usual =
        keys.rules().hasCachePolicies() ? EvictionPolicy.HYBRID : EvictionPolicy.ALLKEYS_LFU;
    Cache cache = new Cache(add.database(), add.prefix(), true, add.policy().orElse(usual));
    cache.maxBytes = add.maxBytes();
    caches.add(cache);
    return true;
  }

  /** Returns whether there was such a cache. */
  boolean remove(OfCaches.Remove remove) {
    Optional<Cache> named = caches.find(remove.database(), remove.prefix()).filter(Cache::isNamed);
    if (named.isPresent()) {
      caches.remove(named.get());
      restartAround(remove.database(), remove.prefix());
      cover(remove.database());
    }
    return named.isPresent();
  }

  /** The cache with the next shorter prefix gains or loses the keys with this one. */
  private void restartAround(int database, Bytes prefix) {
    Optional.ofNullable(caches.of(database, prefix)).ifPresent(caches::restart);
  }

  /** Returns whether that is a change. */
  boolean setPolicy(EvictionPolicy policy) {
    if (policy == caches.policy) {
      return false;
    }
    caches.policy = policy;
    List.copyOf(caches.all()).stream().filter(cache -> !cache.isNamed()).forEach(caches::remove);
    keys.databases().forEach(this::cover);
    return true;
  }

  /** Gives the policy of the store its cache in a database. Returns whether that one is new. */
  boolean cover(int database) {
    boolean isNew =
        caches.policy != EvictionPolicy.NOEVICTION && caches.of(database, Bytes.EMPTY) == null;
    if (isNew) {
      caches.add(new Cache(database, Bytes.EMPTY, false, caches.policy));
    }
    return isNew;
  }

  /** The database has lost all its keys. Later slots free their memory. */
  void flushed(Cache cache) {
    caches.garbageBytes += cache.bytes() - cache.indexBytes() + cache.unseenBytes;
    caches.restart(cache);
  }
}
