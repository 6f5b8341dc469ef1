/**
 * Makes the data directories of a new cluster: from a backup ({@link
 * synod.tools.offline.directories.BackupRestore}), or from the directories of stopped replicas
 * ({@link synod.tools.offline.directories.Recovery}). {@link
 * synod.tools.offline.directories.DirectorySwap} puts them in place. The offline tools and the
 * export of a backup use this package.
 */
@NullMarked
package synod.tools.offline.directories;

import org.jspecify.annotations.NullMarked;
