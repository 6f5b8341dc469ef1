package synod.store.legacy;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.Records;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The memory that a slot is charged for the changes of one table below level 9. Those versions kept
 * the changes beside the tree until the slot ended, as a sequence of pieces: runs of untouched
 * records, and written records. A slot paid for each written record, and for each run that it split
 * in two. This class follows the bounds of the pieces. It holds no value, and no read uses it.
 *
 * <pre>
 *   before    a b c d e f g h
 *   changes   cut from a to b, put e, delete g
 *   pieces    [c d] e' [f] [h]
 * </pre>
 *
 * <p>An undo puts the old piece back, and does not join it with its neighbours.
 */
public final class StagingCharges implements Undo.Charges {
  private final Tables tables;
  private final Table table;
  private final Undo undo;

  /** By the lowest key that each may contain. No run is empty, and no two pieces overlap. */
  private final NavigableMap<Bytes, Run> runs = new TreeMap<>();

  /** The sizes of their values. */
  private final NavigableMap<Bytes, Integer> written = new TreeMap<>();

  /** So many records before a key; before the end of the table if that is null. */
  private record Run(@Nullable Bytes end, long count) {
    boolean endsAfter(Bytes key) {
      return end == null || key.compareTo(end) < 0;
    }
  }

  /** Begins before the first change of the table. */
  public StagingCharges(Tables tables, Table table, Undo undo) {
    this.tables = tables;
    this.table = table;
    this.undo = undo;
    setRun(Bytes.EMPTY, null, tables.size(table));
  }

  @Override
  public void replaced(Bytes key, Optional<Bytes> last, Optional<Bytes> next, Runnable putBack) {
    Map.Entry<Bytes, Run> floor = runs.floorEntry(key);
    if (floor != null && floor.getValue().endsAfter(key)) {
      Run run = floor.getValue();
      Bytes after = Tables.after(key);
      long lower = rank(key) - rank(floor.getKey());
      long upper = run.count() - lower - (last.isPresent() ? 1 : 0);
      setRun(floor.getKey(), key, lower);
      if (upper > 0) { // otherwise the next run may begin there
        setRun(after, run.end(), upper);
      }
      chargeSplit(lower, after, upper);
    }
    next.ifPresent(value -> undo.budget().hold(priceOf(key) + value.size()));
    Integer old = next.isPresent() ? written.put(key, next.get().size()) : written.remove(key);
    long kept = old == null ? 0 : release(key, old);
    boolean wasInRun = old == null && last.isPresent();
    if (undo.isActive()) {
      undo.add(
          kept,
          () -> {
            putBack.run();
            written.compute(key, (same, present) -> old);
            setRun(key, Tables.after(key), wasInRun ? 1 : 0);
          });
    }
  }

  @Override
  public void cut(Bytes first, Bytes last, List<Records> gone, Runnable putBack) {
    Bytes end = Tables.after(last);
    splitAt(first, true);
    splitAt(end, false);
    Map<Bytes, Run> oldRuns = take(runs.subMap(first, end));
    Map<Bytes, Integer> oldWritten = take(written.subMap(first, end));
    long kept = 0;
    for (Map.Entry<Bytes, Integer> record : oldWritten.entrySet()) {
      kept += release(record.getKey(), record.getValue());
    }
    if (undo.isActive()) {
      undo.add(
          kept,
          () -> {
            putBack.run();
            runs.putAll(oldRuns);
            written.putAll(oldWritten);
          });
    }
  }

  private static <T> Map<Bytes, T> take(SortedMap<Bytes, T> range) {
    Map<Bytes, T> taken = new TreeMap<>(range);
    range.clear();
    return taken;
  }

  /** Splits a run at one end of a cut. The tree has only the records on the other side of it. */
  private void splitAt(Bytes key, boolean isFirst) {
    Map.Entry<Bytes, Run> floor = runs.floorEntry(key);
    if (floor != null && floor.getValue().endsAfter(key)) {
      Run run = floor.getValue();
      long lower =
          isFirst ? rank(key) - rank(floor.getKey()) : run.count() - (rank(run.end()) - rank(key));
      setRun(floor.getKey(), key, lower);
      setRun(key, run.end(), run.count() - lower);
      chargeSplit(lower, key, run.count() - lower);
    }
  }

  private long rank(@Nullable Bytes key) {
    if (key == null) {
      return tables.size(table);
    }
    return key.size() == 0 ? 0 : tables.rank(table, key);
  }

  private void setRun(Bytes from, @Nullable Bytes end, long count) {
    if (count > 0) {
      runs.put(from, new Run(end, count));
    } else {
      runs.remove(from);
    }
  }

  private void chargeSplit(long lower, Bytes key, long upper) {
    if (lower > 0 && upper > 0) {
      undo.budget().hold(priceOf(key));
    }
  }

  /** A written record is gone. Returns the size of its value. */
  private long release(Bytes key, int valueBytes) {
    undo.budget().hold(-priceOf(key) - valueBytes);
    return valueBytes;
  }

  private long priceOf(Bytes key) {
    return (long) undo.prices().heap().record() + key.size();
  }
}
