/**
 * Rebuilds the state of a past moment from a backup directory: a snapshot, and the log after it.
 * {@code restore}, {@code export} and {@code backups} use this package. It writes no file.
 *
 * <ol>
 *   <li>The state is that of the slot that was asked for. If that slot cannot be reached, the
 *       result is a refusal that names the nearest points, never another state.
 *   <li>If a directory has the histories of several stores, the operator names the folder of one.
 *   <li>Each checksum that the log has for a slot is compared with the replayed state.
 * </ol>
 */
@NullMarked
package synod.tools.offline.replay;

import org.jspecify.annotations.NullMarked;
