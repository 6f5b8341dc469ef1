package synod.store.keys;

import java.util.Optional;
import synod.base.Bytes;
import synod.base.Prices;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.Hash64;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * Versions for missing keys that clients watch, in {@link Table#WATCHED}. A key loses this version
 * when it is created, so {@code EXEC} notices a key that was created and deleted again.
 *
 * <pre>
 *   'k', hash of database and name   version, age
 *   'o', age, hash                   nothing
 * </pre>
 *
 * <p>The age is the version of the last {@code WATCH}. The log does not know when a client stops
 * watching, so the oldest records are evicted for new ones. A lost record or a collision of hashes
 * can only make a transaction fail, and its client tries again.
 */
final class MissingKeys {
  private static final Bytes BY_AGE = Bytes.utf8("o");

  private final LoggedTable table;
  private final Prices prices;

  MissingKeys(Tables tables, Undo undo) {
    this.table = new LoggedTable(tables, Table.WATCHED, undo);
    this.prices = undo.prices();
  }

  /**
   * Starts or renews the watch of a missing key, and returns the key's version. A key that has no
   * version yet gets {@code now}, the version of the current command.
   */
  long watch(int database, Bytes name, long now) {
    long hash = Hash64.mix(database, name);
    long version = remove(hash).orElse(now);
    if (table.size() >= 2L * prices.quotas().missingKeys()) {
      ByteReader oldest = ByteReader.of(table.keyAt(table.rank(BY_AGE)));
      oldest.readByte();
      oldest.readLong();
      remove(oldest.readLong());
    }
    table.put(byKey(hash), new ByteWriter(2 * Long.BYTES).putLong(version).putLong(now).done());
    table.put(byAge(now, hash), Bytes.EMPTY);
    return version;
  }

  /** Returns the version of a missing key, or 0 if it is not watched. */
  long version(int database, Bytes name) {
    Optional<Bytes> record = table.get(byKey(Hash64.mix(database, name)));
    return record.map(bytes -> ByteReader.of(bytes).readLong()).orElse(0L);
  }

  /** Drops the version of a key that is being created or deleted. */
  void forget(int database, Bytes name) {
    remove(Hash64.mix(database, name));
  }

  /** Deletes both records of a key, and returns the version that it had. */
  private Optional<Long> remove(long hash) {
    Optional<Bytes> found = table.get(byKey(hash));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ByteReader record = ByteReader.of(found.get());
    long version = record.readLong();
    table.delete(byKey(hash));
    table.delete(byAge(record.readLong(), hash));
    return Optional.of(version);
  }

  private static Bytes byKey(long hash) {
    return new ByteWriter(1 + Long.BYTES).putByte('k').putLong(hash).done();
  }

  private static Bytes byAge(long age, long hash) {
    return new ByteWriter(1 + 2 * Long.BYTES).raw(BY_AGE).putLong(age).putLong(hash).done();
  }

  long work() {
    return table.work();
  }

  /** Returns the amount that the changes so far add to the digest of the state. */
  long digestChange() {
    return table.digestChange();
  }
}
