package synod.store.keys;

import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.base.Prices;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.Database.Elements;
import synod.commands.Database.Encoding;
import synod.commands.Database.Items;
import synod.commands.Database.SortedSet;
import synod.commands.Expiry;
import synod.commands.HashFields;
import synod.commands.Lifetime;
import synod.commands.StreamRecords;
import synod.commands.WorkLimit;
import synod.store.elements.ElementCopy;
import synod.store.events.SlotEvents;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;
import synod.store.tables.KeyRecord;
import synod.store.tables.Place;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * One key as the commands of a slot see and change it. An expired record counts as missing, unless
 * an import holds its database.
 *
 * <p>The version of a key is 0, and its expiry {@link Expiry#NONE}, while it does not exist.
 */
final class StagedKey extends CachedRecord implements Database.Key {
  /**
   * The {@linkplain Undo#nextNumber sequence number} of an undo log entry that restores this key,
   * or -1 if none is known.
   */
  private long logged = -1;

  /** The same for its last entry, which may be dropped when the present call ends. */
  private long lastLogged = -1;

  /**
   * The index of this key's last change among the changes in {@link SlotEvents}, or -1 if it has
   * none.
   */
  private int lastChange = -1;

  private boolean wasChanged;

  StagedKey(StagedSpace space, Bytes name, KeyRecord record, @Nullable Place place) {
    super(space, name, record, place);
  }

  /**
   * Returns the size of a draft or a large record, and otherwise 0. An event should not retain such
   * a value before its command has ended.
   */
  int bulkyBytes() {
    return draft == null && isLarge(record) ? record.size() : draftBytes();
  }

  private boolean isLarge(KeyRecord some) {
    return keys.rules().changesStringsInPlace()
        && some.size() >= keys.prices().heap().largeString();
  }

  /** The database that the key is in at the moment. */
  int database() {
    return space.owner().database();
  }

  /** Whether this slot has changed the key, even if that was undone. */
  boolean wasChanged() {
    return wasChanged;
  }

  int lastChange() {
    return lastChange;
  }

  void setLastChange(int index) {
    lastChange = index;
  }

  private KeyRecord live() {
    return exists() ? record() : KeyRecord.NONE;
  }

  boolean exists() {
    return record.isPresent() && (!record.mayExpire() || space.isAlive(record));
  }

  /** Whether the key's own time has passed, and its record is still there. */
  private boolean hasExpired() {
    return record.isPresent() && record.expiresAt() < keys.now() && !space.isImporting();
  }

  /** Whether the record has fields that have expired, while the key's own time has not passed. */
  boolean hasExpiredFields() {
    return !space.isImporting()
        && keys.time().hasPassed(record.firstFieldExpiry())
        && record.expiresAt() >= keys.now();
  }

  Optional<Bytes> value() {
    return exists() ? Optional.of(keys.copied(copyOfValue())) : Optional.empty();
  }

  private Bytes copyOfValue() {
    StoredPages stored = storedPages();
    if (stored != null) {
      stored.willCopy();
    }
    return draft == null ? record.value() : draft.value();
  }

  @Override
  public long version() {
    return exists() ? sinceSwap(StoredValue.version(record.head())) : 0;
  }

  /**
   * Returns this version, or that of the last {@code SWAPDB} of the key's database if that is
   * greater. Before the swap, the database may have had a key of this name with a greater version.
   */
  private long sinceSwap(long version) {
    return Math.max(version, space.owner().minVersion());
  }

  @Override
  public long watch() {
    if (exists()) {
      return version();
    }
    MissingKeys missing = keys.side().missingKeys();
    long before = missing.work();
    long version = missing.watch(database(), name, keys.nextVersion());
    keys.addWork(missing.work() - before);
    return version;
  }

  @Override
  public Expiry expiry() {
    return exists() ? StoredValue.expiry(record.head()) : Expiry.NONE;
  }

  // ---------------------------------------------------------------- changes

  void replace(KeyRecord next) {
    replace(next, null);
  }

  private void replace(KeyRecord next, @Nullable Draft nextDraft) {
    StoredPages stored = storedPages();
    if (stored != null && (nextDraft == null || nextDraft.stored() != stored)) {
      stored.drop();
    }
    replace(marked(next, nextDraft), nextDraft, keptForUndo(nextDraft));
  }

  /**
   * Replaces the record and the draft. {@code keptOfDraft} is the number of bytes of the old draft
   * that only the undo log retains afterwards.
   */
  private void replace(KeyRecord next, @Nullable Draft nextDraft, int keptOfDraft) {
    boolean isVisible = !space.isDropped();
    boolean hasExpired = isVisible && hasExpired();
    if (isVisible) {
      keys.events().notifications().willChange(this);
      if (keys.side().watchesMissingKeys() && exists() != next.isPresent()) {
        keys.side().missingKeys().forget(database(), name);
      }
    }
    wasChanged = true;
    KeyRecord last = record;
    space.changed(this, count(next) - count(last));
    countMemory(last, next);
    Draft lastDraft = draft;
    if (lastDraft != null || nextDraft != null) {
      countMemory(last, lastDraft, -1);
      countMemory(next, nextDraft, 1);
    }
    long kept = (long) keptForUndo(last, next) + keptOfDraft;
    setRecord(next, nextDraft);
    if (keys.undo().isActive() && !isRestoredAnyway(last)) {
      log(last, lastDraft, kept);
    }
    if (hasExpired) {
      keys.events().setExpired(keys.events().expired() + 1);
    }
    if (next.isPacked()) {
      keys.addWork(next.size() / keys.prices().steps().packedBytesPerStep());
    } else {
      keys.copied(next.size());
    }
    if (isVisible) {
      keys.events().touched(this);
    }
  }

  /** A command that adds many elements to a packed record must not retain each version of it. */
  private boolean isRestoredAnyway(KeyRecord last) {
    return last.isPacked() && keys.undo().isOfPresentEffect(lastLogged);
  }

  /**
   * Adds the old record to the undo log. If a transaction changes a key repeatedly, the log needs
   * to retain only the first record.
   */
  private void log(KeyRecord last, @Nullable Draft lastDraft, long kept) {
    int expired = keys.events().expired();
    Runnable restore =
        () -> {
          space.changed(this, count(last) - count(record));
          setRecord(last, lastDraft);
          logged = -1;
          lastLogged = -1;
          keys.events().setExpired(expired);
          keys.events().forgetTouched();
        };
    Undo undo = keys.undo();
    lastLogged = undo.nextNumber();
    Prices.Heap prices = keys.prices().heap();
    if (undo.isOfOuterEffect(logged)
        && lastDraft == null // the undo of its writes would keep it anyway
        && keys.rules().changesStringsInPlace()
        && (kept >= prices.largeString() || keys.rules().forgetsAfterCalls())) {
      undo.addPassing(prices.change(), kept, restore);
    } else {
      logged = undo.nextNumber();
      undo.addCharged(prices.change(), kept, restore);
    }
  }

  private int keptForUndo(@Nullable Draft next) {
    return draft == null || (next != null && next.sharesBufferWith(draft))
        ? 0
        : draft.chargedBytes();
  }

  /**
   * Returns the bytes to charge for the old record in the undo log. A stored record was charged
   * when it was loaded, but older levels charge it again.
   */
  private int keptForUndo(KeyRecord last, KeyRecord next) {
    return keys.rules().changesStringsInPlace()
            || (!next.isPresent() && keys.rules().takesLargeCommands())
        ? sizeIfNew(last)
        : last.size();
  }

  /** Sets the value. A key whose expiry has passed already is deleted instead. */
  private void put(Bytes value, Expiry expiry) {
    if (outlives(expiry)) {
      discardElements();
      replace(KeyRecord.ofString(keys.nextVersion(), expiry.withinLog(), value));
    } else {
      delete();
    }
  }

  private boolean outlives(Expiry expiry) {
    return expiry.at() >= keys.now() || space.isImporting();
  }

  @Override
  public boolean delete() {
    boolean existed = exists();
    if (record.isPresent()) {
      discardElements();
      replace(KeyRecord.NONE);
    }
    return existed;
  }

  void discardElements() {
    if (record.isPresent() && !StoredValue.isString(record.head())) {
      StoredValue.idOfRecords(record.head()).ifPresent(keys.elements()::discard);
    }
  }

  @Override
  public void set(Bytes value) {
    put(value, Expiry.NONE);
  }

  @Override
  public void set(Bytes value, Lifetime lifetime) {
    if (lifetime instanceof Lifetime.Unchanged
        && changesInPlace()
        && value.size() >= valueLength()) {
      overwriteDifference(keys.copied(value).array());
    } else {
      put(value, lifetime.expiry(expiry(), keys));
    }
  }

  /**
   * Whether a change should go into a draft. That requires a long string that this slot has changed
   * before: most slots change a key once, and a draft would cost them a second copy.
   */
  private boolean changesInPlace() {
    return keys.rules().changesStringsInPlace()
        && (draft != null || sizeIfNew(record) >= keys.prices().heap().longString())
        && isPlainString();
  }

  /**
   * Whether a change that ends at this offset should go into a draft. A script or a transaction may
   * change many large strings, so it uses a draft from the first change, which then costs no more
   * than reading the key.
   */
  private boolean changesInPlace(int end) {
    return changesInPlace()
        || (sharesPages() && isPlainString())
        || (keys.undo().isNested() && isLarge(record) && isPlainString() && end <= valueLength());
  }

  private boolean isPlainString() {
    return exists() && StoredValue.isString(record.head()) && !StoredValue.isLock(record.head());
  }

  private int valueLength() {
    return draft == null ? record.valueLength() : draft.length();
  }

  private void overwriteDifference(byte[] value) {
    byte[] old = copyOfValue().array();
    int from = Arrays.mismatch(old, value);
    int to = from < 0 ? from : value.length;
    while (to > from && to <= old.length && value[to - 1] == old[to - 1]) {
      to--;
    }
    overwrite(Math.max(0, from), Arrays.copyOfRange(value, Math.max(0, from), Math.max(0, to)));
  }

  /** Gives the key another header, and overwrites a part of its value. */
  private void changeInPlace(Bytes header, int offset, byte[] part) {
    boolean isFirst = draft == null;
    Draft next = draftUpTo(offset + part.length);
    keys.addWork(part.length / keys.prices().steps().copiedBytesPerStep());
    replace(KeyRecord.of(header), next);
    next.write(offset, part, keys.undo(), isFirst);
  }

  /** Returns the value as a {@link Draft} that is at least {@code end} bytes long. */
  private Draft draftUpTo(int end) {
    StoredPages stored = storedPages();
    if (stored != null) {
      keys.copied(Math.max(0, end - valueLength()));
      if (draft == null) {
        stored.willEdit();
        return new Draft(record.edit(), Math.max(end, stored.length()), stored);
      }
    }
    if (draft == null && sizeIfNew(record) == 0) {
      return Draft.ofLoaded(record);
    }
    Optional<Draft> grown = draft == null ? Optional.empty() : draft.grownTo(end);
    if (grown.isPresent()) {
      return grown.get();
    }
    Draft next = Draft.of(record(), end, keys.maxValueBytes());
    keys.addWork(2L * next.length() / keys.prices().steps().copiedBytesPerStep());
    return next;
  }

  @Override
  public void overwrite(int offset, byte[] part) {
    long version = keys.nextVersion();
    if (changesInPlace(offset + part.length)) {
      changeInPlace(StoredValue.header(version, expiry(), version), offset, part);
      return;
    }
    KeyRecord next = live().overwritten(version, offset, part);
    discardElements();
    replace(next);
  }

  @Override
  public void expire(Lifetime lifetime) {
    Expiry expiry = lifetime.expiry(expiry(), keys);
    if (lifetime instanceof Lifetime.Until && shortensLock(expiry)) {
      throw CommandError.of("an absolute time cannot shorten a lock: use PEXPIRE or SYNOD UNLOCK");
    }
    Expiry next = expiry.withinLog();
    if (!outlives(expiry)) {
      end();
    } else if (changesInPlace(0)) {
      long token = StoredValue.token(record.head());
      changeInPlace(StoredValue.header(keys.nextVersion(), next, token), 0, new byte[0]);
    } else {
      restore(next);
      if (mayHaveHeldPops()) {
        keys.heldPops().setExpiry(database(), name, next);
      }
    }
  }

  private boolean shortensLock(Expiry next) {
    return keys.rules().shieldsLocksFromWallClocks()
        && exists()
        && StoredValue.isLock(record.head())
        && next.at() < record.expiresAt();
  }

  private boolean mayHaveHeldPops() {
    return keys.tables().size(Table.HELD) > 0 && !space.isDropped();
  }

  /**
   * Deletes an expired key. It also drops the elements that were popped from the key and are still
   * held for delivery (see {@link Takes}), since they would have expired with it.
   */
  void end() {
    if (mayHaveHeldPops()) {
      keys.heldPops().dropOf(database(), name);
    }
    delete();
  }

  /** Sets the expiry, which must not have passed. The key must not have a draft. */
  void restore(Expiry expiry) {
    replace(mapHead(record, head -> StoredValue.withExpiry(head, keys.nextVersion(), expiry)));
  }

  private static KeyRecord mapHead(KeyRecord some, UnaryOperator<Bytes> change) {
    return some.isPresent() ? some.withHead(change.apply(some.head())) : some;
  }

  @Override
  public void markAsLock() {
    Bytes header = record.head();
    if (keys.rules().evicts() && !StoredValue.isLock(header)) {
      long token = StoredValue.token(header);
      replace(KeyRecord.of(StoredValue.lock(keys.nextVersion(), expiry(), token, copyOfValue())));
      keys.versions().leaveGap();
    }
  }

  @Override
  public boolean isLock() {
    return exists() && StoredValue.isLock(record.head());
  }

  @Override
  public void emit(String event) {
    if (!space.isDropped()) {
      keys.events().notifications().emit(this, event);
    }
  }

  @Override
  public void renameTo(Database.Key target) {
    StagedKey to = (StagedKey) target;
    if (mayHaveHeldPops()) {
      moveHeldPopsTo(to);
    }
    to.discardElements();
    long version = keys.nextVersion();
    if (changesInPlace(0) && (bulkyBytes() > 0 || sharesPages())) {
      to.replace(KeyRecord.of(StoredValue.header(version, expiry(), version)), draftUpTo(0));
      replace(KeyRecord.NONE, null, 0);
    } else {
      to.replace(mapHead(live(), head -> StoredValue.renamed(head, version)));
      replace(KeyRecord.NONE);
    }
  }

  /**
   * Moves the held pops to the target of a rename. A missing target keeps its own held pops, since
   * from the client's view the rename has overwritten nothing.
   */
  private void moveHeldPopsTo(StagedKey to) {
    if (to.exists()) {
      keys.heldPops().dropOf(to.database(), to.name);
    }
    keys.heldPops()
        .move(new DatabaseKey(database(), name), new DatabaseKey(to.database(), to.name));
  }

  @Override
  public void copyTo(Database.Key target) {
    StagedKey to = (StagedKey) target;
    KeyRecord original = live();
    OptionalLong elements = StoredValue.idOfRecords(original.head());
    Bytes copy;
    if (elements.isPresent()) {
      long id = keys.nextElementId();
      new ElementCopy(keys.elements(), WorkLimit.ofStoring(keys), elements.getAsLong(), id).run();
      copy = StoredValue.copied(original.head(), keys.nextVersion(), id);
    } else {
      copy = StoredValue.renamed(original.head(), keys.nextVersion());
    }
    to.discardElements();
    to.replace(original.withHead(copy));
  }

  // ---------------------------------------------------------------- reads

  @Override
  public Bytes name() {
    return name;
  }

  @Override
  public Optional<DataType> type() {
    return exists() ? Optional.of(StoredValue.type(record.head())) : Optional.empty();
  }

  @Override
  public Optional<Bytes> string() {
    return value();
  }

  @Override
  public long timeToLive() {
    if (!exists()) {
      return NO_KEY;
    }
    return record.expiresAt() == Lifetime.NEVER ? NO_EXPIRY : expiry().left(keys.now());
  }

  @Override
  public long token() {
    return sinceSwap(StoredValue.token(record.head()));
  }

  @Override
  public long memory() {
    Bytes bytes = record.head();
    if (keys.rules().trustsCountedMemory()) {
      return space.footprintOfRecords(name, record, draftBytes())
          + space.footprintOfElements(bytes);
    }
    // Earlier levels count all elements as small ones.
    long elements =
        StoredValue.elements(bytes).map(all -> all.size() + all.times().count()).orElse(0L);
    long ofElements = elements * keys.prices().heap().element();
    return name.size() + record.size() + draftBytes() + Tables.RECORD_OVERHEAD + ofElements;
  }

  // ---------------------------------------------------------------- elements

  @Override
  public Encoding encoding() {
    Optional<ElementsInfo> packed =
        StoredValue.elements(record.head()).filter(all -> all.id() == ElementsInfo.NO_ID);
    if (packed.isEmpty()) {
      return Encoding.PLAIN;
    }
    return packed.get().form() == Form.INTEGERS ? Encoding.INTEGERS : Encoding.PACKED;
  }

  @Override
  public Elements members() {
    return new KeyElements(this, DataType.SET).members();
  }

  @Override
  public StreamRecords stream() {
    return new KeyElements(this, DataType.STREAM).stream();
  }

  @Override
  public HashFields fields() {
    return new KeyElements(this, DataType.HASH).fields();
  }

  @Override
  public SortedSet sortedSet() {
    return new KeyElements(this, DataType.SORTED_SET).sortedSet();
  }

  @Override
  public Items items() {
    return new KeyElements(this, DataType.LIST).items();
  }

  /** Stores the same elements in another form. No client can notice that as a change. */
  void changeForm(ElementsInfo now) {
    Bytes last = record.head();
    KeyRecord next =
        KeyRecord.of(StoredValue.withElements(last, StoredValue.version(last), now, now.packed()));
    space.changed(this, 0);
    countMemory(record, next);
    setRecord(next, null);
  }
}
