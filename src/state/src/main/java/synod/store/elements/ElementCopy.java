package synod.store.elements;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.commands.WorkLimit;
import synod.store.tables.LoggedTable;
import synod.store.tables.NewRecords;

/** Copies the records of a value's elements to another id, whatever its type is. */
public final class ElementCopy {
  /** The limit of steps is checked for each part of this many bytes. */
  private static final int PART_BYTES = 256 << 10;

  private final ElementTables tables;
  private final long from;
  private final long to;
  private final WorkLimit limit;

  /** A stream leaves the records of a deleted group to later slots. */
  private final NavigableSet<Bytes> discarded = new TreeSet<>();

  public ElementCopy(ElementTables tables, WorkLimit limit, long from, long to) {
    this.tables = tables;
    this.from = from;
    this.to = to;
    this.limit = limit;
  }

  public void run() {
    for (Bytes prefix : tables.discarded(from)) {
      if (!isDiscarded(prefix)) {
        discarded.add(prefix);
      }
    }
    for (LoggedTable table : List.of(tables.elements(), tables.order(), tables.runs())) {
      if (tables.packs()) {
        copyAsLeaves(table);
      } else {
        copyEach(table);
      }
    }
  }

  /** No prefix in the set begins with another one, so only the nearest can match. */
  private boolean isDiscarded(Bytes key) {
    Bytes prefix = discarded.floor(key);
    return prefix != null && key.startsWith(prefix);
  }

  private void copyAsLeaves(LoggedTable table) {
    NewRecords copies = new NewRecords(table, to);
    int overhead = tables.prices().heap().element();
    long[] unchecked = {0};
    table.scanInPlace(
        ElementTables.key(from, Bytes.EMPTY),
        false,
        (name, value) -> {
          if (discarded.isEmpty() || !isDiscarded(ElementTables.key(from, name.bytes()))) {
            copies.add(name, value);
          }
          unchecked[0] += (long) overhead + name.size() + value.size();
          if (unchecked[0] >= PART_BYTES) {
            unchecked[0] = 0;
            limit.check();
          }
          return true;
        });
    limit.check();
    copies.store();
  }

  /** Below level 14. A table must not change during a scan, so the records are read in parts. */
  private void copyEach(LoggedTable table) {
    List<Map.Entry<Bytes, Bytes>> part = partFrom(ElementTables.key(from, Bytes.EMPTY), table);
    while (!part.isEmpty()) {
      limit.spend((long) limit.prices().steps().copiedElement() * part.size());
      for (Map.Entry<Bytes, Bytes> record : part) {
        if (!isDiscarded(record.getKey())) {
          Bytes name = ElementTables.name(from, record.getKey()).orElseThrow();
          table.put(ElementTables.key(to, name), record.getValue());
        }
      }
      Bytes last = part.getLast().getKey();
      part = partFrom(Bytes.of(Arrays.copyOf(last.array(), last.size() + 1)), table);
    }
  }

  private List<Map.Entry<Bytes, Bytes>> partFrom(Bytes first, LoggedTable table) {
    Bytes all = ElementTables.key(from, Bytes.EMPTY);
    List<Map.Entry<Bytes, Bytes>> part = new ArrayList<>();
    long[] bytes = {0};
    table.scan(
        first,
        (key, value) -> {
          bytes[0] += tables.prices().heap().element() + key.size() + value.size();
          return key.startsWith(all) && part.add(Map.entry(key, value)) && bytes[0] < PART_BYTES;
        });
    return part;
  }
}
