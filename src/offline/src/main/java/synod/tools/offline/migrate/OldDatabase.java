package synod.tools.offline.migrate;

import java.nio.file.Path;
import java.util.List;

/** A RocksDB database, open to read. */
public interface OldDatabase extends StateImport.Source, AutoCloseable {

  @Override
  void close();

  /** Opens databases. */
  interface Opener {
    /**
     * Opens a database without a change to its files.
     *
     * @param tables the column families that are read later
     * @throws synod.base.StoreException if it is damaged
     */
    OldDatabase open(Path path, List<String> tables);
  }
}
