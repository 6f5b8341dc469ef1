package synod.store.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.LockGrants;
import synod.commands.LockMode;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.tables.LoggedTable;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;

/**
 * The grants in {@link Table#LOCK_GRANTS}, as the commands of one slot see and change them.
 *
 * <pre>
 *   key                                                           value
 *   database, length, name of the lock, length, rest of the key   fencing token
 * </pre>
 *
 * <p>Database and lengths have 4 bytes. So the grants of a lock follow each other, and permits are
 * in the order of their numbers. A record counts only while its key is a lock with that token. It
 * is removed after the command that has deleted the key.
 */
final class StoredGrants implements LockGrants {
  private final Keyspace keys;
  private final LoggedTable table;

  /** The number of the slot's changes that have been searched for ended grants. */
  private int searched;

  private long countedWork;

  StoredGrants(Keyspace keys) {
    this.keys = keys;
    this.table = new LoggedTable(keys.tables(), Table.LOCK_GRANTS, keys.undo());
  }

  /** What the changes so far add to the digest. */
  long digestChange() {
    return table.digestChange();
  }

  // ---------------------------------------------------------------- one lock

  @Override
  public void add(Bytes key) {
    if (keys.rules().indexesGrants()) {
      table.put(recordOf(selected(), key).orElseThrow(), tokenOf(selected(), key));
      countWork();
    }
  }

  @Override
  public boolean contains(Bytes key) {
    if (table.size() == 0) {
      return false;
    }
    Optional<Bytes> token = recordOf(selected(), key).flatMap(table::get);
    countWork();
    return token.isPresent() && token.get().equals(tokenOf(selected(), key));
  }

  @Override
  public long maxCount(Bytes lock) {
    if (table.size() == 0) {
      return 0;
    }
    Bytes end = startOf(selected(), lock, Integer.BYTES).putInt(Integer.MAX_VALUE).done();
    long count = table.rank(end) - table.rank(startOf(selected(), lock, 0).done());
    countWork();
    return count;
  }

  @Override
  public void scan(Bytes lock, int skippedPermits, Predicate<Bytes> visitor) {
    if (table.size() == 0) {
      return;
    }
    int database = selected();
    Bytes prefix = startOf(database, lock, 0).done();
    table.scan(
        recordOf(database, LockMode.permit(lock, skippedPermits + 1)).orElseThrow(),
        (record, token) -> {
          if (!record.startsWith(prefix)) {
            return false;
          }
          Bytes key = keyIn(record);
          return !token.equals(tokenOf(database, key)) || visitor.test(key);
        });
    countWork();
  }

  /** Empty unless the key is a lock. */
  private Bytes tokenOf(int database, Bytes name) {
    keys.addWork(keys.prices().steps().search());
    StagedKey key = keys.databases().of(database).peek(name);
    return key.isLock()
        ? new ByteWriter(Long.BYTES).putLong(StoredValue.token(key.header().head())).done()
        : Bytes.EMPTY;
  }

  // ---------------------------------------------------------------- all locks

  /** Removes the records of the keys that have ended since the last call. No command may run. */
  void removeEnded() {
    List<KeyChange> changes = keys.events().changes();
    for (; searched < changes.size(); searched++) {
      KeyChange change = changes.get(searched);
      if (!change.isOfAllKeys() && !change.record().isPresent()) {
        recordOf(change.database(), change.key()).ifPresent(this::removeIfEnded);
      }
    }
    countWork();
  }

  private void removeIfEnded(Bytes record) {
    if (table.get(record).filter(token -> !isValid(record, token)).isPresent()) {
      table.delete(record);
    }
  }

  private boolean isValid(Bytes record, Bytes token) {
    return token.equals(tokenOf(ByteReader.of(record).readInt(), keyIn(record)));
  }

  /** Two databases are about to be swapped. */
  void swap(int one, int other) {
    List<Runnable> moves = new ArrayList<>();
    for (int database : List.of(one, other)) {
      int target = database == one ? other : one;
      for (long rank = rankOf(database), end = rankOf(database + 1); rank < end; rank++) {
        Bytes record = table.keyAt(rank);
        Bytes token = table.get(record).orElseThrow();
        if (isValid(record, token)) {
          moves.add(() -> table.put(recordOf(target, keyIn(record)).orElseThrow(), token));
        }
      }
      dropOf(database);
    }
    moves.forEach(Runnable::run);
    countWork();
  }

  /** The database is flushed. */
  void dropOf(int database) {
    drop(rankOf(database), rankOf(database + 1));
  }

  /** All databases are flushed. */
  void dropAll() {
    drop(0, table.size());
  }

  private void drop(long from, long end) {
    if (from < end) {
      table.cut(from, end - from);
    }
    countWork();
  }

  private void countWork() {
    keys.addWork(table.work() - countedWork);
    countedWork = table.work();
  }

  // ---------------------------------------------------------------- the records

  private int selected() {
    return keys.databases().selected();
  }

  private long rankOf(int database) {
    return table.rank(new ByteWriter(Integer.BYTES).putInt(database).done());
  }

  /** {@code more}: the bytes that follow the name. */
  private static ByteWriter startOf(int database, Bytes lock, int more) {
    return new ByteWriter(2 * Integer.BYTES + lock.size() + more)
        .putInt(database)
        .putInt(lock.size())
        .raw(lock);
  }

  /** Empty if no shared lock can have this key. */
  private static Optional<Bytes> recordOf(int database, Bytes key) {
    return LockMode.sharedLockOf(key)
        .map(lock -> {
          Bytes rest = ByteReader.of(key.array(), lock.size(), key.size()).readRest();
          return startOf(database, lock, Integer.BYTES + rest.size())
              .putInt(rest.size())
              .raw(rest)
              .done();
        });
  }

  private static Bytes keyIn(Bytes record) {
    int start = 2 * Integer.BYTES;
    int end = start + ByteReader.of(record.array(), Integer.BYTES, start).readInt();
    return new ByteWriter(record.size() - 3 * Integer.BYTES)
        .raw(ByteReader.of(record.array(), start, end).readRest())
        .raw(ByteReader.of(record.array(), end + Integer.BYTES, record.size()).readRest())
        .done();
  }
}
