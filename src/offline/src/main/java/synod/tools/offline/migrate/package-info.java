/**
 * Turns data of commit d908e0a into today's format. That version kept each data directory in two
 * RocksDB databases. The server has no RocksDB, so {@code src/offline/rocksdb} opens them, and
 * passes them in as {@link synod.tools.offline.migrate.OldDatabase}.
 *
 * <pre>
 *   data directories     OldDirectory     the identity, the bounds and the log of each
 *         |
 *   the newest state     StateImport      its tables
 *         |
 *   the slots after it   ChosenSlots      phase 1 of Paxos over the logs, applied by today's rules
 *         |
 *   a backup             Migration        today's format
 *         |
 *   new directories      Replacement      take the places of the old ones, which are kept
 * </pre>
 *
 * <ol>
 *   <li>No file of an old directory is changed.
 *   <li>Every slot that may have been chosen is applied. A write that was acknowledged is in one of
 *       them.
 *   <li>The command may be interrupted at any time, and repeated.
 * </ol>
 */
@NullMarked
package synod.tools.offline.migrate;

import org.jspecify.annotations.NullMarked;
