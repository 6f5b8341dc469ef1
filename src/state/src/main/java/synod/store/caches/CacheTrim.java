package synod.store.caches;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.store.encoding.ByteReader;
import synod.store.imports.StoredImports;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.Hash64;
import synod.store.tables.Records;
import synod.store.tables.Space;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.SpaceDirectory.Owner;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * Loads a stored state without a part of its cached keys, so that it fits into a smaller heap. It
 * never has the whole state in memory.
 *
 * <p>A step says how much goes. Each step halves the named caches, until they are empty. The later
 * ones do the same to the keys that the policy of the store covers. The state and the step alone
 * decide which keys are left, so all machines of a restore get the same ones.
 */
public final class CacheTrim {
  /** After so many steps a cache is empty. */
  private static final int STEPS_OF_CACHE = 7;

  public static final int LAST_STEP = 2 * STEPS_OF_CACHE;

  private final Source source;

  /** All but the keys, their elements and their indexes, until {@link #load} adds some of these. */
  private final Tables tables = new Tables();

  private final Caches caches;
  private long footprint;

  /** A state that can be read several times. */
  public interface Source {
    void forEach(Consumer<Records> reader);
  }

  /** Reads the state once. */
  public CacheTrim(Source source) {
    this.source = source;
    source.forEach(this::survey);
    this.caches = Caches.read(tables);
  }

  private void survey(Records records) {
    footprint += records.footprint();
    if (records.table() == Table.CACHES) {
      records.forEach((key, value) -> {
        if (key.equals(Caches.KEY)) {
          put(Table.CACHES, key, value);
        }
        return false; // it comes before the index
      });
    } else if (!records.table().isOfKeys() || records.table() == Table.SPACES) {
      tables.put(records);
    }
  }

  public boolean hasCaches() {
    return !caches.all().isEmpty();
  }

  /**
   * The first step after which the state takes about so many bytes at most, or else the last that
   * frees any. It is 0 for a state that exceeds them no more than a running store may.
   */
  public int stepFor(long limit) {
    long wanted = Math.max(limit, bytesAfter(LAST_STEP));
    int step = 0;
    while (footprint > limit + limit / 6 && bytesAfter(step) > wanted) {
      step++;
    }
    return step;
  }

  private long bytesAfter(int step) {
    long bytes = footprint - (step == 0 ? 0 : caches.garbageBytes + caches.staleBytes);
    for (Cache cache : caches.all()) {
      long all = cache.bytes() + cache.unseenBytes;
      int halvings = halvings(cache, step);
      bytes -= halvings == STEPS_OF_CACHE ? all : all - (all >> halvings);
    }
    return bytes;
  }

  /** A cache with tags loses all keys or none, so that no item outlives its tag. */
  private int halvings(Cache cache, int step) {
    int own = Math.max(0, cache.isNamed() ? step : step - STEPS_OF_CACHE);
    boolean mayHaveTags = cache.tags() > 0 || (cache.policy().keepsTags() && cache.isCounting());
    return own > 0 && mayHaveTags ? STEPS_OF_CACHE : Math.min(own, STEPS_OF_CACHE);
  }

  /**
   * Reads the state twice more. The caches of the result count their keys anew, and the caller has
   * to do the same for its checksums. Call it once.
   */
  public Tables load(int step) {
    Keys keys = new Keys(step);
    source.forEach(keys::add);
    keys.freeDroppedSpaces();
    long[] ids = keys.ids.build().sorted().toArray();
    source.forEach(records -> addElements(records, ids));
    put(Table.CACHES, Caches.KEY, caches.withoutIndex().encode());
    tables.commit(new Changes());
    return tables;
  }

  /** Adds the keys that stay, with their entries among those that expire. */
  private final class Keys {
    private final int step;
    private final SpaceDirectory directory = new SpaceDirectory(tables, new Undo());
    private final StoredImports imports = new StoredImports(tables, new Undo(), work -> {});
    private final ExpiryIndex expiry = new ExpiryIndex(tables);

    /** Those of their elements. */
    private final LongStream.Builder ids = LongStream.builder();

    Keys(int step) {
      this.step = step;
    }

    void add(Records records) {
      boolean isFirst = records.table() == Table.DATA;
      if (isFirst || records.table() == Table.OTHER_DATA) {
        records.forEach((stored, record) -> {
          add(isFirst ? Space.FIRST : Space.of(stored), stored, record);
          return true;
        });
      }
    }

    private void add(Space space, Bytes stored, Bytes record) {
      Bytes name = space.nameOf(stored);
      long expiresAt = StoredValue.expiresAt(record);
      Owner owner = directory.ownerOf(space);
      if (owner.equals(Owner.NONE) || goes(owner.database(), name, record)) {
        directory.addExpiring(space, expiresAt == Lifetime.NEVER ? 0 : -1);
        return;
      }
      put(space.table(), stored, record);
      expiry.move(space, stored, Lifetime.NEVER, expiresAt);
      expiry.moveFields(space, name, Lifetime.NEVER, StoredValue.firstFieldExpiry(record));
      StoredValue.idOfRecords(record).ifPresent(ids::add);
    }

    /** Those of flushed databases, whose keys it has left out. */
    void freeDroppedSpaces() {
      Optional<Space> next = directory.droppedAfter(-1);
      for (; next.isPresent(); next = directory.droppedAfter(next.get().id())) {
        directory.setKeysLeft(next.get(), 0);
      }
    }

    private boolean goes(int database, Bytes name, Bytes record) {
      Cache cache = caches.of(database, name);
      if (cache == null
          || !Entries.mayEvict(cache, EvictionView.Key.of(name, record, 0, 0))
          || imports.holderOf(database).isPresent()) {
        return false;
      }
      int halvings = halvings(cache, step);
      return halvings == STEPS_OF_CACHE
          || Long.numberOfTrailingZeros(Hash64.mix(0, name)) < halvings;
    }
  }

  private void addElements(Records records, long[] ids) {
    Table table = records.table();
    if (table.isOfElements()) {
      records.forEach((key, value) -> {
        if (Arrays.binarySearch(ids, ByteReader.of(key).readLong()) >= 0) {
          put(table, key, value);
        }
        return true;
      });
    }
  }

  private void put(Table table, Bytes key, Bytes value) {
    tables.set(table, key, Optional.of(value), null);
  }
}
