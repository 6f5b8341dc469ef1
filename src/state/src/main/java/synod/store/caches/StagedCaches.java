package synod.store.caches;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Reply;
import synod.store.log.Command.OfCaches;
import synod.store.tables.Hash64;
import synod.store.tables.LoggedTable;

/**
 * The caches as one slot sees and changes them. While a command runs they only hear of its reads,
 * so nothing here has to be undone. After it they hear of its changes, and then {@link
 * #evictAsNeeded}.
 */
public final class StagedCaches {
  /**
   * Later slots enter the further keys of one command: the slot has no memory set aside for them.
   */
  private static final int MAX_KEYS_OF_COMMAND = 16_384;

  private final LoggedTable table;
  private final Caches caches;
  private final EvictionView keys;
  private final CacheIndex index;
  private final Entries entries;
  private final Victims victims;
  private final Eviction eviction;
  private final CacheChanges changes;

  /** For the keys that the index lacks, and the entries that it has in excess. */
  private final Quota upkeep = new Quota(Quota.KEYS_OF_SLOT);

  /** Of the present command. */
  private final List<DatabaseKey> reads = new ArrayList<>();

  /** Its keys that are larger than their whole cache. */
  private final List<DatabaseKey> oversized = new ArrayList<>(0);

  /** The keys whose entries are up to date, however often it has changed them. */
  private final Set<DatabaseKey> entered = new TreeSet<>();

  /** A cache has begun to count its keys since the last look. */
  private boolean hasRestarted;

  /**
   * @param table {@link synod.store.tables.Table#CACHES}
   * @param seed differs between slots, and is the same on all replicas
   */
  public StagedCaches(Caches before, LoggedTable table, EvictionView keys, long seed) {
    this.table = table;
    this.caches = before.copy();
    this.keys = keys;
    this.index = new CacheIndex(table);
    this.entries = new Entries(caches, index, keys, seed);
    this.victims = new Victims(index, keys.now(), Hash64.mix(seed, 1));
    this.eviction = new Eviction(caches, index, keys, victims);
    this.changes = new CacheChanges(caches, keys);
    caches.garbageBytes = keys.hasGarbage() ? caches.garbageBytes : 0;
  }

  /** The caches after the commands so far. */
  public Caches caches() {
    return caches;
  }

  /** Whether the next command has to wait for a later slot. */
  public boolean isBehind() {
    return eviction.isBehind();
  }

  /** See {@link Eviction#freeHeap}. */
  public boolean freeHeap() {
    return eviction.freeHeap();
  }

  // ---------------------------------------------------------------- commands

  /** Answers 1 if a cache has come or gone, or the policy has changed; else 0. */
  public Reply apply(OfCaches command) {
    if (command instanceof OfCaches.Reads report) {
      report.keys().forEach(this::count);
      return Reply.of(false);
    }
    hasRestarted = true;
    if (command instanceof OfCaches.Add add) {
      return Reply.of(changes.add(add));
    }
    return Reply.of(
        command instanceof OfCaches.Remove remove
            ? changes.remove(remove)
            : changes.setPolicy(((OfCaches.SetPolicy) command).policy()));
  }

  /** The cache may have gone while the report was on its way. */
  private void count(OfCaches.Read read) {
    Optional<Cache> cache = caches.withId(CacheEntry.idOf(read.place()));
    if (cache.isPresent() && cache.get().policy().countsReads()) {
      index.use(cache.get(), read.place(), read.steps(), keys.now());
    }
  }

  /** The present command reads a key. */
  public void read(int database, Bytes name) {
    if (reads.size() < MAX_KEYS_OF_COMMAND && caches.of(database, name) != null) {
      reads.add(new DatabaseKey(database, name));
    }
  }

  // ---------------------------------------------------------------- after a command

  /** {@code isDeleted}: this change has deleted the key. A later one may have made it again. */
  public void changed(int database, Bytes name, boolean isDeleted) {
    Cache cache = caches.of(database, name);
    if (cache == null) {
      hasRestarted |= changes.cover(database);
      return;
    }
    DatabaseKey key = new DatabaseKey(database, name);
    if (entered.size() == MAX_KEYS_OF_COMMAND && !entered.contains(key)) {
      leaveToLaterSlots(cache, name, isDeleted);
    } else if (entered.add(key)) {
      Optional<CacheEntry> entry = entries.changed(cache, name);
      if (entry.isPresent()) {
        victims.written(cache, name);
      }
      if (isOversized(cache, name, entry)) {
        oversized.add(key);
      }
    }
  }

  /** A pass over the keys does not meet a deleted one, so its entry goes with the whole index. */
  private void leaveToLaterSlots(Cache cache, Bytes name, boolean isDeleted) {
    if (isDeleted) {
      caches.restart(cache);
    } else if (cache.unseen.map(from -> name.compareTo(from) < 0).orElse(true)) {
      cache.unseen = Optional.of(name);
    }
    hasRestarted = true;
  }

  private boolean isOversized(Cache cache, Bytes name, Optional<CacheEntry> entry) {
    return cache.maxBytes > 0
        && entry.isPresent()
        && !entry.get().isTag()
        && entry.get().bytes() + CacheEntry.footprint(name) > cache.maxBytes
        && !keys.isImporting(cache.database());
  }

  /** These databases have lost all their keys. */
  public void flushed(IntPredicate databases) {
    caches.all().stream().filter(in -> databases.test(in.database())).forEach(changes::flushed);
    hasRestarted = true;
  }

  /** The database has got the keys of another one. */
  public void swapped(int database) {
    caches.all().stream().filter(cache -> cache.database() == database).forEach(caches::restart);
    changes.cover(database);
    hasRestarted = true;
  }

  /** So many bytes of elements have lost their key, in a cache or not. */
  public void addedGarbage(long bytes) {
    caches.garbageBytes += bytes;
  }

  /** The slot has deleted so many bytes of elements without a key, or of flushed keys. */
  public void deletedGarbage(long bytes) {
    caches.garbageBytes = Math.max(0, caches.garbageBytes - Math.max(0, bytes));
  }

  /** Does the work that earlier slots have left, before the first command. */
  public void catchUp() {
    index.deleteStale(caches, upkeep);
    enterUnseen();
    entered.clear();
    eviction.run();
  }

  /** Ends a command, and evicts for what it has added. */
  public void evictAsNeeded() {
    for (DatabaseKey key : reads) {
      Cache cache = caches.of(key.database(), key.name());
      if (cache != null && cache.policy().countsReads() && !entered.contains(key)) {
        entries.read(cache, key.name());
      }
    }
    reads.clear();
    entered.clear();
    if (hasRestarted) {
      enterUnseen();
    }
    eviction.afterCommand();
    oversized.forEach(this::evictOversized);
    oversized.clear();
    eviction.run();
  }

  /** Otherwise it would take all other keys of its cache with it. */
  private void evictOversized(DatabaseKey key) {
    Cache cache = caches.of(key.database(), key.name());
    if (cache != null) {
      index
          .get(cache, key.name())
          .ifPresent(entry -> eviction.evict(new Victims.Victim(cache, key.name(), entry)));
    }
  }

  private void enterUnseen() {
    hasRestarted = false;
    for (Cache cache : caches.all()) {
      if (cache.isCounting()) {
        entries.enterUnseen(cache, upkeep);
      }
    }
  }

  // ---------------------------------------------------------------- commit

  /** Writes the caches, and returns what all changes of their table add to the digest. */
  public long write() {
    if (caches.isEmpty()) {
      table.delete(Caches.KEY);
    } else {
      table.put(Caches.KEY, caches.encode());
    }
    return table.digestChange();
  }

  /** The caches for the next slot. They equal those that a replica reads from the tables. */
  public Caches staged() {
    return caches.isEmpty() ? Caches.NONE : caches;
  }
}
