package synod.store.keys;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database.Names;
import synod.store.tables.Space;
import synod.store.tables.StagedTable;
import synod.store.tables.Tables.Visitor;

/**
 * The stored keys and those that a slot has changed, in one order. A slot keeps its keys unsorted,
 * since few commands need an order. Each use sorts in the keys that have changed since the last.
 */
final class KeyOrder implements Names {
  private final Keyspace keys;
  private final StagedSpace staged;
  private final Space space;
  private final StagedTable records;
  private Set<StagedKey> unsorted = new LinkedHashSet<>();

  KeyOrder(StagedSpace staged, StagedTable records) {
    this.keys = staged.slot();
    this.staged = staged;
    this.space = staged.space();
    this.records = records;
  }

  void changed(StagedKey key) {
    unsorted.add(key);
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

  private long rankOfFirst(StagedTable table) {
    return space.isFirst() ? 0 : table.rank(space.stored(Bytes.EMPTY));
  }

  @Override
  public void scanNames(Bytes from, Predicate<Bytes> visitor) {
    staged.scan(from, key -> visitor.test(key.name()));
  }

  /** Visits the records from this name on, also those that have expired. */
  void scan(Bytes from, Visitor visitor) {
    long before = work();
    use(
        table -> {
          table.scan(
              space.stored(from),
              (key, record) -> {
                keys.expectWork(work() - before);
                return space.holds(key) && visitor.visit(space.nameOf(key), record);
              });
          return table;
        });
  }

  /** Brings the order up to date, and charges the slot for that and for the use. */
  private <T> T use(Function<StagedTable, T> use) {
    long before = work();
    if (!unsorted.isEmpty()) {
      unsorted.forEach(this::sortIn);
      unsorted = new LinkedHashSet<>();
    }
    try {
      T result = use.apply(records);
      keys.addWork(work() - before);
      return result;
    } catch (CommandError refusal) {
      // A script could otherwise repeat a scan that ends in an error without paying for it.
      keys.addWork(keys.rules().chargesForActualWork() ? work() - before : 0);
      throw refusal;
    }
  }

  private void sortIn(StagedKey key) {
    Bytes stored = space.stored(key.name());
    key.header()
        .ifPresentOrElse(record -> records.put(stored, record), () -> records.delete(stored));
  }

  private long work() {
    return keys.rules().chargesForCopies() ? records.work() : records.visited();
  }
}
