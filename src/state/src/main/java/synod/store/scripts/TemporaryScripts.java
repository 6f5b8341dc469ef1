package synod.store.scripts;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import synod.base.Bytes;
import synod.store.tables.LoggedTable;

/**
 * An index of the temporary scripts, which {@code EVAL} has stored and which may be evicted. It
 * outlives the slots, so that a new script does not cost a scan of all loaded scripts.
 *
 * <p>The index is local to one replica and changes no result:
 *
 * <ol>
 *   <li>It holds a superset of the hashes of the temporary scripts. Each use checks them against
 *       the table, and no command is charged for that.
 *   <li>It is built and pruned only before a slot's first change of the table. An undo cannot go
 *       back further, so each script that an undo restores is still in the index.
 *   <li>It belongs to one state, and to the thread that applies slots to it. A state that is
 *       loaded, repaired or copied gets a new index.
 * </ol>
 */
public final class TemporaryScripts {
  /** A search in the table takes about as long as this many visits of a scan. */
  private static final int VISITS_PER_SEARCH = 4;

  private final Set<Bytes> hashes = new TreeSet<>();
  private boolean isBuilt;
  private int sizeAfterPruning;

  /**
   * Builds the index, or prunes it if it has grown by an eighth. The slot must not have added or
   * deleted a script yet.
   */
  void beforeFirstChange(LoggedTable table) {
    if (!isBuilt) {
      scan(table, (hash, record) -> hashes.add(hash));
      isBuilt = true;
      sizeAfterPruning = hashes.size();
    } else if (hashes.size() > sizeAfterPruning + sizeAfterPruning / 8) {
      hashes.removeIf(hash -> table.get(hash).filter(StoredScripts::isTemporary).isEmpty());
      sizeAfterPruning = hashes.size();
    }
  }

  void add(Bytes hash) {
    hashes.add(hash);
  }

  /**
   * Visits the hash and the record of each temporary script. It scans the table if that is faster.
   */
  void forEach(LoggedTable table, BiConsumer<Bytes, Bytes> visitor) {
    if (table.size() <= (long) VISITS_PER_SEARCH * hashes.size()) {
      scan(table, visitor);
      return;
    }
    for (Bytes hash : hashes) {
      table
          .get(hash)
          .filter(StoredScripts::isTemporary)
          .ifPresent(record -> visitor.accept(hash, record));
    }
  }

  private static void scan(LoggedTable table, BiConsumer<Bytes, Bytes> visitor) {
    table.scan(
        Bytes.EMPTY,
        (hash, record) -> {
          if (StoredScripts.isTemporary(record)) {
            visitor.accept(hash, record);
          }
          return true;
        });
  }
}
