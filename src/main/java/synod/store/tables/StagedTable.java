package synod.store.tables;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.paxos.Bytes;
import synod.store.tables.Tables.Table;
import synod.store.tables.Tables.Visitor;

/**
 * A table as the commands of one slot see and change it. The changes stay here until {@link #stage}
 * adds them to those of the slot.
 */
public final class StagedTable {
  private final Tables tables;
  private final Table table;
  private final Undo undo;

  /** The stored records do not count: the commit deletes all of them first. */
  private final boolean isCleared;

  /** The steps of a script that the search for a record costs, and a visit by a scan. */
  private static final int SEARCH = 25;

  private static final int VISIT = 6;

  /** The bytes that are copied in a step. */
  public static final int COPIED = 64;

  private long visited;
  private long searches;
  private long bytes;

  /** The new value of each changed record, empty if it is deleted. */
  private final NavigableMap<Bytes, Optional<Bytes>> changed = new TreeMap<>();

  public StagedTable(Tables tables, Table table, Undo undo, boolean isCleared) {
    this.tables = tables;
    this.table = table;
    this.undo = undo;
    this.isCleared = isCleared;
  }

  private Optional<Bytes> stored(Bytes key) {
    return isCleared ? Optional.empty() : tables.get(table, key);
  }

  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> value = changed.get(key);
    searches++;
    return counted(value == null ? stored(key) : value);
  }

  private Optional<Bytes> counted(Optional<Bytes> value) {
    bytes += sizeOf(value);
    return value;
  }

  /** The size of a record in bytes; 0 if there is none. */
  public static int sizeOf(Optional<Bytes> record) {
    return record.isPresent() ? record.get().size() : 0;
  }

  public void put(Bytes key, Bytes value) {
    bytes += value.size();
    searches++;
    change(key, Optional.of(value));
  }

  public void delete(Bytes key) {
    change(key, Optional.empty());
  }

  /** A record that is only in the changes leaves no trace, so that they stay small. */
  private void change(Bytes key, Optional<Bytes> value) {
    boolean leavesNoTrace = value.isEmpty() && stored(key).isEmpty();
    Optional<Bytes> last = leavesNoTrace ? changed.remove(key) : changed.put(key, value);
    if (last == null) {
      undo.budget().stage(key);
    }
    undo.budget().hold(sizeOf(value) - (last == null ? 0 : sizeOf(last)));
    undo.budget().grow(key.size(), last == null ? stored(key) : last, value);
    if (undo.isActive()) {
      undo.add(
          last == null ? 0 : sizeOf(last),
          () -> {
            if (last == null) {
              changed.remove(key);
            } else {
              changed.put(key, last);
            }
          });
    }
  }

  /** Deletes one record after the other. */
  public void deleteAll() {
    List<Bytes> keys = new ArrayList<>();
    scan(Bytes.EMPTY, (key, value) -> keys.add(key));
    keys.forEach(this::delete);
  }

  /** How many records all scans have visited. */
  public long visited() {
    return visited;
  }

  /** What all searches, scans and changes have cost, in steps of a script. */
  public long work() {
    return VISIT * visited + SEARCH * searches + bytes / COPIED;
  }

  /** Visits the records from this key on. The visitor must not change the table. */
  public void scan(Bytes from, Visitor visitor) {
    Merge merge =
        new Merge(changed.tailMap(from, true), Comparator.naturalOrder(), counted(visitor));
    if (!isCleared) {
      tables.scan(table, from, merge);
    }
    merge.visitRest();
  }

  /** Visits the records before this key, the last one first. */
  public void scanDown(Bytes before, Visitor visitor) {
    Merge merge =
        new Merge(
            changed.headMap(before, false).descendingMap(),
            Comparator.reverseOrder(),
            counted(visitor));
    if (!isCleared) {
      tables.scanDown(table, before, merge);
    }
    merge.visitRest();
  }

  private Visitor counted(Visitor visitor) {
    return (key, value) -> {
      visited++;
      bytes += key.size() + value.size();
      return visitor.visit(key, value);
    };
  }

  /** Visits stored and changed records in one order. A changed record hides the stored one. */
  private static final class Merge implements Visitor {
    private final Iterator<Map.Entry<Bytes, Optional<Bytes>>> changes;
    private final Comparator<Bytes> order;
    private final Visitor visitor;
    private Map.@Nullable Entry<Bytes, Optional<Bytes>> next;
    private boolean goesOn = true;

    Merge(Map<Bytes, Optional<Bytes>> changes, Comparator<Bytes> order, Visitor visitor) {
      this.changes = changes.entrySet().iterator();
      this.order = order;
      this.visitor = visitor;
      advance();
    }

    private void advance() {
      next = changes.hasNext() ? changes.next() : null;
    }

    @Override
    public boolean visit(Bytes key, Bytes value) {
      boolean hidden = false;
      while (goesOn && next != null && order.compare(next.getKey(), key) <= 0) {
        hidden = next.getKey().equals(key);
        visitNext(next);
      }
      if (goesOn && !hidden) {
        goesOn = visitor.visit(key, value);
      }
      return goesOn;
    }

    private void visitNext(Map.Entry<Bytes, Optional<Bytes>> change) {
      if (change.getValue().isPresent()) {
        goesOn = visitor.visit(change.getKey(), change.getValue().get());
      }
      advance();
    }

    void visitRest() {
      while (goesOn && next != null) {
        visitNext(next);
      }
    }
  }

  /**
   * Adds the changes to those of the slot.
   *
   * @return the difference that they make to the digest of the state
   */
  public long stage(Changes changes) {
    long difference = 0;
    for (Map.Entry<Bytes, Optional<Bytes>> change : changed.entrySet()) {
      Bytes key = change.getKey();
      Optional<Bytes> before = stored(key);
      Optional<Bytes> after = change.getValue();
      if (!before.equals(after)) {
        difference += digest(key, after) - digest(key, before);
        changes.set(table, key, after);
      }
    }
    return difference;
  }

  private long digest(Bytes key, Optional<Bytes> value) {
    return value.isPresent() ? Changes.digest(table, key, value.get()) : 0;
  }
}
