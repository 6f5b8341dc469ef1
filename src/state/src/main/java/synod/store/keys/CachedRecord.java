package synod.store.keys;

import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.KeyRecord;
import synod.store.tables.LongValue;
import synod.store.tables.MemoryBudget;
import synod.store.tables.Place;
import synod.store.tables.StoredValue;

/**
 * The record of a {@link StagedKey}, as a write-back cache. A command with many elements changes
 * that record for each of them, and many commands of a slot may change one key. So it goes into the
 * tables only when the slot ends, or before something reads the keys there. The undo log restores
 * this object, and the next {@link #write} corrects the tables.
 *
 * <p>It is a superclass so that a key of a slot is one object.
 */
abstract sealed class CachedRecord permits StagedKey {
  final Keyspace keys;
  final StagedSpace space;
  final Bytes name;

  /** The record before the slot. */
  private final KeyRecord recordBefore;

  /** The position of {@link #recordBefore} in the tables, if it is known. */
  private final @Nullable Place place;

  /**
   * The pages of {@link #recordBefore}, if it is a long string that was loaded without a charge.
   */
  private @Nullable StoredPages pagesBefore;

  /** The current record. While there is a draft, this is only the header. */
  KeyRecord record;

  @Nullable Draft draft;

  /** The header and the draft combined into one record, which is built on first use. */
  private @Nullable KeyRecord joined;

  /** The record that the tables have. */
  private KeyRecord written;

  /** Whether this key is on its space's list of unwritten keys. */
  private boolean isListed;

  CachedRecord(StagedSpace space, Bytes name, KeyRecord record, @Nullable Place place) {
    this.place = place;
    this.keys = space.slot();
    this.space = space;
    this.name = name;
    this.recordBefore = record;
    this.record = record;
    this.written = record;
  }

  /** The record with the current value of the draft. */
  KeyRecord record() {
    if (draft == null) {
      return record;
    }
    if (joined == null) {
      joined = draft.record(record.head());
    }
    return joined;
  }

  /** Returns the current record. If there is a draft, the result does not contain the value. */
  KeyRecord header() {
    return record;
  }

  /** Returns the length of the draft's value, or 0 if there is no draft. */
  int draftBytes() {
    return draft == null ? 0 : draft.length();
  }

  StoredString.Source parts() {
    return draft == null ? record::part : draft.after(record.head());
  }

  void setRecord(KeyRecord next, @Nullable Draft nextDraft) {
    record = next;
    draft = nextDraft;
    joined = null;
  }

  // ---------------------------------------------------------------- memory

  /** Charges the slot for keeping this key in memory, and returns the bytes charged. */
  long load() {
    if (record.longBytes() > 0 && keys.rules().chargesForPages()) {
      pagesBefore = new StoredPages(keys, record.longBytes());
      return keys.budget().load(name, record.head().size());
    }
    return keys.budget().load(name, record.size());
  }

  /**
   * Returns the stored pages that the current value shares, or null. After a rename, they come from
   * another key.
   */
  @SuppressWarnings("ReferenceEquality")
  @Nullable StoredPages storedPages() {
    if (draft != null) {
      return draft.stored();
    }
    return record == recordBefore ? pagesBefore : null;
  }

  boolean sharesPages() {
    return storedPages() != null;
  }

  /**
   * Returns the record in its stored form, in which a long string is marked as {@linkplain
   * StoredValue#summed summed}.
   */
  KeyRecord marked(KeyRecord next, @Nullable Draft nextDraft) {
    int length = nextDraft == null ? next.longBytes() : nextDraft.length();
    return length > LongValue.PAGE && keys.rules().chargesForPages()
        ? next.withHead(StoredValue.summed(next.head()))
        : next;
  }

  /**
   * Adds a draft, and the record that it will become, to the memory budget, or removes them.
   *
   * @param header the key's record without its value
   * @param some the draft; if it is null, nothing is counted
   * @param sign 1 to add a new draft, -1 to remove a dropped one
   */
  void countMemory(KeyRecord header, @Nullable Draft some, int sign) {
    if (some != null) {
      int start = header.size();
      int end = start + some.length();
      int nameBytes = space.space().prefix() + name.size();
      keys.budget().hold(sign * some.heldBytes());
      keys.budget().resize(nameBytes, sign > 0 ? start : end, sign > 0 ? end : start);
    }
  }

  /** Counts the replacement of a record, and of its entries in the {@link ExpiryIndex}. */
  void countMemory(KeyRecord last, KeyRecord next) {
    MemoryBudget budget = keys.budget();
    budget.hold(sizeIfNew(next) - sizeIfNew(last));
    int nameBytes = space.space().prefix() + name.size();
    budget.resize(nameBytes, last, next);
    if (last.mayExpire() || next.mayExpire()) {
      budget.count(inExpiryIndex(next) - inExpiryIndex(last), Long.BYTES + nameBytes, 0);
      int addedToFieldIndex = inFieldIndex(next) - inFieldIndex(last);
      if (addedToFieldIndex != 0) {
        int id = ByteWriter.varintSize(space.space().id());
        budget.count(addedToFieldIndex, Long.BYTES + id + name.size(), 0);
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // an equal copy takes memory of its own
  int sizeIfNew(KeyRecord some) {
    return some == recordBefore ? 0 : some.size();
  }

  private static int inExpiryIndex(KeyRecord record) {
    return record.expiresAt() == Lifetime.NEVER ? 0 : 1;
  }

  private static int inFieldIndex(KeyRecord record) {
    return record.firstFieldExpiry() == Lifetime.NEVER ? 0 : 1;
  }

  static int count(KeyRecord record) {
    return record.isPresent() ? 1 : 0;
  }

  // ---------------------------------------------------------------- the tables

  /** Sets whether this key is listed as unwritten, and returns whether the flag has changed. */
  boolean markListed(boolean listed) {
    boolean isChange = isListed != listed;
    isListed = listed;
    return isChange;
  }

  /** 1 if the next write adds a record to the tables, -1 if it removes one. */
  int addedToTables() {
    return count(record) - count(written);
  }

  /** Brings the tables up to date. */
  void write() {
    write(record());
  }

  /** Restores in the tables the record that the key had before the slot. */
  void revert() {
    write(recordBefore);
  }

  private void write(KeyRecord next) {
    if (!next.isSame(written)) {
      write(space.space().stored(name), next);
    }
  }

  private void write(Bytes stored, KeyRecord next) {
    keys.tables().setKey(space.space().table(), stored, next, place);
    if (written.mayExpire() || next.mayExpire()) {
      ExpiryIndex index = keys.expiry();
      index.move(space.space(), stored, written.expiresAt(), next.expiresAt());
      index.moveFields(space.space(), name, written.firstFieldExpiry(), next.firstFieldExpiry());
    }
    written = next;
  }

  /**
   * Writes the key's final record to the tables, and returns the amount that its change adds to the
   * digest of the state.
   */
  long finish() {
    isListed = false;
    keys.budget().wrote();
    KeyRecord whole = record();
    if (whole.isSame(recordBefore)) {
      write(whole);
      return 0;
    }
    Bytes stored = space.space().stored(name);
    if (!whole.isSame(written)) {
      write(stored, whole);
    }
    return space.space().digestChange(stored, recordBefore, whole);
  }

  /**
   * Returns 1 if the slot has added the key to the {@link ExpiryIndex}, -1 if it has removed it,
   * and otherwise 0.
   */
  int addedToExpiryIndex() {
    return inExpiryIndex(record) - inExpiryIndex(recordBefore);
  }
}
