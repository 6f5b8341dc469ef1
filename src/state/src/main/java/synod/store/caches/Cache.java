package synod.store.caches;

import java.util.Optional;
import synod.base.Bytes;
import synod.base.Rules;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.log.EvictionPolicy;

/**
 * The keys of one database that begin with a prefix, and their sums in the {@link CacheIndex}. Only
 * the slot that has copied it changes it.
 */
public final class Cache {
  private static final int HAS_UNSEEN = 1;
  private static final int HAS_TIME = 2;

  private final int database;
  private final Bytes prefix;
  private final boolean isNamed;

  /** The entries of the index begin with it. A cache drops all of them by taking a new one. */
  int id;

  EvictionPolicy policy;
  long maxBytes;
  long evicted;
  private long keys;
  private long bytes;
  private long indexBytes;

  /** So many of the keys are {@linkplain CacheEntry#isTag tags}. */
  private long tags;

  /** So many of these give way to other keys: see {@link #needsMemory}. */
  private long surplusTags;

  /**
   * All keys but the tags were created at this time of the log or later; 0 if that is unknown. So a
   * tag that was last used before it lists none of them.
   */
  long itemsSince;

  /** The index may lack the keys from this name on. Empty if it is complete. */
  Optional<Bytes> unseen = Optional.empty();

  /** An estimate of the bytes of these keys. */
  long unseenBytes;

  Cache(int database, Bytes prefix, boolean isNamed, EvictionPolicy policy) {
    this.database = database;
    this.prefix = prefix;
    this.isNamed = isNamed;
    this.policy = policy;
  }

  public int database() {
    return database;
  }

  /** Empty if the cache is the whole database. */
  public Bytes prefix() {
    return prefix;
  }

  /** False if it stands for the policy of the whole store in its database. */
  public boolean isNamed() {
    return isNamed;
  }

  public EvictionPolicy policy() {
    return policy;
  }

  /** Its own size; 0 if it has none. */
  public long maxBytes() {
    return maxBytes;
  }

  /** The number of keys that may be evicted. */
  public long keys() {
    return keys;
  }

  /** The memory that these take, with their entries in the index. */
  public long bytes() {
    return bytes;
  }

  /** How many keys it has lost by eviction. */
  public long evicted() {
    return evicted;
  }

  /** Whether {@link #keys} and {@link #bytes} still lack keys that were there before the cache. */
  public boolean isCounting() {
    return unseen.isPresent();
  }

  long indexBytes() {
    return indexBytes;
  }

  long tags() {
    return tags;
  }

  boolean hasOnlyTags() {
    return keys == tags;
  }

  /** The number of keys of which one goes next. A tag may list a key that is not counted yet. */
  long candidates() {
    return !hasOnlyTags() ? keys - tags : isCounting() ? 0 : tags;
  }

  boolean isTooLarge(Rules rules) {
    return (maxBytes > 0 && bytes > maxBytes) || (surplusTags > 0 && !rules.evictsTagsGradually());
  }

  /**
   * A key has to go. If tags have displaced all other keys but one, half of them become surplus.
   * Otherwise each new key would be evicted at once.
   */
  void needsMemory() {
    if (keys - tags <= 1) {
      surplusTags = tags / 2;
    }
  }

  /** While the cache counts, the entry of a tag may lack its last use. */
  boolean hasSurplusTags() {
    return surplusTags > 0 && !isCounting();
  }

  /** Replaces {@link #needsMemory} without {@link Rules#evictsTagsGradually}, after an eviction. */
  void lost(CacheEntry entry) {
    if (!entry.isTag() && hasOnlyTags() && surplusTags == 0) {
      surplusTags = tags / 2;
    }
  }

  /** An entry has left the index for good. */
  void removed(CacheEntry entry) {
    surplusTags -= entry.isTag() && surplusTags > 0 ? 1 : 0;
  }

  /** An entry comes (1) or goes (-1). */
  void count(int sign, Bytes name, CacheEntry entry) {
    long ofIndex = CacheEntry.footprint(name);
    keys += sign;
    tags += entry.isTag() ? sign : 0;
    indexBytes += sign * ofIndex;
    bytes += sign * (ofIndex + entry.bytes());
  }

  /** Begins with an empty index, which later slots fill. */
  void restart(int newId) {
    id = newId;
    keys = 0;
    tags = 0;
    surplusTags = 0;
    itemsSince = 0;
    bytes = 0;
    indexBytes = 0;
    unseen = Optional.of(prefix);
    unseenBytes = 0;
  }

  Cache copy() {
    Cache copy = new Cache(database, prefix, isNamed, policy);
    copy.id = id;
    copy.maxBytes = maxBytes;
    copy.evicted = evicted;
    copy.keys = keys;
    copy.tags = tags;
    copy.surplusTags = surplusTags;
    copy.itemsSince = itemsSince;
    copy.bytes = bytes;
    copy.indexBytes = indexBytes;
    copy.unseen = unseen;
    copy.unseenBytes = unseenBytes;
    return copy;
  }

  void encode(ByteSink to) {
    to.varint(database).bytes(prefix).putByte(isNamed ? 1 : 0).putByte(policy.code());
    to.varint(id).varint(maxBytes).varint(evicted).varint(keys).varint(bytes).varint(indexBytes);
    to.varint(unseenBytes)
        .putByte((unseen.isPresent() ? HAS_UNSEEN : 0) | (itemsSince > 0 ? HAS_TIME : 0));
    unseen.ifPresent(to::bytes);
    if (itemsSince > 0) {
      to.varint(itemsSince);
    }
    if (policy.keepsTags()) {
      to.varint(tags).varint(surplusTags);
    }
  }

  static Cache decode(ByteReader from) {
    Cache cache =
        new Cache(
            (int) from.readVarint(),
            from.readBytes(),
            from.readByte() == 1,
            from.readOneOf(EvictionPolicy.ALL));
    cache.id = (int) from.readVarint();
    cache.maxBytes = from.readVarint();
    cache.evicted = from.readVarint();
    cache.keys = from.readVarint();
    cache.bytes = from.readVarint();
    cache.indexBytes = from.readVarint();
    cache.unseenBytes = from.readVarint();
    int flags = from.readByte();
    cache.unseen = (flags & HAS_UNSEEN) != 0 ? Optional.of(from.readBytes()) : Optional.empty();
    cache.itemsSince = (flags & HAS_TIME) != 0 ? from.readVarint() : 0;
    if (cache.policy.keepsTags()) {
      cache.tags = from.readVarint();
      cache.surplusTags = from.readVarint();
    }
    return cache;
  }
}
