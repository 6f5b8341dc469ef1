package synod.store.keys;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Database;
import synod.commands.StringParts;
import synod.store.keys.SpaceDirectory.Owner;
import synod.store.tables.Changes;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.SlotBudget;
import synod.store.tables.Space;
import synod.store.tables.StagedTable;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/** The keys of one {@link Space}, as the commands of a slot see and change them. */
final class StagedSpace {
  /** A slot that holds fewer bytes keeps the records of a command that has failed. */
  private static final long SMALL_SLOT = 1 << 20;

  /** A read keeps the records that it has seen up to so many bytes. */
  private static final long KEPT_BY_READ = 8 << 20;

  /** A read in pages lasts until its client has taken them all, and no account counts these. */
  private static final long KEPT_BY_PAGES = 64 << 10;

  private final Keyspace slot;
  private final Space space;

  /** All keys that the tables contain have been deleted in this slot. */
  private final boolean isCleared;

  private final Map<Bytes, StagedKey> keys = new LinkedHashMap<>();

  /** In a {@link #view}, the keys of the slot that it shows. */
  private Map<Bytes, StagedKey> viewed = Collections.emptyMap();

  private Owner owner;
  private @Nullable KeyOrder order;

  /** By how much the number of keys differs from that in the tables. */
  private long added;

  StagedSpace(Keyspace slot, Space space, Owner owner, boolean isCleared) {
    this.slot = slot;
    this.space = space;
    this.owner = owner;
    this.isCleared = isCleared;
  }

  /** For a {@linkplain Keyspace#view view}. A frozen one copies all keys at once. */
  StagedSpace view(Keyspace reader) {
    StagedSpace view = new StagedSpace(reader, space, owner, isCleared);
    if (reader.tables() == slot.tables()) {
      view.viewed = keys;
    } else {
      keys.forEach((name, key) -> view.keys.put(name, new StagedKey(view, name, key.record())));
    }
    view.added = added;
    return view;
  }

  /** See {@link Keyspace#bytesNotIn}. */
  @SuppressWarnings("ReferenceEquality") // an equal record is a second copy
  long bytesNotIn(@Nullable StagedSpace earlier) {
    long bytes = 0;
    for (StagedKey key : keys.values()) {
      StagedKey before = earlier == null ? null : earlier.keys.get(key.name());
      boolean isShared =
          before != null && before.record().orElse(null) == key.record().orElse(null);
      bytes += isShared ? 0 : StagedTable.sizeOf(key.record());
    }
    return bytes;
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
    return owner.database() == Owner.NONE.database();
  }

  boolean isImporting() {
    return slot.side().isImporting(owner.database());
  }

  /** Whether the key of a record exists now. */
  boolean isAlive(Bytes record) {
    return StoredValue.isAlive(record, slot.now()) || isImporting() || slot.time().isAlive(record);
  }

  // ---------------------------------------------------------------- keys

  StagedKey key(Bytes name) {
    StagedKey known = keys.get(name);
    if (known == null) {
      known = load(name);
      keep(known);
    }
    return known;
  }

  private StagedKey load(Bytes name) {
    StagedKey ofSlot = viewed.get(name);
    if (ofSlot != null) {
      return ofSlot.viewIn(this);
    }
    return isCleared ? new StagedKey(this, name, Optional.empty()) : stored(name);
  }

  /** Whether the tables may have another record for this key. */
  private boolean isStaged(Bytes name) {
    return isCleared || keys.containsKey(name) || viewed.containsKey(name);
  }

  /** The bytes that the record of a key lacks in a scan of the {@link #order}. */
  int draftBytes(Bytes name) {
    StagedKey staged = keys.get(name);
    return staged == null ? 0 : staged.draftBytes();
  }

  /** Keeps no record, and copies none. */
  StringParts string(Bytes name) {
    if (isStaged(name)) {
      return new StoredString(key(name).parts(), this);
    }
    Bytes stored = space.stored(name);
    return new StoredString(
        (from, to) -> slot.tables().part(space.table(), stored, from, to), this);
  }

  /** Keeps no record, since a transaction may watch the whole state. */
  long versionOf(Bytes name) {
    boolean isKept = !slot.rules().boundsSlots() || isStaged(name);
    StagedKey key = isKept ? key(name) : stored(name);
    // Such a hash has changed, but gets its next version only when a slot removes the fields.
    return key.exists() && key.hasExpiredFields() ? slot.nextVersion() : key.version();
  }

  /** The record is a copy. Commands that only look at keys could copy the whole state. */
  private void keep(StagedKey key) {
    SlotBudget budget = slot.budget();
    if (slot.isReadOnly() && budget.needed() > KEPT_BY_READ) {
      return;
    }
    if (slot.isFrozen() && budget.needed() + StagedTable.sizeOf(key.header()) > KEPT_BY_PAGES) {
      return;
    }
    keys.put(key.name(), key);
    long bytes = budget.load(key.name(), key.header());
    Undo undo = slot.undo();
    if (budget.needed() > SMALL_SLOT && undo.isActive() && slot.rules().boundsSlots()) {
      undo.add(
          0,
          () -> {
            keys.remove(key.name());
            budget.unload(bytes);
          });
    }
  }

  private StagedKey stored(Bytes name) {
    Optional<Tables.Found> found = slot.tables().find(space.table(), space.stored(name));
    if (found.isEmpty()) {
      return new StagedKey(this, name, Optional.empty());
    }
    Bytes record = slot.copied(found.get().value());
    return new StagedKey(this, name, Optional.of(record), found.get().place());
  }

  /** The number of keys, with those that have expired. */
  long count() {
    return storedCount() + added;
  }

  private long storedCount() {
    return isCleared ? 0 : space.size(slot.tables());
  }

  /** A key has got another record, or its old one again. It came (1), went (-1) or stayed (0). */
  void changed(StagedKey key, int difference) {
    added += difference;
    if (!isDropped()) {
      slot.databases().countKeys(difference);
    }
    if (order != null) {
      order.changed(key);
    }
  }

  // ---------------------------------------------------------------- order

  /** Visits stored and changed keys in one order. */
  void scan(Bytes from, Predicate<Database.Key> visitor) {
    order()
        .scan(
            from,
            (name, record) -> {
              StagedKey staged = keys.get(name);
              StagedKey key = staged == null ? visited(name, record) : staged;
              return !key.exists() || visitor.test(key);
            });
    if (!slot.rules().chargesForActualWork()) {
      slot.addWork((long) slot.prices().steps().changedKey() * keys.size());
    }
  }

  /** The order of a view has only the headers of the keys of its slot. */
  private StagedKey visited(Bytes name, Bytes record) {
    return viewed.containsKey(name) ? load(name) : new StagedKey(this, name, Optional.of(record));
  }

  /**
   * Before {@link Level#RANKS}, each scan has sorted the keys of the slot anew, and paid for it.
   */
  KeyOrder order() {
    if (order == null || !slot.rules().chargesForActualWork()) {
      Tables tables = slot.tables();
      order =
          new KeyOrder(
              this, new StagedTable(tables, space.table(), new Undo(slot.rules()), isCleared));
      viewed.values().forEach(order::changed);
      keys.values().forEach(order::changed);
    }
    return order;
  }

  Bytes randomPlace() {
    int stored = (int) Math.min(storedCount(), Integer.MAX_VALUE);
    return stored == 0 ? Bytes.EMPTY : space.nameAt(slot.tables(), slot.random(stored));
  }

  // ---------------------------------------------------------------- commit

  /** Adds the changes to those of the slot, and returns their difference to the digest. */
  long stage(ExpiryIndex expiry, SpaceDirectory directory, Changes changes) {
    long digest = 0;
    long expiring = 0;
    for (StagedKey key : keys.values()) {
      digest += key.stage(expiry, changes);
      expiring += space.isFirst() ? 0 : key.addedToExpiryIndex();
    }
    directory.addExpiring(space, expiring);
    if (isDropped()) {
      directory.setKeysLeft(space, count());
    }
    return digest;
  }
}
