package synod.store.keys;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import synod.base.Bytes;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.RefusalCode;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage;
import synod.store.caches.Cache;
import synod.store.caches.Caches;
import synod.store.caches.EvictionView;
import synod.store.caches.StagedCaches;
import synod.store.elements.ElementTables;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.KeyRecord;
import synod.store.tables.LoggedTable;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.Table;

/**
 * Connects a slot with its {@link StagedCaches}. It gives them access to the keys, and reports
 * reads and changes to them.
 */
final class CachedKeys implements EvictionView {
  /**
   * The maximum number of discarded values that are measured for one command. The size of the
   * others is extrapolated.
   */
  private static final int MAX_MEASURED = 4096;

  private final Keyspace keys;
  private final StagedCaches caches;

  /** The number of the slot's changes that have been reported to the caches. */
  private int reportedChanges;

  /**
   * The number of key changes that the slot had recorded when the last call or eviction ended. It
   * shows whether the next call has changed a key.
   */
  private int changesAtCall;

  private boolean hasEvicted;

  /**
   * The ids of the first collections that the current command has discarded. {@link #unmeasured}
   * counts the others.
   */
  private final Set<Long> discarded = new TreeSet<>();

  private long unmeasured;

  CachedKeys(Keyspace keys, Caches before, long seed) {
    this.keys = keys;
    this.reportedChanges = keys.events().changes().size();
    this.changesAtCall = reportedChanges;
    var table = new LoggedTable(keys.tables(), Table.CACHES, keys.undo());
    this.caches = new StagedCaches(before, table, this, seed);
  }

  StagedCaches caches() {
    return caches;
  }

  /** Reports the keys of a finished call as read. Changed keys are reported separately. */
  void called(Usage usage, Arguments arguments) {
    int changes = keys.events().changes().size();
    if (!usage.has(Trait.LEAVES_IDLE) && !usage.has(Trait.RUNS_SCRIPT)) {
      List<Bytes> names = usage.keys().of(arguments);
      if (changes == changesAtCall || names.size() > 1) {
        names.forEach(name -> caches.read(keys.databases().selected(), name));
      }
    }
    changesAtCall = changes;
  }

  void discarded(long id) {
    if (discarded.size() < MAX_MEASURED) {
      discarded.add(id);
    } else {
      unmeasured++;
    }
  }

  /** Counts the discarded elements as free memory. It must run before any of them is deleted. */
  void countGarbage() {
    if (discarded.isEmpty()) {
      return;
    }
    ElementTables elements = keys.elements();
    long bytes = 0;
    for (long id : discarded) {
      bytes += elements.isDiscarded(id) ? elements.footprint(id) : 0;
    }
    caches.addedGarbage(bytes + bytes / discarded.size() * unmeasured);
  }

  /**
   * Tells the caches what has changed, and lets them evict.
   *
   * @param garbage the bytes of deleted collections and flushed keys that the slot has freed since
   *     the last call
   * @param isFirst whether no command has run yet
   * @return whether a key was evicted
   */
  boolean evictAsNeeded(long garbage, boolean isFirst) {
    List<KeyChange> changes = keys.events().changes();
    while (reportedChanges < changes.size()) {
      report(changes.get(reportedChanges++));
    }
    caches.deletedGarbage(garbage);
    hasEvicted = false;
    if (isFirst) {
      caches.catchUp();
    } else {
      caches.evictAsNeeded();
    }
    reportedChanges = changes.size();
    changesAtCall = reportedChanges;
    // The caches have counted the elements of evicted and flushed keys themselves.
    discarded.clear();
    unmeasured = 0;
    keys.limit().countAsFree(caches.caches().spareBytes());
    return hasEvicted;
  }

  /**
   * Returns whether a command that exceeded this limit may succeed in a later slot, after eviction.
   * If the command lacked heap, the caches are asked to shrink.
   */
  boolean shrinkFor(RefusalCode limit) {
    if (limit == RefusalCode.FULL_SLOT) {
      return hasEvicted; // the slot holds the keys that it evicted
    }
    if (limit == RefusalCode.MUCH_GROWTH) {
      // While a cache is still counting its keys, its evictable bytes are only an estimate.
      return caches.caches().all().stream().anyMatch(Cache::isCounting);
    }
    return limit == RefusalCode.SMALL_HEAP && caches.freeHeap();
  }

  private void report(KeyChange change) {
    if (change.event().equals(KeyChange.SWAPPED)) {
      caches.swapped(change.database());
    } else if (change.isOfAllKeys()) {
      caches.flushed(change::concerns);
    } else {
      boolean isDeleted = change.isDeletion();
      caches.changed(change.database(), change.key(), isDeleted);
    }
  }

  // ---------------------------------------------------------------- for the caches

  @Override
  public Rules rules() {
    return keys.rules();
  }

  @Override
  public long now() {
    return keys.now();
  }

  @Override
  public long used() {
    return keys.limit().used();
  }

  @Override
  public long limit() {
    return keys.limit().capacities().agreed().maxMemory();
  }

  @Override
  public long waste() {
    return keys.limit().waste();
  }

  @Override
  public long slotMemory() {
    return keys.budget().maxBytes();
  }

  @Override
  public long slotMemoryBeside(long state) {
    return keys.prices().heap().roomOfSlot(keys.limit().capacities().agreed().heap(), state);
  }

  @Override
  public Optional<Key> find(int database, Bytes name) {
    StagedSpace space = keys.databases().of(database);
    StagedKey key = space.key(name);
    return key.header().isPresent()
        ? Optional.of(describe(space, name, key.header(), key.draftBytes()))
        : Optional.empty();
  }

  @Override
  public void scan(int database, Bytes from, BiPredicate<Bytes, Key> visitor) {
    StagedSpace space = keys.databases().of(database);
    space
        .order()
        .scan(
            from,
            (name, record) ->
                visitor.test(name, describe(space, name, record, space.draftBytes(name))));
  }

  private static Key describe(StagedSpace space, Bytes name, KeyRecord record, int draftBytes) {
    return Key.of(
        name,
        record.head(),
        space.footprintOfRecords(name, record, draftBytes),
        space.footprintOfElements(record.head()));
  }

  @Override
  public long count(int database, Bytes from, Bytes prefix) {
    KeyOrder names = keys.databases().of(database).order();
    int length = prefix.size();
    while (length > 0 && prefix.array()[length - 1] == -1) {
      length--;
    }
    if (length == 0) {
      return names.size() - names.rank(from);
    }
    byte[] end = Arrays.copyOf(prefix.array(), length);
    end[length - 1]++;
    return names.rank(Bytes.of(end)) - names.rank(from);
  }

  @Override
  public List<Integer> databases() {
    TreeSet<Integer> all = new TreeSet<>();
    keys.writeKeys(); // a read at this replica may have written some
    SpaceDirectory.sizes(keys.tables()).forEach(size -> all.add(size.database()));
    keys.events().changes().forEach(change -> all.add(change.database()));
    return List.copyOf(all.tailSet(0));
  }

  @Override
  public boolean isImporting(int database) {
    return keys.side().isImporting(database);
  }

  @Override
  public boolean hasGarbage() {
    return keys.tables().size(Table.GARBAGE) > 0 || SpaceDirectory.hasDropped(keys.tables());
  }

  @Override
  public boolean evict(int database, Bytes name) {
    StagedKey key = keys.databases().key(database, name);
    boolean existed = key.delete();
    if (existed) {
      key.emit(KeyChange.EVICTED);
      keys.events().endEviction(keys.nextVersion());
    } else {
      keys.events().end(keys.nextVersion(), KeyChange.EXPIRED);
    }
    keys.events().notifications().forgetCommand();
    hasEvicted = true;
    return existed;
  }
}
