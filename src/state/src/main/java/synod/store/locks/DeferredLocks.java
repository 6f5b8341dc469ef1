package synod.store.locks;

import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The free locks whose hand-over a slot has left to later ones, as one slot sees and changes them.
 * A record of {@link Table#DEFERRED_LOCKS} has the database (4 bytes) and the name as its key, and
 * no value. Commands do not update it, so the lock may have an owner again, or no waiter.
 */
public final class DeferredLocks {
  private static final int MAX_TAKEN_BY_SLOT = 2048;

  private final LoggedTable table;
  private int taken;

  public DeferredLocks(Tables tables, Undo undo) {
    this.table = new LoggedTable(tables, Table.DEFERRED_LOCKS, undo);
  }

  /** Any thread may ask. */
  public static boolean existIn(Tables tables) {
    return tables.size(Table.DEFERRED_LOCKS) > 0;
  }

  public void add(DatabaseKey lock) {
    ByteWriter key = new ByteWriter(Integer.BYTES + lock.name().size());
    table.put(key.putInt(lock.database()).raw(lock.name()).done(), Bytes.EMPTY);
  }

  /** Removes a lock. Empty if there is none, or this slot has used up its quota. */
  public Optional<DatabaseKey> take() {
    if (table.size() == 0 || taken == MAX_TAKEN_BY_SLOT) {
      return Optional.empty();
    }
    taken++;
    Bytes key = table.keyAt(0);
    table.delete(key);
    ByteReader from = ByteReader.of(key);
    return Optional.of(new DatabaseKey(from.readInt(), from.readRest()));
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return table.digestChange();
  }
}
