package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Database;
import synod.commands.Lifetime;
import synod.commands.StringParts;
import synod.store.tables.Footprint;
import synod.store.tables.KeyRecord;
import synod.store.tables.MemoryBudget;
import synod.store.tables.Space;
import synod.store.tables.SpaceDirectory;
import synod.store.tables.SpaceDirectory.Owner;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/** The keys of one {@link Space}, as the commands of a slot see and change them. */
final class StagedSpace {
  /** Up to this many bytes, a slot does not unload the records that a failed command has loaded. */
  private static final long SMALL_SLOT = 1 << 20;

  /** The maximum bytes of records that a read caches. */
  private static final long KEPT_BY_READ = 8 << 20;

  /**
   * The maximum bytes of records that a paged read caches. It is small because such a read lasts
   * until its client has received all pages, and no budget counts these records.
   */
  private static final long KEPT_BY_PAGES = 64 << 10;

  private final Keyspace slot;
  private final Space space;

  /**
   * Whether the slot has deleted all keys. It then stages each key that it accesses, and is charged
   * for it.
   */
  private final boolean isCleared;

  private final SmallMap<Bytes, StagedKey> keys = new SmallMap<>();

  /**
   * The keys that have changed since the last call of {@link #writeKeys}. It is null until the
   * first call.
   */
  private @Nullable List<StagedKey> unwritten;

  private Owner owner;
  private @Nullable KeyOrder order;

  /**
   * The number of keys in this space as the slot sees it, minus the number that the tables have.
   */
  private long added;

  StagedSpace(Keyspace slot, Space space, Owner owner, boolean isCleared) {
    this.slot = slot;
    this.space = space;
    this.owner = owner;
    this.isCleared = isCleared;
  }

  Keyspace slot() {
    return slot;
  }

  Space space() {
    return space;
  }

  Owner owner() {
    return owner;
  }

  void setOwner(Owner next) {
    owner = next;
  }

  boolean isDropped() {
    return owner.isNone();
  }

  boolean isImporting() {
    return slot.side().isImporting(owner.database());
  }

  /**
   * Returns whether the key with this record counts as existing, which means that it has not
   * expired. Keys do not expire while their database is being imported.
   */
  boolean isAlive(Bytes record) {
    return StoredValue.isAlive(record, slot.now()) || isImporting() || slot.time().isAlive(record);
  }

  boolean isAlive(KeyRecord record) {
    long now = slot.now();
    return (record.expiresAt() >= now && record.firstFieldExpiry() >= now)
        || isAlive(record.head());
  }

  // ---------------------------------------------------------------- keys

  StagedKey key(Bytes name) {
    StagedKey known = keys.get(name);
    if (known == null) {
      known = stored(name);
      keep(known);
    }
    return known;
  }

  /** Returns a key for reading its header, and does not stage it. */
  StagedKey peek(Bytes name) {
    return isStaged(name) ? key(name) : stored(name);
  }

  private boolean isStaged(Bytes name) {
    return isCleared || keys.get(name) != null;
  }

  /**
   * Returns the key's staged {@linkplain StagedKey#header header} if the slot has one. Otherwise
   * returns {@code stored}, the record that the caller has found in the tables.
   */
  KeyRecord newest(Bytes name, KeyRecord stored) {
    StagedKey staged = keys.get(name);
    return staged == null || !staged.header().isPresent() ? stored : staged.header();
  }

  /**
   * Returns the length of the key's draft, or 0 without one. A scan of the {@link #order} sees only
   * the header of a key with a draft.
   */
  int draftBytes(Bytes name) {
    StagedKey staged = keys.get(name);
    return staged == null ? 0 : staged.draftBytes();
  }

  /**
   * Returns a view for reading parts of a string. A record that is only in the tables is neither
   * staged nor copied.
   */
  StringParts string(Bytes name) {
    if (isStaged(name)) {
      return new StoredString(key(name).parts(), this, name);
    }
    Bytes stored = space.stored(name);
    return new StoredString(
        (from, to) -> slot.tables().part(space.table(), stored, from, to), this, name);
  }

  /** The bytes of the records of these keys, without those that are staged. It copies none. */
  long storedBytes(List<Bytes> sortedNames) {
    long bytes = 0;
    for (int i = 0; i < sortedNames.size(); i++) {
      Bytes name = sortedNames.get(i);
      if (!isStaged(name) && (i == 0 || !name.equals(sortedNames.get(i - 1)))) {
        bytes +=
            slot.tables()
                .part(space.table(), space.stored(name), 0, 0)
                .map(Tables.Part::wholeLength)
                .orElse(0);
      }
    }
    return bytes;
  }

  /**
   * Returns the version of a key. Except at old levels it does not stage the record, since a
   * transaction may watch every key of the state.
   */
  long versionOf(Bytes name) {
    StagedKey key = slot.rules().boundsSlots() ? peek(name) : key(name);
    // A hash with expired fields counts as changed, although its stored version rises only when a
    // slot removes the fields.
    return key.exists() && key.hasExpiredFields() ? slot.nextVersion() : key.version();
  }

  /**
   * Stages a key and charges its memory. The record is a copy, so without a limit even commands
   * that only read could duplicate the whole state.
   */
  private void keep(StagedKey key) {
    MemoryBudget budget = slot.budget();
    if (slot.isReadOnly() && budget.needed() > KEPT_BY_READ) {
      return;
    }
    if (slot.isFrozen() && budget.needed() + key.header().size() > KEPT_BY_PAGES) {
      return;
    }
    keys.add(key.name(), key);
    long bytes = key.load();
    Undo undo = slot.undo();
    if (budget.needed() > SMALL_SLOT && undo.isActive() && slot.rules().boundsSlots()) {
      undo.add(0, new Unload(key, bytes));
    }
  }

  /** Writes a staged key back, and drops the staged copy to free its memory. */
  private final class Unload extends Undo.Release {
    private final StagedKey key;
    private final long bytes;

    Unload(StagedKey key, long bytes) {
      this.key = key;
      this.bytes = bytes;
    }

    /**
     * Returns whether to unload the key as soon as the current call ends: only if it is unchanged
     * and small. A large record stays staged, or each later call on the key would copy it again.
     */
    @Override
    protected boolean isDue() {
      return !key.wasChanged() && key.bulkyBytes() == 0;
    }

    @Override
    public void run() {
      write(key);
      keys.remove(key.name());
      slot.budget().unload(bytes);
    }
  }

  private StagedKey stored(Bytes name) {
    Tables.FoundKey found = slot.tables().findKey(space.table(), space.stored(name));
    slot.copied(found.record().bytesToRead());
    return new StagedKey(this, name, found.record(), found.place());
  }

  /** Drops the records that a read has loaded. It must not have changed any. */
  void unloadAll() {
    keys.clear();
    order = null;
  }

  /** The number of keys, with those that have expired. */
  long count() {
    return space.size(slot.tables()) + added;
  }

  /**
   * Records that a key was changed or restored. The difference is 1 if it was created, -1 if it was
   * deleted, and otherwise 0.
   */
  void changed(StagedKey key, int difference) {
    added += difference;
    if (difference != 0 && !isDropped()) {
      slot.databases().countKeys(difference);
    }
    markUnwritten(key);
    if (order != null) {
      order.changed(key, difference > 0);
    }
  }

  // ---------------------------------------------------------------- order

  /** Visits the keys in the order of their names. The visitor must not change them. */
  void scan(Bytes from, Predicate<Database.Key> visitor) {
    order()
        .scan(
            from,
            (name, record) -> {
              StagedKey staged = keys.get(name);
              StagedKey key = staged == null ? new StagedKey(this, name, record, null) : staged;
              return !key.exists() || visitor.test(key);
            });
    if (!slot.rules().chargesForActualWork()) {
      slot.addWork((long) slot.prices().steps().changedKey() * keys.size());
    }
  }

  /**
   * Returns the keys in order. Below {@link Level#RANKS}, each scan sorts the staged keys again and
   * is charged for that.
   */
  KeyOrder order() {
    if (order == null || !slot.rules().chargesForActualWork()) {
      KeyOrder sorted = new KeyOrder(this);
      keys.forEach(key -> sorted.changed(key, true));
      order = sorted;
    }
    return order;
  }

  Bytes randomPlace() {
    if (slot.rules().seesOnlyPresentKeys()) {
      int count = (int) Math.min(count(), Integer.MAX_VALUE);
      return count == 0 ? Bytes.EMPTY : order().nameAt(slot.random(count));
    }
    Tables tables = slot.databases().before();
    int stored = (int) Math.min(space.size(tables), Integer.MAX_VALUE);
    return stored == 0 ? Bytes.EMPTY : space.nameAt(tables, slot.random(stored));
  }

  // ---------------------------------------------------------------- the tables

  private void markUnwritten(StagedKey key) {
    if (unwritten != null && key.markListed(true)) {
      unwritten.add(key);
    }
  }

  /** See {@link Keyspace#writeKeys}. */
  void writeKeys() {
    if (unwritten == null) {
      keys.forEach(this::write);
      unwritten = new ArrayList<>();
    }
    for (StagedKey key : unwritten) {
      key.markListed(false);
      write(key);
    }
    unwritten.clear();
  }

  /** See {@link StagedKey#write}. A read never writes to the tables. */
  void write(StagedKey key) {
    if (!slot.isReadOnly()) {
      added -= key.addedToTables();
      key.write();
    }
  }

  /** Restores in the tables the records that the staged keys had when they were loaded. */
  void revertKeys() {
    keys.forEach(this::revert);
  }

  private void revert(StagedKey key) {
    added -= key.addedToTables();
    key.revert();
    added += key.addedToTables();
    markUnwritten(key);
  }

  /** Writes all keys, and returns what their changes add to the digest. */
  long finish(SpaceDirectory directory) {
    long digest = keys.sum(StagedKey::finish);
    added = 0;
    unwritten = null;
    if (!space.isFirst()) {
      directory.addExpiring(space, keys.sum(StagedKey::addedToExpiryIndex));
    }
    if (isDropped()) {
      directory.setKeysLeft(space, count());
    }
    return digest;
  }

  /** The counted memory of a key's record, and of its entry among the keys that expire. */
  long footprintOfRecords(Bytes name, KeyRecord header, int draftBytes) {
    int nameBytes = space().prefix() + name.size();
    boolean expires = header.expiresAt() != Lifetime.NEVER;
    return Footprint.of(nameBytes, header.size() + draftBytes)
        + (expires ? Footprint.of(Long.BYTES + nameBytes, 0) : 0);
  }

  /**
   * Returns the counted memory of a key's elements. The cost is two table searches, regardless of
   * the number of elements.
   */
  long footprintOfElements(Bytes header) {
    OptionalLong id = StoredValue.idOfRecords(header);
    return id.isPresent() ? slot().elements().footprint(id.getAsLong()) : 0;
  }
}
