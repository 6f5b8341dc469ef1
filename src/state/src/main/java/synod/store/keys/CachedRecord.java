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

  /** Of that record in the tables, if it is known. */
  private final @Nullable Place place;

  /** Of that record, if it is a long string that the slot was not charged for. */
  private @Nullable StoredPages pagesBefore;

  /** Only the header while there is a draft. */
  KeyRecord record;

  @Nullable Draft draft;

  /** The header and the draft in one, once somebody has needed that. */
  private @Nullable KeyRecord joined;

  /** The record that the tables have. */
  private KeyRecord written;

  /** Whether its space has it on the list of keys to write. */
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

  /** The record with the present value of the draft. */
  KeyRecord record() {
    if (draft == null) {
      return record;
    }
    if (joined == null) {
      joined = draft.record(record.head());
    }
    return joined;
  }

  /** The record, which lacks the value of a draft. */
  KeyRecord header() {
    return record;
  }

  /** The bytes that the {@link #header} lacks. */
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

  /** The slot keeps this key. Returns the bytes that it is charged for that. */
  long load() {
    if (record.longBytes() > 0 && keys.rules().chargesForPages()) {
      pagesBefore = new StoredPages(keys, record.longBytes());
      return keys.budget().load(name, record.head().size());
    }
    return keys.budget().load(name, record.size());
  }

  /** The pages of the tables that the present value was made from, perhaps under another name. */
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

  /** The record as it is stored: a long string is {@linkplain StoredValue#summed summed}. */
  KeyRecord marked(KeyRecord next, @Nullable Draft nextDraft) {
    int length = nextDraft == null ? next.longBytes() : nextDraft.length();
    return length > LongValue.PAGE && keys.rules().chargesForPages()
        ? next.withHead(StoredValue.summed(next.head()))
        : next;
  }

  /** Counts a draft that comes (1) or goes (-1), and the record that it will become. */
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

  @SuppressWarnings("ReferenceEquality") // it asks for the copy, not the value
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

  /** Returns whether that is a change. */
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

  /** Gives the tables the record before the slot. */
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

  /** Writes the record for the last time, and returns what its change adds to the digest. */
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
   * 1 if the slot has given the key its entry in the {@link ExpiryIndex}, -1 if it has taken it.
   */
  int addedToExpiryIndex() {
    return inExpiryIndex(record) - inExpiryIndex(recordBefore);
  }
}
