package synod.store.keys;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database.Names;
import synod.store.tables.KeyRecord;
import synod.store.tables.LoggedTable;
import synod.store.tables.LongValue;
import synod.store.tables.Space;
import synod.store.tables.Tables.Visitor;
import synod.store.tables.Undo;

/**
 * Ordered access to the keys of a space. Only the tables are sorted, so each use first writes the
 * keys that were created or deleted since the last use. The slot is charged for all changed keys,
 * even if a read at this replica has written them already.
 */
final class KeyOrder implements Names {
  private final Keyspace keys;
  private final StagedSpace staged;
  private final Space space;
  private final LoggedTable records;

  /** The keys that have changed since the last use, and whether each may be new in the tables. */
  private Map<StagedKey, Boolean> changed = new LinkedHashMap<>();

  KeyOrder(StagedSpace staged) {
    this.keys = staged.slot();
    this.staged = staged;
    this.space = staged.space();
    this.records =
        new LoggedTable(
            keys.tables(), space.table(), new Undo(keys.rules(), Undo.Tariff.READ_ONLY));
  }

  void changed(StagedKey key, boolean mayBeNew) {
    changed.merge(key, mayBeNew, Boolean::logicalOr);
  }

  @Override
  public long size() {
    return staged.count();
  }

  @Override
  public long rank(Bytes name) {
    return use(table -> table.rank(space.stored(name)) - rankOfFirst(table));
  }

  @Override
  public Bytes nameAt(long rank) {
    return use(table -> space.nameOf(table.keyAt(rankOfFirst(table) + rank)));
  }

  private long rankOfFirst(LoggedTable table) {
    return space.isFirst() ? 0 : table.rank(space.stored(Bytes.EMPTY));
  }

  @Override
  public void scanNames(Bytes from, Predicate<Bytes> visitor) {
    staged.scan(from, key -> visitor.test(key.name()));
  }

  /**
   * Visits the records from this name on, also those that have expired. For a key with a draft, the
   * visitor gets only the header.
   */
  void scan(Bytes from, BiPredicate<Bytes, KeyRecord> visitor) {
    Visitor ofNames = new Scan(visitor);
    Bytes end = space.isFirst() ? null : space.end();
    use(table -> {
      boolean isAtEnd = keys.tables().scan(space.table(), space.stored(from), end, ofNames);
      if (isAtEnd && end != null && !keys.rules().seesOnlyPresentKeys()) {
        countNextRecord();
      }
      return table;
    });
  }

  private final class Scan implements Visitor {
    private final BiPredicate<Bytes, KeyRecord> visitor;
    private final long workBefore = work();

    Scan(BiPredicate<Bytes, KeyRecord> visitor) {
      this.visitor = visitor;
    }

    @Override
    public boolean visit(Bytes key, Bytes record) {
      return visit(key, KeyRecord.of(record));
    }

    @Override
    public boolean visit(Bytes key, Bytes head, LongValue tail) {
      return visit(key, KeyRecord.of(head, tail));
    }

    private boolean visit(Bytes key, KeyRecord stored) {
      Bytes name = space.nameOf(key);
      KeyRecord record = staged.newest(name, stored);
      records.countVisit(key, record.bytesToRead());
      keys.expectWork(work() - workBefore);
      return visitor.test(name, record);
    }
  }

  /**
   * Charges for the record that follows the space, which older versions visited to find its end.
   */
  private void countNextRecord() {
    keys.databases()
        .before()
        .scan(
            space.table(),
            space.end(),
            (key, record) -> {
              records.countVisit(key, record.size());
              return false;
            });
  }

  /** Brings the order up to date, and charges the slot for that and for the use. */
  private <T> T use(Function<LoggedTable, T> use) {
    long before = work();
    if (!changed.isEmpty()) {
      changed.forEach(this::sortIn);
      changed = new LinkedHashMap<>();
    }
    try {
      T result = use.apply(records);
      keys.addWork(work() - before);
      return result;
    } catch (CommandError refusal) {
      // A script could otherwise repeat a scan that ends in an error without a charge.
      keys.addWork(keys.rules().chargesForActualWork() ? work() - before : 0);
      throw refusal;
    }
  }

  private void sortIn(StagedKey key, boolean mayBeNew) {
    if (key.addedToTables() != 0) {
      staged.write(key);
    }
    if (key.header().isPresent()) {
      int ofDraft =
          key.sharesPages() ? LongValue.bytesOfReferences(key.draftBytes()) : key.draftBytes();
      records.countSearch(key.header().bytesToRead() + (mayBeNew ? ofDraft : 0));
    }
  }

  private long work() {
    return keys.rules().chargesForCopies() ? records.work() : records.visited();
  }
}
