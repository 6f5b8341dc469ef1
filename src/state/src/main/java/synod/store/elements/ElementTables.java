package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Prices;
import synod.base.Rules;
import synod.commands.Database.DataType;
import synod.commands.Database.InPlace;
import synod.commands.Slice;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The elements that are not in the record of their key. That record holds the id of its elements,
 * so a key with a million of them is renamed and deleted at once.
 *
 * <pre>
 *   ELEMENTS   id (8 bytes), name              value of a field, or score of a member (8 bytes)
 *              id (8 bytes), place (8)     item of a list
 *   ORDER      id (8 bytes), score (8), member empty; for sorted sets only
 *   RUNS       id (8 bytes), place or id       a run of items or entries
 *   GARBAGE    id (8 bytes), prefix of names   empty: these elements are to be deleted
 * </pre>
 *
 * <p>Each slot deletes some elements whose key is gone, the more the more such keys there are.
 * Since {@link Level#RANKS}, a command that writes elements also deletes twice as many bytes of
 * them, so the tables do not grow while they hold any.
 */
public final class ElementTables {
  private final Prices prices;
  private final boolean hasRanks;
  private final boolean hasOneZero;
  private final boolean packs;
  private final LoggedTable elements;
  private final LoggedTable order;
  private final LoggedTable runs;
  private final LoggedTable garbage;
  private LongConsumer onDiscard = id -> {};

  /** What the slot had written before the present command, in bytes. */
  private long writtenBefore;

  /** The garbage that is still to be deleted for the last command, in bytes. */
  private long owedBytes;

  public ElementTables(Tables tables, Undo undo, Rules rules) {
    this.prices = undo.prices();
    this.hasRanks = rules.usesRanks();
    this.hasOneZero = rules.sharesEdgeCases();
    this.elements = new LoggedTable(tables, Table.ELEMENTS, undo);
    this.order = new LoggedTable(tables, Table.ORDER, undo);
    this.packs = rules.packsCollections();
    this.runs = new LoggedTable(tables, Table.RUNS, undo);
    this.garbage = new LoggedTable(tables, Table.GARBAGE, undo);
  }

  Prices prices() {
    return prices;
  }

  /** Whether the rules of {@link Level#RANKS} hold. */
  boolean hasRanks() {
    return hasRanks;
  }

  /** How many records all scans have visited. */
  public long visited() {
    return elements.visited() + order.visited();
  }

  /** What all operations have cost, in steps of a script. */
  public long work() {
    return elements.work() + order.work() + runs.work();
  }

  /** Charges a search that has passed so many packed elements. */
  void countPassed(int count) {
    runs.countSteps(1 + count / prices.steps().packedPerStep());
  }

  /** The same for a scan, which decodes them. */
  void countVisited(int count) {
    runs.countSteps(prices.steps().visit() * count);
  }

  boolean packs() {
    return packs;
  }

  /** The elements of a key that does not exist. */
  public ElementsInfo empty(DataType type) {
    Form packed = type == DataType.SET ? Form.INTEGERS : Form.PACKED;
    return ElementsInfo.empty(type, packs ? packed : Form.OLD);
  }

  LoggedTable runs() {
    return runs;
  }

  /** The records of one id in the table of elements. */
  LoggedTable elements() {
    return elements;
  }

  /** A sorted set stores the score -0 as 0. */
  boolean hasOneZero() {
    return hasOneZero;
  }

  LoggedTable order() {
    return order;
  }

  static Bytes key(long id, Bytes name) {
    return new ByteWriter(Long.BYTES + name.size()).putLong(id).raw(name).done();
  }

  /** The part of a key after the id; empty if the key belongs to another id. */
  static Optional<Bytes> name(long id, Bytes key) {
    ByteReader from = ByteReader.of(key);
    return from.readLong() == id ? Optional.of(from.readRest()) : Optional.empty();
  }

  /** The memory of the elements with an id. */
  public long footprint(long id) {
    Bytes from = key(id, Bytes.EMPTY);
    Bytes end = key(id + 1, Bytes.EMPTY);
    return elements.footprint(from, end) + order.footprint(from, end) + runs.footprint(from, end);
  }

  /** No key refers to this id any more. */
  public void discard(long id) {
    discard(id, Bytes.EMPTY);
    onDiscard.accept(id);
  }

  /** The same for the elements whose names have this prefix. */
  public void discard(long id, Bytes prefix) {
    garbage.put(key(id, prefix), Bytes.EMPTY);
  }

  /** The listener hears of each id that loses all its elements, even if that is undone later. */
  public void reportDiscardsTo(LongConsumer listener) {
    onDiscard = listener;
  }

  /** Deletes all records of an id at once. They must be few. */
  void delete(long id) {
    for (LoggedTable table : List.of(elements, order)) {
      long first = table.rank(key(id, Bytes.EMPTY));
      long count = table.rank(key(id + 1, Bytes.EMPTY)) - first;
      if (count > 0) {
        table.cut(first, count);
      }
    }
  }

  public boolean isDiscarded(long id) {
    return garbage.get(key(id, Bytes.EMPTY)).isPresent();
  }

  /** The prefixes of those records with this id that are only waiting for their deletion. */
  List<Bytes> discarded(long id) {
    Bytes all = key(id, Bytes.EMPTY);
    return firstKeys(garbage, all, key -> key.startsWith(all), Integer.MAX_VALUE);
  }

  /** {@code waiting}: the size of {@link Table#GARBAGE} before the slot. */
  public void deleteGarbage(long waiting) {
    int left = prices.quotas().garbage() + (int) waiting / prices.quotas().garbageKeysPerExtra();
    for (Bytes prefix : firstKeys(garbage, Bytes.EMPTY, key -> true, left)) {
      left -= 1 + deleteFrom(elements, prefix, left);
      left -= deleteFrom(order, prefix, left);
      left -= deleteFrom(runs, prefix, left);
      if (left <= 0) {
        return;
      }
      garbage.delete(prefix);
    }
  }

  /** Deletes garbage for what the last command has written. Runs between commands. */
  public void deleteGarbageForWrites() {
    long written = elements.written() + order.written() + runs.written();
    owedBytes = hasRanks ? prices.quotas().garbagePerWritten() * (written - writtenBefore) : 0;
    writtenBefore = written;
    while (owedBytes > 0 && garbage.size() > 0) {
      Bytes prefix = garbage.keyAt(0);
      if (cutOwed(elements, prefix) && cutOwed(order, prefix) && cutOwed(runs, prefix)) {
        garbage.delete(prefix);
      }
    }
  }

  /** Deletes the elements with a prefix while bytes are owed. Returns whether all are gone. */
  private boolean cutOwed(LoggedTable table, Bytes prefix) {
    Slice[] last = {Slice.EMPTY};
    int[] records = {0};
    scanGarbage(
        table,
        prefix,
        (name, value) -> {
          if (owedBytes <= 0) {
            return false;
          }
          last[0] = name; // stays valid until the table changes
          records[0]++;
          owedBytes -= Long.BYTES + name.size() + value.size() + Tables.RECORD_OVERHEAD;
          return true;
        });
    if (records[0] > 0) {
      table.cut(prefix, key(ByteReader.longAt(prefix, 0), last[0].bytes()));
    }
    return owedBytes > 0;
  }

  /** Deletes some elements with a prefix, and returns for how many they count. */
  private int deleteFrom(LoggedTable table, Bytes prefix, int most) {
    if (most <= 0) {
      return 0;
    }
    boolean isWholeId = prefix.size() == Long.BYTES;
    OptionalInt cut = packs && isWholeId ? cutUnseen(table, prefix, most) : OptionalInt.empty();
    return cut.orElseGet(() -> deleteScanned(table, prefix, most));
  }

  /** Cuts the first records of an id without a scan, unless they are large. Returns how many. */
  private OptionalInt cutUnseen(LoggedTable table, Bytes id, int most) {
    long first = table.rank(id);
    Bytes end = key(ByteReader.longAt(id, 0) + 1, Bytes.EMPTY);
    int count = (int) Math.min(most, table.rank(end) - first);
    if (count > 0) {
      Bytes last = table.keyAt(first + count - 1);
      long maxBytes = (long) count * prices.quotas().garbageNameBytes();
      if (table.footprint(id, Tables.after(last)) > maxBytes) {
        return OptionalInt.empty();
      }
      table.cut(id, last);
    }
    return OptionalInt.of(count);
  }

  private int deleteScanned(LoggedTable table, Bytes prefix, int most) {
    List<Slice> names = new ArrayList<>(); // stay valid until the table changes
    int nameBytes = prices.quotas().garbageNameBytes();
    int[] count = {0};
    scanGarbage(
        table,
        prefix,
        (name, value) -> {
          names.add(name);
          count[0] += 1 + (hasRanks ? (Long.BYTES + name.size()) / nameBytes : 0);
          return count[0] < most;
        });
    long id = ByteReader.longAt(prefix, 0);
    if (packs && !names.isEmpty()) {
      table.cut(prefix, key(id, names.getLast().bytes()));
    } else {
      names.stream().map(name -> key(id, name.bytes())).toList().forEach(table::delete);
    }
    return count[0];
  }

  /** Visits the records with a prefix. The visitor gets their names without the id. */
  private static void scanGarbage(LoggedTable table, Bytes prefix, InPlace visitor) {
    Bytes start = Slice.of(prefix).skip(Long.BYTES).bytes();
    table.scanInPlace(
        prefix, false, (name, value) -> name.startsWith(start) && visitor.visit(name, value));
  }

  private static List<Bytes> firstKeys(
      LoggedTable table, Bytes from, Predicate<Bytes> isWanted, int count) {
    List<Bytes> keys = new ArrayList<>();
    table.scan(from, (key, value) -> isWanted.test(key) && keys.add(key) && keys.size() < count);
    return keys;
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return elements.digestChange() + runs.digestChange();
  }
}
