package synod.store.tables;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Database.InPlace;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.Tables.Found;
import synod.store.tables.Tables.Visitor;

/**
 * One of the {@link Tables}, as the commands of a slot use it. A change goes into the tree at once,
 * and the {@link Undo} log keeps the old records until the command ends. This class also counts the
 * work, and what the changes add to the digest of the state.
 *
 * <p>Nothing else may change the table while this object is in use.
 */
public final class LoggedTable {
  private final Tables tables;
  private final Table table;
  private final Undo undo;
  private final Prices.Steps prices;

  /** Null until the first change. */
  private Undo.@Nullable Charges charges;

  /** The key of the last search. A command mostly reads a record and then changes it. */
  private @Nullable Bytes sought;

  private Optional<Bytes> found = Optional.empty();
  private @Nullable Place place;

  /** The run that has changed last, and the number of the action that restores it. */
  private @Nullable Bytes loggedRun;

  private long loggedAt;
  private long digestChange;
  private long visited;

  /** The work so far, without that for the copied {@link #bytes}. */
  private long steps;

  private long bytes;
  private long written;

  public LoggedTable(Tables tables, Table table, Undo undo) {
    this.tables = tables;
    this.table = table;
    this.undo = undo;
    this.prices = undo.prices().steps();
  }

  /** The size of a record in bytes; 0 if there is none. */
  public static int sizeOf(Optional<Bytes> record) {
    return record.orElse(Bytes.EMPTY).size();
  }

  // ---------------------------------------------------------------- counts

  /** What the changes so far add to the digest of the state. */
  public long digestChange() {
    return digestChange;
  }

  /** How many records all scans have visited. */
  public long visited() {
    return visited;
  }

  /** What all searches, scans and changes have cost, in steps of a script. */
  public long work() {
    return steps + bytes / prices.copiedBytesPerStep();
  }

  /** The memory of all records that were put, in bytes. */
  public long written() {
    return written;
  }

  /** Adds a search that copies so many bytes to the {@link #work}. */
  public void countSearch(int copied) {
    worked(prices.search(), copied);
  }

  /** The same for a record that a scan visits. */
  public void countVisit(Bytes key, int valueBytes) {
    visited++;
    worked(prices.visit(), key.size() + valueBytes);
  }

  /** The same for work within a record that the caller has read before. */
  public void countSteps(int more) {
    tables.spend(more);
    worked(more, 0);
  }

  private void worked(int price, int copied) {
    steps += price;
    bytes += copied;
    undo.budget().worked(price + (long) copied / prices.copiedBytesPerStep());
  }

  // ---------------------------------------------------------------- searches

  /** The number of records. */
  public long size() {
    return tables.size(table);
  }

  public Optional<Bytes> get(Bytes key) {
    if (!wasSought(key)) {
      Found record = tables.find(table, key).orElse(null);
      found = record == null ? Optional.empty() : Optional.of(record.value());
      place = record == null ? null : record.place();
      sought = key;
    }
    countSearch(sizeOf(found));
    return found;
  }

  /** The number of records before a key. */
  public long rank(Bytes key) {
    countSearch(0);
    return tables.rank(table, key);
  }

  /** The key with this rank. It must exist. */
  public Bytes keyAt(long rank) {
    if (rank < 0 || rank >= size()) {
      throw new IndexOutOfBoundsException(rank);
    }
    Bytes key = tables.keyAt(table, rank);
    countSearch(key.size());
    return key;
  }

  /** Finds an item of {@link Table#RUNS} by the number of items between a key and it. */
  public Tables.Item itemAt(Bytes from, long skipped) {
    countSearch(0);
    countSearch(0);
    return tables.itemAt(tables.itemsBefore(from) + skipped);
  }

  /** The number of items in the runs from one key to before another. */
  public long itemsBetween(Bytes from, Bytes end) {
    countSearch(0);
    countSearch(0);
    return tables.itemsBefore(end) - tables.itemsBefore(from);
  }

  /** The sum of the {@link Footprint}s of the records from one key to before another. */
  public long footprint(Bytes from, Bytes end) {
    return tables.footprint(table, from, end);
  }

  // ---------------------------------------------------------------- scans

  /** Visits the records from this key on. The visitor must not change the table. */
  public void scan(Bytes from, Visitor visitor) {
    tables.scan(table, from, counted(visitor));
  }

  /** Visits the records before this key, the last one first. */
  public void scanDown(Bytes before, Visitor visitor) {
    tables.scanDown(table, before, counted(visitor));
  }

  /**
   * Visits the records whose keys begin with the same id of eight bytes as {@code start}: from that
   * key on, or those before it in descending order. The visitor gets the keys without the id.
   */
  public void scanInPlace(Bytes start, boolean descending, InPlace visitor) {
    long id = ByteReader.longAt(start, 0);
    tables.scanInPlace(
        table,
        start,
        descending,
        (key, value) -> {
          visited++;
          worked(prices.visit(), key.size() + value.size());
          return ByteReader.longAt(key) == id && visitor.visit(key.skip(Long.BYTES), value);
        });
  }

  private Visitor counted(Visitor visitor) {
    return (key, value) -> {
      countVisit(key, value.size());
      return visitor.visit(key, value);
    };
  }

  // ---------------------------------------------------------------- changes

  public void put(Bytes key, Bytes value) {
    countSearch(value.size());
    written += key.size() + value.size() + Tables.RECORD_OVERHEAD;
    replace(key, Optional.of(value));
  }

  /** Charges one of the {@link NewRecords}. Throws {@link LimitExceeded} if it does not fit. */
  void countNew(int keyBytes, int valueBytes) {
    worked(prices.newRecord(), keyBytes + valueBytes);
    written += keyBytes + valueBytes + Tables.RECORD_OVERHEAD;
    undo.budget().count(1, keyBytes, valueBytes);
    undo.countNew(valueBytes);
  }

  /** Adopts the leaves of {@link NewRecords}, and empties their list. One action undoes that. */
  void putNew(long id, List<Bytes> leaves) {
    Undo.Charges log = charges();
    countSearch(0);
    forgetSearch();
    for (int i = 0; i < leaves.size(); i++) {
      Records leaf = new Records(table, leaves.set(i, Bytes.EMPTY));
      digestChange += leaf.digest();
      tables.putNew(leaf);
      undo.budget().wrote();
    }
    leaves.clear();
    log.replaced(firstKeyOf(id), Optional.empty(), Optional.empty(), () -> dropAllOf(id));
  }

  private static Bytes firstKeyOf(long id) {
    return new ByteWriter(Long.BYTES).putLong(id).done();
  }

  private void dropAllOf(long id) {
    forgetSearch();
    Bytes first = tables.keyAt(table, tables.rank(table, firstKeyOf(id)));
    Bytes last = tables.keyAt(table, tables.rank(table, firstKeyOf(id + 1)) - 1);
    tables.cut(table, first, last, leaf -> digestChange -= leaf.digest());
  }

  public void delete(Bytes key) {
    holdCopiesOf(key);
    replace(key, Optional.empty());
  }

  /** Deletes the records from one key to another, both inclusive. */
  public void cut(Bytes first, Bytes last) {
    long before = size();
    if (first.equals(last)) {
      delete(first);
    } else {
      holdCopiesOf(first);
      holdCopiesOf(last);
      cutRange(first, last);
    }
    countSearch(0);
    steps += before - size();
  }

  /** Deletes {@code count} records from a rank on. They must exist, and be at least one. */
  public void cut(long rank, long count) {
    Bytes first = keyAt(rank);
    cut(first, count == 1 ? first : keyAt(rank + count - 1));
  }

  /** Deletes records that exist. Those that follow each other are cut out together. */
  public void delete(List<Bytes> keys) {
    List<Bytes> sorted = new ArrayList<>(keys);
    Collections.sort(sorted);
    long[] ranks =
        sorted.size() == 1 ? new long[1] : sorted.stream().mapToLong(this::rank).toArray();
    int first = 0;
    for (int next = 1; next <= ranks.length; next++) {
      if (next == ranks.length || ranks[next] != ranks[next - 1] + 1) {
        cut(sorted.get(first), sorted.get(next - 1));
        first = next;
      }
    }
  }

  /** Deletes one record after the other. */
  public void deleteAll() {
    List<Bytes> keys = new ArrayList<>();
    scan(Bytes.EMPTY, (key, value) -> keys.add(key));
    keys.forEach(this::delete);
  }

  /**
   * Reserves memory for the copies of a long key that a removal makes. Without that memory the
   * command is refused, since the copies would exhaust the heap of every replica.
   */
  private void holdCopiesOf(Bytes removed) {
    if (removed.size() > undo.prices().heap().longName() && undo.isActive()) {
      undo.budget().hold((long) undo.prices().heap().copiesOfName() * removed.size());
      undo.add(0, () -> {}); // checks the budget before the first copy is made
    }
  }

  private Undo.Charges charges() {
    if (charges == null) {
      charges = undo.chargesFor(tables, table);
    }
    return charges;
  }

  private void replace(Bytes key, Optional<Bytes> next) {
    Undo.Charges log = charges();
    Optional<Bytes> last = write(key, next);
    undo.budget().grow(key.size(), last, next);
    if (table == Table.RUNS) {
      logRun(key, last, next);
    } else {
      log.replaced(key, last, next, () -> write(key, last));
    }
  }

  /**
   * A run may change once for each of its items. Of the changes that follow each other, only the
   * first keeps the old run until the command ends.
   */
  private void logRun(Bytes key, Optional<Bytes> last, Optional<Bytes> next) {
    Runnable putBack =
        () -> {
          loggedRun = null;
          write(key, last);
        };
    boolean isAgain = loggedRun != null && loggedRun.equals(key);
    if (isAgain && undo.isOfPresentEffect(loggedAt)) {
      return;
    }
    if (isAgain && undo.isOfOuterEffect(loggedAt)) {
      undo.addPassing(undo.prices().heap().oldRecord(), sizeOf(last), putBack);
    } else {
      loggedRun = undo.isActive() ? key : null; // between commands, no action restores it
      loggedAt = undo.nextNumber();
      charges().replaced(key, last, next, putBack);
    }
  }

  /** Returns the old value. */
  private Optional<Bytes> write(Bytes key, Optional<Bytes> next) {
    Optional<Bytes> last;
    if (wasSought(key)) {
      last = found;
      tables.set(table, key, next, place);
    } else {
      last = tables.exchange(table, key, next);
    }
    forgetSearch();
    digestChange += table.isInDigest() ? Hash64.change(table, key, last, next) : 0;
    return last;
  }

  private boolean wasSought(Bytes key) {
    return sought != null && sought.equals(key);
  }

  private void forgetSearch() {
    sought = null;
    place = null;
    found = Optional.empty();
  }

  private void cutRange(Bytes first, Bytes last) {
    Undo.Charges log = charges();
    List<Records> gone = new ArrayList<>();
    loggedRun = null;
    forgetSearch();
    tables.cut(
        table,
        first,
        last,
        leaf -> {
          digestChange -= leaf.digest();
          undo.budget().shrink(leaf.footprint());
          if (undo.isActive()) {
            gone.add(leaf);
          }
        });
    log.cut(first, last, gone, () -> gone.forEach(this::putBack));
  }

  private void putBack(Records leaf) {
    forgetSearch();
    digestChange += leaf.digest();
    tables.putBack(leaf);
  }
}
