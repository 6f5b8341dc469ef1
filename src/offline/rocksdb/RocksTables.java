import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.store.tables.Tables;
import synod.tools.offline.migrate.Migration;
import synod.tools.offline.migrate.OldDatabase;

/** Runs {@link Migration} with RocksDB, which {@code src/offline/rocksdb/pom.xml} fetches. */
final class RocksTables implements OldDatabase {
  private final Path path;
  private final List<String> names;
  private final List<ColumnFamilyHandle> families = new ArrayList<>();
  private final DBOptions options;
  private final RocksDB database;

  public static void main(String[] arguments) {
    RocksDB.loadLibrary();
    Migration.main(arguments, RocksTables::new);
  }

  /**
   * Opens the database as commit d908e0a did: a torn end of its log is what a crash leaves, and an
   * error before the end is damage.
   */
  private RocksTables(Path path, List<String> names) {
    this.path = path;
    this.names = names;
    this.options =
        new DBOptions()
            .setParanoidChecks(true)
            .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
    List<ColumnFamilyDescriptor> descriptors =
        names.stream()
            .map(name -> new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8)))
            .toList();
    try {
      this.database = RocksDB.openReadOnly(options, path.toString(), descriptors, families);
    } catch (RocksDBException e) {
      options.close();
      throw failure(e);
    }
  }

  @Override
  public void scan(String table, Bytes from, Tables.Visitor visitor) {
    try (RocksIterator at = database.newIterator(families.get(names.indexOf(table)))) {
      boolean more = true;
      for (at.seek(from.array()); more && at.isValid(); at.next()) {
        more = visitor.visit(Bytes.of(at.key()), Bytes.of(at.value()));
      }
      at.status();
    } catch (RocksDBException e) {
      throw failure(e);
    }
  }

  private StoreException failure(RocksDBException e) {
    return new StoreException("cannot read " + path + ": " + e.getMessage(), e);
  }

  @Override
  public void close() {
    families.forEach(ColumnFamilyHandle::close);
    database.close();
    options.close();
  }
}
