package synod.store.locks;

import static synod.store.locks.QueueKeys.expiryIn;
import static synod.store.locks.QueueKeys.keyInOrder;
import static synod.store.locks.QueueKeys.numberIn;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Lifetime;
import synod.commands.LockQueues;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * The queues in {@link Table#LOCK_QUEUES}, as the commands of one slot see and change them. A new
 * waiter gets the number after the last one of its queue. {@link QueueKeys} shows the records.
 */
public final class StoredLockQueues implements LockQueues {
  private static final int RECORDS_OF_WAITER = 3;

  private final Tables tables;
  private final LoggedTable table;
  private final QueueKeys keys = new QueueKeys();
  private final long now;
  private final LongConsumer work;
  private final Set<DatabaseKey> due = new LinkedHashSet<>();
  private long countedWork;

  private record Entry(DatabaseKey lock, long number, Waiter waiter) {
    Bytes keyByExpiry() {
      return QueueKeys.byExpiry(lock, number, waiter.expiry().at());
    }
  }

  /**
   * @param now the time of the slot
   * @param work is told the steps of each scan and change
   */
  public StoredLockQueues(Tables tables, Undo undo, long now, LongConsumer work) {
    this.tables = tables;
    this.table = new LoggedTable(tables, Table.LOCK_QUEUES, undo);
    this.now = now;
    this.work = work;
  }

  /** The number of waiters for all locks. Any thread may ask. */
  public static long count(Tables tables) {
    return tables.size(Table.LOCK_QUEUES) / RECORDS_OF_WAITER;
  }

  /** When the next waiter expires, or {@link Lifetime#NEVER}. Any thread may ask. */
  public static long nextExpiry(Tables tables) {
    return count(tables) == 0
        ? Lifetime.NEVER
        : tables.readAtomically(state ->
            new StoredLockQueues(state, new Undo(), 0, steps -> {})
                .firstToExpire()
                .map(QueueKeys::expiryIn)
                .orElse(Lifetime.NEVER));
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return table.digestChange();
  }

  // ---------------------------------------------------------------- one queue

  @Override
  public long join(DatabaseKey lock, Waiter waiter) {
    Optional<Entry> old = find(lock, waiter.owner());
    old.ifPresent(this::remove);
    old.filter(entry -> !isAlive(entry) || !entry.waiter().mode().equals(waiter.mode()))
        .ifPresent(this::unblock);
    long number = old.filter(this::isAlive).map(Entry::number).orElseGet(() -> nextNumber(lock));
    add(new Entry(lock, number, waiter));
    long place = table.rank(keyInOrder(lock, number)) - table.rank(keyInOrder(lock, 0)) + 1;
    countWork();
    return place;
  }

  private long nextNumber(DatabaseKey lock) {
    long end = table.rank(keyInOrder(lock, Long.MAX_VALUE));
    return end == table.rank(keyInOrder(lock, 0)) ? 0 : numberIn(table.keyAt(end - 1)) + 1;
  }

  @Override
  public boolean isWaiting(DatabaseKey lock, Bytes owner) {
    boolean isWaiting = find(lock, owner).filter(this::isAlive).isPresent();
    countWork();
    return isWaiting;
  }

  @Override
  public long length(DatabaseKey lock) {
    return table.rank(keyInOrder(lock, Long.MAX_VALUE)) - table.rank(keyInOrder(lock, 0));
  }

  @Override
  public List<Waiter> waiters(DatabaseKey lock, int count) {
    long first = table.rank(keyInOrder(lock, 0));
    List<Waiter> waiters =
        LongStream.range(first, first + Math.min(count, length(lock)))
            .mapToObj(rank -> read(lock, numberIn(table.keyAt(rank))))
            .filter(this::isAlive)
            .map(Entry::waiter)
            .toList();
    countWork();
    return waiters;
  }

  @Override
  public boolean leave(DatabaseKey lock, Bytes owner) {
    if (table.size() == 0) {
      return false;
    }
    Optional<Entry> entry = find(lock, owner);
    entry.ifPresent(this::end);
    countWork();
    return entry.isPresent();
  }

  @Override
  public Optional<Waiter> dueOwnerOf(DatabaseKey lock) {
    Optional<Waiter> first = first(lock);
    first.ifPresent(waiter -> due.add(lock));
    return first;
  }

  /**
   * The next lock for which {@link #dueOwnerOf} has found a waiter, or whose queue has moved, or
   * whose shared queue has lost a waiter.
   */
  public Optional<DatabaseKey> takeDue() {
    Optional<DatabaseKey> lock = due.stream().findFirst();
    lock.ifPresent(due::remove);
    return lock;
  }

  @Override
  public Optional<Waiter> first(DatabaseKey lock) {
    if (table.size() == 0) {
      return Optional.empty();
    }
    Optional<Entry> first = head(lock);
    while (first.isPresent() && !isAlive(first.get())) {
      end(first.get());
      first = head(lock);
    }
    countWork();
    return first.map(Entry::waiter);
  }

  private Optional<Entry> head(DatabaseKey lock) {
    long rank = table.rank(keyInOrder(lock, 0));
    return rank == table.rank(keyInOrder(lock, Long.MAX_VALUE))
        ? Optional.empty()
        : Optional.of(read(lock, numberIn(table.keyAt(rank))));
  }

  private boolean isAlive(Entry entry) {
    return entry.waiter().expiry().at() >= now;
  }

  // ---------------------------------------------------------------- all queues

  /** Removes the waiter that has expired first. Returns false if none has expired. */
  public boolean removeOneExpired() {
    Optional<Bytes> expired = firstToExpire().filter(key -> expiryIn(key) < now);
    expired.ifPresent(key -> end(entryOf(key)));
    countWork();
    return expired.isPresent();
  }

  /** The key of the earliest record 'e' in all databases. */
  private Optional<Bytes> firstToExpire() {
    Optional<Bytes> first = Optional.empty();
    for (Bytes key : firstOfEachDatabase()) {
      if (first.isEmpty() || expiryIn(key) < expiryIn(first.get())) {
        first = Optional.of(key);
      }
    }
    return first;
  }

  private List<Bytes> firstOfEachDatabase() {
    List<Bytes> keys = new ArrayList<>();
    for (long rank = 0; rank < table.size(); ) {
      Bytes key = table.keyAt(rank);
      keys.add(key);
      rank = rankOf(ByteReader.of(key).readInt() + 1);
    }
    return keys;
  }

  /** Lets each waiter expire later. The last one moves first, so that no rank changes. */
  void postponeAll(long ms) {
    for (Bytes firstKey : firstOfEachDatabase()) {
      int database = ByteReader.of(firstKey).readInt();
      long first = rankOf(database);
      long waiters = (rankOf(database + 1) - first) / RECORDS_OF_WAITER;
      for (long rank = first + waiters - 1; rank >= first; rank--) {
        Entry entry = entryOf(table.keyAt(rank));
        Waiter old = entry.waiter();
        Waiter later = new Waiter(old.owner(), old.expiry().plus(ms), old.mode());
        remove(entry);
        add(new Entry(entry.lock(), entry.number(), later));
        countWork();
      }
    }
  }

  /** Two databases are swapped. The same transaction may have released any of their locks. */
  public void swap(int one, int other) {
    List<Entry> entries = removeAllOf(one);
    entries.addAll(removeAllOf(other));
    for (Entry entry : entries) {
      DatabaseKey old = entry.lock();
      DatabaseKey lock = new DatabaseKey(old.database() == one ? other : one, old.name());
      add(new Entry(lock, entry.number(), entry.waiter()));
      due.add(lock);
    }
    countWork();
  }

  private List<Entry> removeAllOf(int database) {
    List<Entry> entries = new ArrayList<>();
    long first = rankOf(database);
    for (long left = rankOf(database + 1) - first; left > 0; left -= RECORDS_OF_WAITER) {
      Entry entry = entryOf(table.keyAt(first));
      remove(entry);
      entries.add(entry);
    }
    return entries;
  }

  /** The database is flushed. */
  public void dropOf(int database) {
    drop(rankOf(database), rankOf(database + 1));
  }

  /** All databases are flushed. */
  public void dropAll() {
    drop(0, table.size());
  }

  private void drop(long from, long end) {
    if (from < end) {
      table.cut(from, end - from);
    }
    countWork();
  }

  private long rankOf(int database) {
    return table.rank(new ByteWriter(Integer.BYTES).putInt(database).done());
  }

  private void countWork() {
    work.accept(table.work() - countedWork);
    countedWork = table.work();
  }

  // ---------------------------------------------------------------- the records

  /** Most locks have no queue, and need no hash. Both ways are charged the same. */
  private Optional<Entry> find(DatabaseKey lock, Bytes owner) {
    if (!hasQueue(lock)) {
      table.countSearch(0);
      return Optional.empty();
    }
    return table
        .get(keys.byOwner(lock, owner))
        .map(number -> read(lock, ByteReader.longAt(number, 0)));
  }

  private boolean hasQueue(DatabaseKey lock) {
    Bytes prefix = QueueKeys.startOfOwners(lock);
    long rank = tables.rank(Table.LOCK_QUEUES, prefix);
    return rank < table.size() && tables.keyAt(Table.LOCK_QUEUES, rank).startsWith(prefix);
  }

  private Entry entryOf(Bytes keyByExpiry) {
    return read(QueueKeys.lockIn(keyByExpiry), numberIn(keyByExpiry));
  }

  private Entry read(DatabaseKey lock, long number) {
    Bytes record = table.get(keyInOrder(lock, number)).orElseThrow();
    return new Entry(lock, number, QueueKeys.decode(record));
  }

  private void add(Entry entry) {
    Bytes number = new ByteWriter(Long.BYTES).putLong(entry.number()).done();
    table.put(entry.keyByExpiry(), Bytes.EMPTY);
    table.put(keys.byOwner(entry.lock(), entry.waiter().owner()), number);
    table.put(keyInOrder(entry.lock(), entry.number()), QueueKeys.encode(entry.waiter()));
  }

  private void end(Entry entry) {
    remove(entry);
    unblock(entry);
  }

  /** In a shared queue, a waiter may have kept those behind it from keys that are free. */
  private void unblock(Entry former) {
    if (former.waiter().mode().isShared()) {
      due.add(former.lock());
    }
  }

  private void remove(Entry entry) {
    table.delete(entry.keyByExpiry());
    table.delete(keys.byOwner(entry.lock(), entry.waiter().owner()));
    table.delete(keyInOrder(entry.lock(), entry.number()));
  }
}
