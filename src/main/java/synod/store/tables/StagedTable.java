package synod.store.tables;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import synod.paxos.Bytes;
import synod.store.tables.Pieces.Found;
import synod.store.tables.Pieces.Stored;
import synod.store.tables.Pieces.Written;
import synod.store.tables.Tables.Table;
import synod.store.tables.Tables.Visitor;

/**
 * A table as the commands of one slot see and change it. The changes stay here until {@link #stage}
 * adds them to those of the slot. The stored table must not change meanwhile.
 *
 * <p>The table is a sequence of {@link Pieces}: runs of stored records, and records that the slot
 * has written. A deleted record is in no piece, so it costs later scans and ranks nothing.
 *
 * <pre>
 *   stored    a b c d e f g h
 *   changes   cut from a to b, put e, delete g
 *   pieces    [c d] e' [f] [h]
 * </pre>
 */
public final class StagedTable {
  /** The steps of a script that the search for a record costs, and a visit by a scan. */
  private static final int SEARCH = 25;

  private static final int VISIT = 6;

  /** The bytes that are copied in a step. */
  public static final int COPIED = 64;

  private final Tables tables;
  private final Table table;
  private final Undo undo;
  private final long storedCount;
  private final Pieces pieces;

  private long visited;
  private long searches;
  private long bytes;
  private long cut;
  private long written;

  /**
   * @param isCleared the stored records do not count: the commit deletes all of them first
   */
  public StagedTable(Tables tables, Table table, Undo undo, boolean isCleared) {
    this.tables = tables;
    this.table = table;
    this.undo = undo;
    this.storedCount = isCleared ? 0 : tables.size(table);
    this.pieces = Pieces.of(new Stored(Bytes.EMPTY, null, 0, storedCount));
  }

  /** The size of a record in bytes; 0 if there is none. */
  public static int sizeOf(Optional<Bytes> record) {
    return record.isPresent() ? record.get().size() : 0;
  }

  /** How many records all scans have visited. */
  public long visited() {
    return visited;
  }

  /** What all searches, scans and changes have cost, in steps of a script. */
  public long work() {
    return VISIT * visited + SEARCH * searches + bytes / COPIED + cut;
  }

  /** The memory of all records that were put, in bytes. */
  public long written() {
    return written;
  }

  // ---------------------------------------------------------------- searches

  /** The number of records. */
  public long size() {
    return pieces.size();
  }

  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> value = find(key);
    searches++;
    bytes += sizeOf(value);
    return value;
  }

  private Optional<Bytes> find(Bytes key) {
    Found found = pieces.floor(key);
    if (found == null) {
      return Optional.empty();
    }
    if (found.piece() instanceof Written record) {
      return record.key().equals(key) ? Optional.of(record.value()) : Optional.empty();
    }
    return ((Stored) found.piece()).endsAfter(key) ? tables.get(table, key) : Optional.empty();
  }

  /** The number of records before a key. */
  public long rank(Bytes key) {
    searches++;
    Found found = pieces.floor(key);
    if (found == null) {
      return 0;
    }
    if (found.piece() instanceof Stored run && run.endsAfter(key)) {
      return found.rank() + tables.rank(table, key) - run.first();
    }
    return found.rank() + (found.piece().key().equals(key) ? 0 : found.piece().count());
  }

  /** The key that has so many records before it. There must be one. */
  public Bytes keyAt(long rank) {
    Found found = pieces.at(rank);
    if (found == null) {
      throw new IndexOutOfBoundsException(rank);
    }
    Bytes key =
        found.piece() instanceof Stored run
            ? tables.keyAt(table, run.first() + rank - found.rank())
            : found.piece().key();
    searches++;
    bytes += key.size();
    return key;
  }

  // ---------------------------------------------------------------- scans

  /** Visits the records from this key on. The visitor must not change the table. */
  public void scan(Bytes from, Visitor visitor) {
    Visitor counted = counted(visitor);
    Found floor = pieces.floor(from);
    Found found = floor == null ? pieces.at(0) : floor;
    while (found != null) {
      Bytes key = found.piece().key();
      boolean isBefore = key.compareTo(from) < 0;
      boolean goesOn =
          found.piece() instanceof Stored run
              ? tables.scan(table, isBefore ? from : key, run.end(), counted)
              : isBefore || counted.visit(key, ((Written) found.piece()).value());
      found = goesOn ? pieces.after(found) : null;
    }
  }

  /** Visits the records before this key, the last one first. */
  public void scanDown(Bytes before, Visitor visitor) {
    Visitor counted = counted(visitor);
    Found found = pieces.floor(before);
    while (found != null) {
      Bytes key = found.piece().key();
      boolean goesOn =
          found.piece() instanceof Stored run
              ? tables.scanDown(table, run.endUpTo(before), key, counted)
              : key.equals(before) || counted.visit(key, ((Written) found.piece()).value());
      found = goesOn ? pieces.at(found.rank() - 1) : null;
    }
  }

  /** Visits the record with this rank, and then those behind or before it. */
  public void scanFrom(long rank, boolean descending, Visitor visitor) {
    if (descending) {
      scanDown(BPlusTree.after(keyAt(rank)), visitor);
    } else {
      scan(keyAt(rank), visitor);
    }
  }

  private Visitor counted(Visitor visitor) {
    return (key, value) -> {
      visited++;
      bytes += key.size() + value.size();
      return visitor.visit(key, value);
    };
  }

  // ---------------------------------------------------------------- changes

  public void put(Bytes key, Bytes value) {
    searches++;
    bytes += value.size();
    written += key.size() + value.size() + Tables.RECORD_OVERHEAD;
    undo.budget().stage(key);
    undo.budget().hold(value.size());
    undo.budget().grow(key.size(), Optional.empty(), Optional.of(value));
    replace(key, key, Pieces.of(new Written(key, value)));
  }

  public void delete(Bytes key) {
    replace(key, key, new Pieces());
  }

  /** Deletes the records from one key to another, with both. */
  public void cut(Bytes first, Bytes last) {
    long before = size();
    replace(first, last, new Pieces());
    searches++;
    cut += before - size();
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
    int first = 0;
    while (first < sorted.size()) {
      int last = lastNeighbour(sorted, first);
      cut(sorted.get(first), sorted.get(last));
      first = last + 1;
    }
  }

  /** The index of the last key up to which no other record lies between the keys. */
  private int lastNeighbour(List<Bytes> sorted, int first) {
    int last = first;
    long rank = first + 1 < sorted.size() ? rank(sorted.get(first)) : 0;
    while (last + 1 < sorted.size() && rank(sorted.get(last + 1)) == ++rank) {
      last++;
    }
    return last;
  }

  /** Deletes one record after the other. */
  public void deleteAll() {
    List<Bytes> keys = new ArrayList<>();
    scan(Bytes.EMPTY, (key, value) -> keys.add(key));
    keys.forEach(this::delete);
  }

  private void replace(Bytes first, Bytes last, Pieces others) {
    Bytes end = BPlusTree.after(last);
    Pieces replaced = swap(first, end, others);
    long writtenBytes = release(replaced);
    if (undo.isActive()) {
      undo.add(writtenBytes, () -> swap(first, end, replaced));
    }
  }

  /** Tells the budget that these records are gone. Returns the size of the written values. */
  private long release(Pieces gone) {
    SlotBudget budget = undo.budget();
    long writtenBytes = 0;
    for (Found found = gone.at(0); found != null; found = gone.after(found)) {
      if (found.piece() instanceof Written record) {
        writtenBytes += record.value().size();
        budget.unstage(record.key());
        budget.grow(record.key().size(), Optional.of(record.value()), Optional.empty());
      } else {
        budget.shrink(tables.footprint(table, found.piece().key(), found.piece().count()));
      }
    }
    budget.hold(-writtenBytes);
    return writtenBytes;
  }

  /** Replaces the pieces from one key to before another, and returns them. */
  private Pieces swap(Bytes from, Bytes end, Pieces others) {
    Pieces replaced = splitOff(pieces, from);
    Pieces rest = splitOff(replaced, end);
    pieces.append(others);
    pieces.append(rest);
    return replaced;
  }

  /** Removes the records from a key on, and returns them. It splits a run that has the key. */
  private Pieces splitOff(Pieces all, Bytes key) {
    Pieces upper = all.splitOff(key);
    Found last = all.at(all.size() - 1);
    if (last == null || !(last.piece() instanceof Stored run) || !run.endsAfter(key)) {
      return upper;
    }
    long rank = tables.rank(table, key);
    long below = rank - run.first();
    if (below > 0 && below < run.count()) {
      undo.budget().stage(key);
    }
    all.removeLast();
    all.append(Pieces.of(new Stored(run.key(), key, run.first(), below)));
    Pieces rest = Pieces.of(new Stored(key, run.end(), rank, run.count() - below));
    rest.append(upper);
    return rest;
  }

  // ---------------------------------------------------------------- commit

  /**
   * Adds the changes to those of the slot.
   *
   * @return the difference that they make to the digest of the state
   */
  public long stage(Changes changes) {
    return new StagedDifference(tables, table, changes).stage(pieces, storedCount);
  }
}
