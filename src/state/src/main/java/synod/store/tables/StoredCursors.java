package synod.store.tables;

import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import synod.base.Bytes;
import synod.commands.Database.Cursors;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * The names behind the newest cursors of scripts and transactions, in {@link Table#CURSORS}. All
 * replicas must give these the same reply, so the memory of one replica cannot help them.
 *
 * <pre>
 *   'c', cursor        age, name
 *   'o', age, cursor   nothing
 * </pre>
 *
 * <p>The age is the version of the command that has made the cursor. New records evict the oldest
 * ones. A lost record costs a search, or at worst a second pass.
 */
public final class StoredCursors implements Cursors {
  private static final Bytes BY_AGE = Bytes.utf8("o");

  private final LoggedTable table;
  private final Undo undo;
  private final LongSupplier version;
  private final LongConsumer pay;

  /** {@code version}: of the present command. {@code pay} receives the steps of each use. */
  public StoredCursors(Tables tables, Undo undo, LongSupplier version, LongConsumer pay) {
    this.table = new LoggedTable(tables, Table.CURSORS, undo);
    this.undo = undo;
    this.version = version;
    this.pay = pay;
  }

  /** For a read: it finds the stored cursors too, and keeps its own at its replica. */
  public static Cursors beside(Cursors ofReplica, Tables tables) {
    return new Cursors() {
      @Override
      public Optional<Bytes> find(long cursor) {
        return ofReplica
            .find(cursor)
            .or(() -> tables.get(Table.CURSORS, byCursor(cursor)).map(StoredCursors::nameIn));
      }

      @Override
      public void remember(long cursor, Bytes name) {
        ofReplica.remember(cursor, name);
      }
    };
  }

  /** A script that scans in a loop leaves one record at most, and so evicts no others. */
  @Override
  public Optional<Bytes> find(long cursor) {
    long before = table.work();
    Optional<Bytes> record = table.get(byCursor(cursor));
    if (record.isPresent() && ageIn(record.get()) == version.getAsLong()) {
      remove(version.getAsLong(), cursor);
    }
    pay.accept(table.work() - before);
    return record.map(StoredCursors::nameIn);
  }

  @Override
  public void remember(long cursor, Bytes name) {
    if (name.size() > undo.prices().quotas().cursorNameBytes()) {
      return;
    }
    long before = table.work();
    table.get(byCursor(cursor)).ifPresent(record -> remove(ageIn(record), cursor));
    if (table.size() >= 2L * undo.prices().quotas().cursors()) {
      ByteReader oldest = ByteReader.of(table.keyAt(table.rank(BY_AGE)));
      oldest.readByte();
      remove(oldest.readLong(), oldest.readLong());
    }
    long age = version.getAsLong();
    table.put(
        byCursor(cursor), new ByteWriter(Long.BYTES + name.size()).putLong(age).raw(name).done());
    table.put(byAge(age, cursor), Bytes.EMPTY);
    pay.accept(table.work() - before);
  }

  private void remove(long age, long cursor) {
    table.delete(byCursor(cursor));
    table.delete(byAge(age, cursor));
  }

  private static long ageIn(Bytes record) {
    return ByteReader.of(record).readLong();
  }

  private static Bytes nameIn(Bytes record) {
    return ByteReader.of(record.array(), Long.BYTES, record.size()).readRest();
  }

  private static Bytes byCursor(long cursor) {
    return new ByteWriter(1 + Long.BYTES).putByte('c').putLong(cursor).done();
  }

  private static Bytes byAge(long age, long cursor) {
    return new ByteWriter(1 + 2 * Long.BYTES).raw(BY_AGE).putLong(age).putLong(cursor).done();
  }

  /** What the changes so far add to the digest. */
  public long digestChange() {
    return table.digestChange();
  }
}
