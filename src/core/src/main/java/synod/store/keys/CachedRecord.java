package synod.store.keys;

import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.LoggedTable;
import synod.store.tables.Place;
import synod.store.tables.SlotBudget;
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
  private static final Optional<Bytes> EMPTY_RECORD = Optional.of(Bytes.EMPTY);

  final Keyspace keys;
  final StagedSpace space;
  final Bytes name;

  /** The record before the slot. */
  private final Optional<Bytes> recordBefore;

  /** Of that record in the tables, if it is known. */
  private final @Nullable Place place;

  /** Only the header while there is a draft. */
  Optional<Bytes> record;

  @Nullable Draft draft;

  /** The header and the draft in one, once somebody has needed that. */
  private @Nullable Bytes joined;

  /** The {@link #record} and the {@link #draft} as the tables have them. */
  private Optional<Bytes> written;

  private @Nullable Draft writtenDraft;

  /** Whether its space has it on the list of keys to write. */
  private boolean isListed;

  /** The share of {@link #recordBefore} in the digest, once a draft has overwritten its value. */
  private OptionalLong digestBefore = OptionalLong.empty();

  CachedRecord(StagedSpace space, Bytes name, Optional<Bytes> record, @Nullable Place place) {
    this.place = place;
    this.keys = space.slot();
    this.space = space;
    this.name = name;
    this.recordBefore = record;
    this.record = record;
    this.written = record;
  }

  /** It may be a copy. */
  Optional<Bytes> record() {
    if (draft != null && joined == null) {
      joined = draft.record(record.orElseThrow());
    }
    return draft == null ? record : Optional.ofNullable(joined);
  }

  /** The record, which may lack the value of a string. It is never a copy. */
  Optional<Bytes> header() {
    return record;
  }

  /** The bytes that the {@link #header} lacks. */
  int draftBytes() {
    return draft == null ? 0 : draft.length();
  }

  StoredString.Source parts() {
    return draft == null ? StoredString.of(record) : draft.after(record.orElseThrow());
  }

  void setRecord(Optional<Bytes> next, @Nullable Draft nextDraft) {
    record = next;
    draft = nextDraft;
    joined = null;
  }

  /** A draft that changes the stored record, as long as the key has that. */
  Draft draftWithinStored() {
    if (digestBefore.isEmpty()) {
      digestBefore = OptionalLong.of(digestChange(Optional.empty(), recordBefore));
    }
    return Draft.within(recordBefore.orElseThrow());
  }

  // ---------------------------------------------------------------- memory

  /** Counts a draft that comes (1) or goes (-1), and the record that it will become. */
  void countMemory(Optional<Bytes> header, @Nullable Draft some, int sign) {
    if (some != null) {
      int start = LoggedTable.sizeOf(header);
      int end = start + some.length();
      int nameBytes = space.space().prefix() + name.size();
      keys.budget().hold(sign * ((long) some.ownBytes() + some.length()));
      keys.budget().resize(nameBytes, sign > 0 ? start : end, sign > 0 ? end : start);
    }
  }

  /** A key that expires has a second record, with its name. */
  void countMemory(Optional<Bytes> last, Optional<Bytes> next) {
    SlotBudget budget = keys.undo().budget();
    budget.hold(sizeIfNew(next) - sizeIfNew(last));
    int nameBytes = space.space().prefix() + name.size();
    budget.grow(nameBytes, last, next);
    budget.grow(Long.BYTES + nameBytes, inExpiryIndex(last), inExpiryIndex(next));
    Optional<Bytes> lastEntry = inFieldIndex(last);
    Optional<Bytes> nextEntry = inFieldIndex(next);
    if (lastEntry.isPresent() != nextEntry.isPresent()) {
      int id = ByteWriter.varintSize(space.space().id());
      budget.grow(Long.BYTES + id + name.size(), lastEntry, nextEntry);
    }
  }

  @SuppressWarnings({
    "OptionalEquality",
    "ReferenceEquality"
  }) // it asks for the copy, not the value
  int sizeIfNew(Optional<Bytes> some) {
    return some == recordBefore ? 0 : LoggedTable.sizeOf(some);
  }

  private static Optional<Bytes> inExpiryIndex(Optional<Bytes> record) {
    return expiresAt(record) == Lifetime.NEVER ? Optional.empty() : EMPTY_RECORD;
  }

  private static Optional<Bytes> inFieldIndex(Optional<Bytes> record) {
    return firstFieldExpiry(record) == Lifetime.NEVER ? Optional.empty() : EMPTY_RECORD;
  }

  static int count(Optional<Bytes> record) {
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

  /** Brings the tables up to date. Returns the length of a draft that it has copied as a whole. */
  long write() {
    Bytes stored = space.space().stored(name);
    if (draft != null && canPatch(draft)) {
      draft.patch(keys.tables(), space.space().table(), stored, record.orElseThrow());
      wrote(stored, record, draft);
      return 0;
    }
    writeWhole(stored);
    return draftBytes();
  }

  private boolean canPatch(Draft next) {
    return writtenDraft != null
        && next.sharesArrayWith(writtenDraft)
        && next.wasWrittenBy(this)
        && next.length() >= writtenDraft.length()
        && LoggedTable.sizeOf(record) == LoggedTable.sizeOf(written);
  }

  private void writeWhole(Bytes stored) {
    if (draft != null || writtenDraft != null || !record.equals(written)) {
      keys.tables()
          .set(space.space().table(), stored, record(), writtenDraft == null ? place : null);
      wrote(stored, record, draft);
    }
  }

  private void wrote(Bytes stored, Optional<Bytes> next, @Nullable Draft nextDraft) {
    ExpiryIndex index = keys.expiry();
    index.move(space.space(), stored, expiresAt(written), expiresAt(next));
    index.moveFields(space.space(), name, firstFieldExpiry(written), firstFieldExpiry(next));
    written = next;
    writtenDraft = nextDraft;
    if (nextDraft != null) {
      nextDraft.markWrittenBy(this);
    }
  }

  /** Gives the tables the record before the slot. */
  void takeBack() {
    if (writtenDraft != null || !written.equals(recordBefore)) {
      Bytes stored = space.space().stored(name);
      keys.tables().set(space.space().table(), stored, recordBefore, place);
      wrote(stored, recordBefore, null);
    }
  }

  /** Writes the record for the last time, and returns what its change adds to the digest. */
  long finish() {
    isListed = false;
    Optional<Bytes> whole = record();
    boolean isUnchanged = whole.equals(recordBefore);
    if (isUnchanged && writtenDraft == null && written.equals(recordBefore)) {
      return 0;
    }
    Bytes stored = space.space().stored(name);
    writeWhole(stored);
    if (digestBefore.isPresent()) {
      return digestChange(Optional.empty(), whole) - digestBefore.getAsLong();
    }
    return isUnchanged ? 0 : space.space().digestChange(stored, recordBefore, whole);
  }

  private long digestChange(Optional<Bytes> from, Optional<Bytes> to) {
    return space.space().digestChange(space.space().stored(name), from, to);
  }

  /**
   * 1 if the slot has given the key its entry in the {@link ExpiryIndex}, -1 if it has taken it.
   */
  int addedToExpiryIndex() {
    return count(inExpiryIndex(record)) - count(inExpiryIndex(recordBefore));
  }

  static long firstFieldExpiry(Optional<Bytes> record) {
    return record.isPresent() ? StoredValue.firstFieldExpiry(record.get()) : Lifetime.NEVER;
  }

  static long expiresAt(Optional<Bytes> record) {
    return record.isPresent() ? StoredValue.expiresAt(record.get()) : Lifetime.NEVER;
  }
}
