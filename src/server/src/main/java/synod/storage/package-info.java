/**
 * The data directory of a replica: one log on disk, and snapshots of the state in memory. The
 * replica package opens and closes {@link synod.storage.DataDirectory}. The offline tools read a
 * directory through {@link synod.storage.DirectoryContent}.
 *
 * <ol>
 *   <li>A directory belongs to one replica of one cluster. One process at a time has it open.
 *   <li>After a crash the log is the log as it was at one moment. Its groups of records are
 *       numbered, and each has a checksum ({@link synod.storage.log.RecordGroup}).
 *   <li>A new process loads the newest snapshot and applies the applied slots of the log after it.
 *       It does not apply slots that were only accepted.
 *   <li>A snapshot is durable, and was read back and verified, before it gets its name.
 *   <li>The log keeps every slot that the newest snapshot lacks.
 *   <li>{@link synod.storage.log.LogBounds} detects a log that has lost synced records. The
 *       acceptor then does not vote. Synod refuses to open a log or a snapshot that is damaged.
 *   <li>After a failed write or sync every further call fails, and the process ends ({@link
 *       synod.storage.files.FailureLatch}).
 *   <li>No sync begins while the directory is not at its path ({@link
 *       synod.storage.DirectoryWatch}).
 * </ol>
 *
 * <pre>
 *   DATA/identity               text: cluster, replica, members, and the processes so far
 *   DATA/lock                   locked by the process that has the directory open
 *   DATA/fence.1, fence.2       two copies: the status of the acceptor, and the bounds of the log
 *   DATA/log/N                  segments of the log, 16 digits each
 *   DATA/snapshots/SLOT-ID      the state at one slot
 *   DATA/incoming/SLOT-ID-BYTES the snapshot that a peer is sending
 *   DATA/reserve                space that is released when the disk is full
 * </pre>
 *
 * <p>{@code docs/operate/recovery.md#the-data-directory} tells the operator how to handle damage.
 */
@NullMarked
package synod.storage;

import org.jspecify.annotations.NullMarked;
