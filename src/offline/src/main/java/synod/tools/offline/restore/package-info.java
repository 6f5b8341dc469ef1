/**
 * The command {@code restore}: makes the data directories of a new cluster from a backup.
 *
 * <ol>
 *   <li>It writes only to empty directories, and only while no replica runs on them.
 *   <li>The new cluster has a new id. Further machines get it only from the first one.
 *   <li>The command may be interrupted, and repeated. No replica starts in between.
 * </ol>
 */
@NullMarked
package synod.tools.offline.restore;

import org.jspecify.annotations.NullMarked;
