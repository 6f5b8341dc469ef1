/**
 * Keeps a backup directory current. The replica package starts a {@link
 * synod.backup.writer.BackupThread}, which runs a pass of the {@link
 * synod.backup.writer.BackupWriter} each second.
 *
 * <ol>
 *   <li>Only that thread touches the directory, and no other thread waits for it.
 *   <li>Nothing queues for it: it reads applied slots from the log of the replica, and snapshots
 *       from the data directory.
 *   <li>Replicas exchange no messages about backups. Each decides by what it sees in the directory.
 * </ol>
 */
@NullMarked
package synod.backup.writer;

import org.jspecify.annotations.NullMarked;
