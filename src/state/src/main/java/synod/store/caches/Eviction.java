package synod.store.caches;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.store.caches.Victims.Victim;

/**
 * Evicts keys in one slot, while a cache is beyond its size or the state beyond its limit. The
 * named caches give way before the keys that the policy of the store covers.
 */
final class Eviction {
  /** A command may evict so many keys beyond the quota of its slot. */
  private static final int KEYS_PER_COMMAND = 2;

  /** Commands wait while they are ahead of eviction by more than this part of the limit. */
  private static final int DEBT_PART = 16;

  /** A command that needs more of the heap has so long to come again, in ms. */
  private static final long LOWER_MS = 10_000;

  private final Caches caches;
  private final CacheIndex index;
  private final EvictionView keys;
  private final Victims victims;
  private final Quota quota = new Quota(Quota.KEYS_OF_SLOT);
  private long lastUsed;

  Eviction(Caches caches, CacheIndex index, EvictionView keys, Victims victims) {
    this.caches = caches;
    this.index = index;
    this.keys = keys;
    this.victims = victims;
    // What the last slot has added to the waste is growth that no eviction has followed yet.
    long waste = keys.waste();
    long added = caches.isEmpty() ? 0 : waste - caches.wasteBytes;
    caches.wasteBytes = waste;
    this.lastUsed = used() - added;
    quota.add(0, Math.max(0, added));
  }

  private long used() {
    return keys.used() + caches.wasteBytes;
  }

  /**
   * A command has run. It has paid for copies of what it wrote, so it may evict as much. A large
   * one has got the heap that {@link #freeHeap} made, and must not cost the caches that twice.
   */
  void afterCommand() {
    long growth = Math.max(0, used() - lastUsed);
    quota.add(KEYS_PER_COMMAND, growth);
    if (growth > keys.slotMemory() / 4 && keys.rules().hasCachePolicies()) {
      caches.lowerUntil = 0;
    }
  }

  /** Evicts as far as it is needed and the quota lasts. */
  void run() {
    for (Cache cache : caches.all()) {
      while (cache.isTooLarge(keys.rules()) && quota.isLeft() && mayLose(cache)) {
        displace(victims.among(List.of(cache)));
      }
    }
    while (isOverLimit() && quota.isLeft()) {
      List<Cache> first = firstToGiveWay();
      if (first.isEmpty()) {
        break;
      }
      displace(victims.among(first));
    }
    account();
  }

  /** Memory that later slots free anyway must not cost another key. */
  private boolean isOverLimit() {
    return used() - caches.garbageBytes - caches.staleBytes > limit();
  }

  private long limit() {
    return keys.now() < caches.lowerUntil
        ? Math.min(caches.lowerLimit, keys.limit())
        : keys.limit();
  }

  /**
   * A command needs more of the heap than the state leaves to its slot, and nobody knows how much.
   * So the caches shrink for a while, until slots have half as much room again.
   *
   * @return false if even empty caches would hardly leave more
   */
  boolean freeHeap() {
    long fits = Math.max(0, keys.used() - caches.spareBytes);
    long most = keys.slotMemoryBeside(fits);
    if (caches.spareBytes == 0 || most <= keys.slotMemory() + keys.slotMemory() / 16) {
      return false;
    }
    long wanted = Math.min(most, keys.slotMemory() + keys.slotMemory() / 2);
    long tooLarge = keys.used() + 1;
    while (tooLarge - fits > 1) {
      long middle = (fits + tooLarge) / 2;
      if (keys.slotMemoryBeside(middle) >= wanted) {
        fits = middle;
      } else {
        tooLarge = middle;
      }
    }
    caches.lowerLimit = Math.min(fits + caches.wasteBytes, limit());
    caches.lowerUntil = keys.now() + LOWER_MS;
    account();
    return true;
  }

  private boolean mayLose(Cache cache) {
    return cache.candidates() > 0 && !keys.isImporting(cache.database());
  }

  private List<Cache> firstToGiveWay() {
    List<Cache> named = new ArrayList<>();
    List<Cache> others = new ArrayList<>(0);
    boolean expectsNamed = false;
    for (Cache cache : caches.all()) {
      if (mayLose(cache)) {
        (cache.isNamed() ? named : others).add(cache);
      }
      expectsNamed |= cache.isNamed() && cache.unseenBytes > 0;
    }
    return named.isEmpty() && !expectsNamed ? others : named;
  }

  private void displace(Victim victim) {
    Cache cache = victim.cache();
    if (keys.rules().evictsTagsGradually()) {
      cache.needsMemory();
      evict(victim.entry().isTag() ? victim : victims.surplusTagOf(cache).orElse(victim));
    } else {
      evict(victim);
      cache.lost(victim.entry());
    }
  }

  /** The entry may be older than its key while the cache {@linkplain Cache#isCounting counts}. */
  void evict(Victim victim) {
    Cache cache = victim.cache();
    Optional<EvictionView.Key> key = keys.find(cache.database(), victim.name());
    index.remove(cache, victim.name(), victim.entry());
    quota.spend(victim.entry().recordBytes());
    if (key.isPresent() && Entries.mayEvict(cache, key.get())) {
      cache.evicted += keys.evict(cache.database(), victim.name()) ? 1 : 0;
      caches.garbageBytes += key.get().elementBytes();
    }
  }

  /**
   * A limit that was lowered makes no debt, so commands go on while the caches shrink. They only
   * must not add more than is evicted.
   */
  private void account() {
    long used = used();
    caches.debt = Math.max(0, Math.min(caches.debt + used - lastUsed, used - limit()));
    lastUsed = used;
    caches.spareBytes = caches.garbageBytes + caches.staleBytes;
    caches.hasBacklog = caches.spareBytes > 0;
    boolean mayFindMore = false;
    for (Cache cache : caches.all()) {
      if (!keys.isImporting(cache.database())) {
        caches.spareBytes += cache.bytes() + cache.unseenBytes;
        mayFindMore |= cache.isCounting();
      }
      caches.hasBacklog |=
          cache.isCounting()
              || ((cache.isTooLarge(keys.rules()) || isOverLimit()) && mayLose(cache));
    }
    // The keys that may be evicted can all be among those that are not counted yet.
    long credit = keys.limit() / DEBT_PART - caches.debt;
    if (mayFindMore && credit > 0) {
      caches.spareBytes = Math.max(caches.spareBytes, keys.used() - keys.limit() + credit);
    }
  }

  /** Whether the next command has to wait until later slots have freed memory. */
  boolean isBehind() {
    return caches.hasBacklog && caches.spareBytes > 0 && caches.debt > keys.limit() / DEBT_PART;
  }
}
