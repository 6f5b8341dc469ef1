/**
 * The command {@code recover}: makes a new cluster from the data directories of stopped replicas.
 * This package has the command line and the report. {@link
 * synod.tools.offline.directories.Recovery} finds the state, and {@link
 * synod.tools.offline.directories.DirectorySwap} puts it in place.
 *
 * <ol>
 *   <li>It takes the newest of all that it can see: data directories, and backups.
 *   <li>The members of the new cluster are those of the configuration file.
 *   <li>It has a new cluster id, so replicas of the old one cannot take part in it.
 *   <li>It continues above all slots of the old one, as after a restore, so fencing tokens rise.
 *   <li>No old file is changed or deleted. The command may be interrupted, and repeated.
 * </ol>
 */
@NullMarked
package synod.tools.offline.recover;

import org.jspecify.annotations.NullMarked;
