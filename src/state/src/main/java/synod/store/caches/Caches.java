package synod.store.caches;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Database;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;
import synod.store.log.EvictionPolicy;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * All caches of a state: the record with the empty key in {@link Table#CACHES}. Only the slot that
 * has copied it changes it, so any thread may read that of an applied slot.
 *
 * <p>A key belongs to the cache with the longest prefix that fits. A policy for the whole store is
 * one more cache in each database, without a prefix.
 */
public final class Caches {
  public static final Caches NONE = new Caches();

  /** Each change of a key searches them, and each such slot writes them. */
  public static final int MAX_NAMED = 64;

  /** An id has 31 bits in the {@link CacheIndex}, and so has the id that follows it. */
  private static final int MAX_ID = Integer.MAX_VALUE - 1;

  static final Bytes KEY = Bytes.EMPTY;

  /** The first cache in this order that fits a key has the longest prefix. */
  private static final Comparator<Cache> ORDER =
      Comparator.comparingInt(Cache::database)
          .thenComparing(Cache::prefix, Comparator.reverseOrder());

  private final List<Cache> all = new ArrayList<>();
  EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  int lastId;

  /** Of the entries in the index whose id no cache has any more. */
  long staleBytes;

  /** Of the elements without a key, and the keys of flushed caches. Later slots delete them. */
  long garbageBytes;

  /** The growth beyond the limit of memory that eviction has not yet made up for. */
  long debt;

  /** {@link EvictionView#waste} in the last slot. */
  long wasteBytes;

  /** Until this time of the log, keys are evicted down to a state of {@link #lowerLimit} bytes. */
  long lowerUntil;

  long lowerLimit;
  long spareBytes;
  boolean hasBacklog;

  private Caches() {}

  public static Caches read(Tables tables) {
    return tables.get(Table.CACHES, KEY).map(Caches::decode).orElse(NONE);
  }

  /** Whether slots have nothing to do for caches. */
  public boolean isEmpty() {
    return all.isEmpty() && policy == EvictionPolicy.NOEVICTION && staleBytes == 0;
  }

  /** In the order of their databases. */
  public List<Cache> all() {
    return Collections.unmodifiableList(all);
  }

  /** The policy for the keys outside the named caches. */
  public EvictionPolicy policy() {
    return policy;
  }

  /** The policy that a client of this database has to expect, in the terms of Redis. */
  public EvictionPolicy policyOf(int database) {
    return find(database, Bytes.EMPTY).map(Cache::policy).orElse(policy).inRedis();
  }

  /** The memory of all keys that may be evicted. */
  public long bytes() {
    return all.stream().mapToLong(Cache::bytes).sum();
  }

  /** The memory that the state gives back when other data needs it. */
  public long spareBytes() {
    return spareBytes;
  }

  /** Whether the last slot has left work to later ones. */
  public boolean hasBacklog() {
    return hasBacklog;
  }

  /** The cache to which a key belongs; null if there is none. Each use of a key asks. */
  public @Nullable Cache of(int database, Bytes name) {
    for (int i = 0; i < all.size(); i++) {
      Cache cache = all.get(i);
      if (cache.database() == database && name.startsWith(cache.prefix())) {
        return cache;
      }
    }
    return null;
  }

  /** See {@link Database#useOf}. */
  public static Optional<Database.Use> useOf(Tables tables, DatabaseKey key, long now) {
    Cache cache = read(tables).of(key.database(), key.name());
    if (cache == null || cache.policy().order() == EvictionPolicy.Order.EXPIRY) {
      return Optional.empty();
    }
    boolean counts = cache.policy().inRedis().order() == EvictionPolicy.Order.FREQUENCY;
    return CacheIndex.find(cache, key.name(), place -> tables.get(Table.CACHES, place))
        .map(entry ->
            new Database.Use(
                entry.idleMs(now),
                counts ? OptionalInt.of(entry.frequency(now)) : OptionalInt.empty()));
  }

  /** Whether the key belongs to a cache that counts uses, even if that cache never evicts it. */
  public static boolean countsUses(Tables tables, DatabaseKey key) {
    Cache cache = read(tables).of(key.database(), key.name());
    return cache != null && cache.policy().inRedis().order() == EvictionPolicy.Order.FREQUENCY;
  }

  Optional<Cache> find(int database, Bytes prefix) {
    return Optional.ofNullable(of(database, prefix)).filter(cache -> cache.prefix().equals(prefix));
  }

  Optional<Cache> withId(int id) {
    for (Cache cache : all) {
      if (cache.id == id) {
        return Optional.of(cache);
      }
    }
    return Optional.empty();
  }

  // ---------------------------------------------------------------- changes

  Caches copy() {
    Caches copy = new Caches();
    all.forEach(cache -> copy.all.add(cache.copy()));
    copy.policy = policy;
    copy.lastId = lastId;
    copy.staleBytes = staleBytes;
    copy.garbageBytes = garbageBytes;
    copy.debt = debt;
    copy.wasteBytes = wasteBytes;
    copy.lowerUntil = lowerUntil;
    copy.lowerLimit = lowerLimit;
    copy.spareBytes = spareBytes;
    copy.hasBacklog = hasBacklog;
    return copy;
  }

  /** The same caches for a state that has lost their index, and its elements without a key. */
  Caches withoutIndex() {
    Caches bare = new Caches();
    bare.policy = policy;
    bare.lastId = lastId;
    bare.hasBacklog = true;
    for (Cache cache : all) {
      Cache empty = cache.copy();
      empty.restart(cache.id);
      bare.all.add(empty);
    }
    return bare;
  }

  void add(Cache cache) {
    restart(cache);
    all.add(cache);
    all.sort(ORDER);
  }

  void remove(Cache cache) {
    staleBytes += cache.indexBytes();
    all.remove(cache);
  }

  /**
   * Each flush of a cache takes an id, so ids start again at 1. The stale entries of a reused id
   * were deleted about 2^31 flushes earlier.
   */
  private int nextId() {
    do {
      lastId = lastId >= MAX_ID ? 1 : lastId + 1;
    } while (withId(lastId).isPresent());
    return lastId;
  }

  /** Other keys belong to the cache from now on, so it counts them anew. */
  void restart(Cache cache) {
    if (cache.id == 0 || cache.keys() > 0) {
      staleBytes += cache.indexBytes();
      cache.restart(nextId());
    } else {
      cache.restart(cache.id);
    }
  }

  // ---------------------------------------------------------------- the record

  Bytes encode() {
    ByteSink.Counter size = new ByteSink.Counter();
    encode(size);
    ByteWriter record = new ByteWriter(size.size());
    encode(record);
    return record.done();
  }

  private void encode(ByteSink to) {
    to.putByte(policy.code()).varint(lastId).varint(staleBytes).varint(garbageBytes);
    to.varint(debt).varint(wasteBytes).varint(lowerUntil).varint(lowerLimit);
    to.varint(spareBytes).putByte(hasBacklog ? 1 : 0);
    to.list(all, Cache::encode);
  }

  private static Caches decode(Bytes record) {
    ByteReader from = ByteReader.of(record);
    Caches caches = new Caches();
    caches.policy = from.readOneOf(EvictionPolicy.ALL);
    caches.lastId = (int) from.readVarint();
    caches.staleBytes = from.readVarint();
    caches.garbageBytes = from.readVarint();
    caches.debt = from.readVarint();
    caches.wasteBytes = from.readVarint();
    caches.lowerUntil = from.readVarint();
    caches.lowerLimit = from.readVarint();
    caches.spareBytes = from.readVarint();
    caches.hasBacklog = from.readByte() == 1;
    caches.all.addAll(from.readList(1, Cache::decode));
    from.expectEnd();
    return caches;
  }
}
