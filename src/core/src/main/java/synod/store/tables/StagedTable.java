package synod.store.tables;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Prices;
import synod.store.tables.BPlusTree.Location;
import synod.store.tables.Pieces.Found;
import synod.store.tables.Pieces.Piece;
import synod.store.tables.Pieces.Replaced;
import synod.store.tables.Pieces.Stored;
import synod.store.tables.Pieces.Written;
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
  private static final Piece NOTHING = new Stored(Bytes.EMPTY, Bytes.EMPTY, 0, 0);

  private final Tables tables;
  private final Table table;
  private final Undo undo;
  private final long storedCount;
  private Pieces pieces;

  /** The pieces belong to another table, of which this one is a {@link #view}. */
  private boolean isShared;

  /** The last search in the stored table. A command mostly reads a record and then changes it. */
  private @Nullable Location location;

  private Bytes located = Bytes.EMPTY;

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

  /**
   * The same records for a reader that counts its own work. Changes of the view do not reach this
   * table.
   *
   * @param stored the same tables, for a view that ends before the next change of this one; or
   *     their frozen state, for a view that stays
   */
  public StagedTable view(Tables stored, Undo ofView) {
    StagedTable view = new StagedTable(stored, table, ofView, storedCount == 0);
    view.pieces = pieces;
    view.isShared = true;
    if (stored != tables) {
      view.unshare();
    }
    return view;
  }

  private void unshare() {
    if (isShared) {
      Pieces own = new Pieces();
      pieces.all().forEach(piece -> own.append(Pieces.of(piece)));
      pieces = own;
      isShared = false;
    }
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
    Prices.Steps steps = undo.prices().steps();
    return steps.visit() * visited
        + steps.search() * searches
        + bytes / steps.copiedBytesPerStep()
        + cut;
  }

  private void searched(int copied) {
    searches++;
    worked(undo.prices().steps().search(), copied);
  }

  private void worked(int steps, int copied) {
    bytes += copied;
    undo.budget().worked(steps + (long) copied / undo.prices().steps().copiedBytesPerStep());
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
    searched(sizeOf(value));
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
    return ((Stored) found.piece()).endsAfter(key) ? locate(key).value() : Optional.empty();
  }

  private Location locate(Bytes key) {
    if (location == null || !key.equals(located)) {
      location = tables.locate(table, key);
      located = key;
    }
    return location;
  }

  /** The number of records before a key. */
  public long rank(Bytes key) {
    searched(0);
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
    searched(key.size());
    return key;
  }

  /** The sum of the {@link Footprint}s of so many records from a rank on. It copies no value. */
  public long footprint(long rank, long count) {
    long sum = 0;
    long at = rank;
    for (Found found = pieces.at(at); found != null && at < rank + count; found = pieces.at(at)) {
      long part = Math.min(rank + count, found.rank() + found.piece().count()) - at;
      sum +=
          found.piece() instanceof Written record
              ? Footprint.of(record.key().size(), record.value().size())
              : tables.footprint(table, keyAt(at), part);
      at += part;
    }
    return sum;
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

  /** Visits the record with this rank, and then those after or before it. */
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
      worked(undo.prices().steps().visit(), key.size() + value.size());
      return visitor.visit(key, value);
    };
  }

  // ---------------------------------------------------------------- changes

  public void put(Bytes key, Bytes value) {
    searched(value.size());
    written += key.size() + value.size() + Tables.RECORD_OVERHEAD;
    undo.budget().stage(key);
    undo.budget().hold(value.size());
    undo.budget().grow(key.size(), Optional.empty(), Optional.of(value));
    replace(key, new Written(key, value, null));
  }

  public void delete(Bytes key) {
    holdCopiesOf(key);
    replace(key, NOTHING);
  }

  /** Deletes the records from one key to another, with both. */
  public void cut(Bytes first, Bytes last) {
    long before = size();
    if (first.equals(last)) {
      delete(first);
    } else {
      holdCopiesOf(first);
      holdCopiesOf(last);
      Bytes end = BPlusTree.after(last);
      Found found = pieces.floor(first);
      if (undo.rules().chargesForRanges() && found != null && found.piece() instanceof Stored run) {
        chargeIfNewRange(run, first, tables.rank(table, first), tables.rank(table, end));
      }
      Pieces gone = swap(first, end, new Pieces());
      long writtenBytes = gone.all().stream().mapToLong(this::release).sum();
      ifUndone(writtenBytes, () -> swap(first, end, gone));
    }
    searched(0);
    cut += before - size();
  }

  /** A command without room for the copies is refused. They would end every replica. */
  private void holdCopiesOf(Bytes removed) {
    if (removed.size() > undo.prices().heap().longName() && undo.isActive()) {
      undo.budget().hold((long) undo.prices().heap().copiesOfName() * removed.size());
      undo.add(0, () -> {}); // checks the budget before the first copy is made
    }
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

  /** Replaces one record, or the lack of it. This needs one search at most. */
  private void replace(Bytes key, Piece next) {
    unshare();
    Found found = pieces.floor(key);
    Piece last = NOTHING;
    long writtenBytes = 0;
    if (found == null) {
      swap(key, key, Pieces.of(next));
    } else if (found.piece() instanceof Stored run && run.endsAfter(key)) {
      last = replaceInRun(run, key, next);
    } else if (found.piece().key().equals(key)) {
      last = found.piece();
      writtenBytes = release(last);
      pieces.replaceFound(
          last instanceof Written old && next instanceof Written now
              ? now.over(old.replaced())
              : next);
    } else {
      pieces.replaceFound(found.piece(), next);
    }
    Piece replaced = last;
    ifUndone(writtenBytes, () -> swap(key, BPlusTree.after(key), Pieces.of(replaced)));
  }

  /** Returns the stored record that it has taken out of the run. */
  private Piece replaceInRun(Stored run, Bytes key, Piece next) {
    Location at = locate(key);
    Bytes end = BPlusTree.after(key);
    long count = at.record().isPresent() ? 1 : 0;
    Piece between = next;
    if (next instanceof Written record && at.record().isPresent()) {
      Tables.Found old = at.record().get();
      between = record.over(new Replaced(Changes.digest(table, key, old.value()), old.place()));
    }
    chargeIfNewRange(run, key, at.rank(), at.rank() + count);
    split(pieces, run.before(key, at.rank()), between, run.from(end, at.rank() + count));
    undo.budget().grow(key.size(), at.value(), Optional.empty());
    return new Stored(key, end, at.rank(), count);
  }

  /**
   * Charges a change that begins a new range: the slot has touched nothing from the stored record
   * before it to the one after it. The change covers the ranks from {@code from} to before {@code
   * to}.
   */
  private void chargeIfNewRange(Stored run, Bytes key, long from, long to) {
    if (undo.rules().chargesForRanges() && from > run.first() && to < run.first() + run.count()) {
      undo.budget().stage(key);
    }
  }

  /** Replaces the run that was found last by its two parts, with a piece between them. */
  private void split(Pieces all, Stored lower, Piece between, Stored upper) {
    all.replaceFound(lower, between, upper);
    if (lower.count() > 0 && upper.count() > 0 && !undo.rules().chargesForRanges()) {
      undo.budget().stage(upper.key());
    }
  }

  private void ifUndone(long writtenBytes, Runnable action) {
    if (undo.isActive()) {
      undo.addCharged(undo.prices().heap().change(), writtenBytes, action);
    }
  }

  /** Tells the budget that a piece is gone. Returns the size of its value, if it was written. */
  private long release(Piece gone) {
    SlotBudget budget = undo.budget();
    if (!(gone instanceof Written record)) {
      budget.shrink(tables.footprint(table, gone.key(), gone.count()));
      return 0;
    }
    budget.unstage(record.key());
    budget.hold(-record.value().size());
    budget.grow(record.key().size(), Optional.of(record.value()), Optional.empty());
    return record.value().size();
  }

  /** Replaces the pieces from one key to before another, and returns them. */
  private Pieces swap(Bytes from, Bytes end, Pieces others) {
    unshare();
    Pieces replaced = splitOff(pieces, from);
    Pieces rest = splitOff(replaced, end);
    pieces.append(others);
    pieces.append(rest);
    return replaced;
  }

  /** Removes the records from a key on, and returns them. It splits a run that has the key. */
  private Pieces splitOff(Pieces all, Bytes key) {
    Found found = all.floor(key);
    if (found != null && found.piece() instanceof Stored run && run.endsAfter(key)) {
      long rank = tables.rank(table, key);
      split(all, run.before(key, rank), NOTHING, run.from(key, rank));
    }
    return all.splitOff(key);
  }

  // ---------------------------------------------------------------- commit

  /**
   * Adds the changes to those of the slot.
   *
   * @return the difference that they make to the digest of the state
   */
  public long stage(Changes changes) {
    return new StagedDifference(tables, table, changes).stage(pieces.all(), storedCount);
  }
}
