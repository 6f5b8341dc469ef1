/**
 * The backup directory: snapshots, and the chosen slots between them. {@link
 * synod.backup.BackupDirectory} reads it, and the package {@code writer} keeps it current.
 *
 * <pre>
 *   DIR/CLUSTER-ID/cluster-NAME            empty: the name of the cluster
 *   DIR/CLUSTER-ID/snapshot-SLOT-TIME      the state at one slot, in the format of a backup
 *   DIR/CLUSTER-ID/log-SLOT-WRITER         consecutive slots from this one on, in blocks
 *   DIR/CLUSTER-ID/has-FILE.EXTENT         empty: the receipt for a snapshot or a log file
 *   DIR/CLUSTER-ID/snapshot-WRITER.tmp     a snapshot that is being written
 * </pre>
 *
 * <ol>
 *   <li>A folder holds one history. A cluster never changes the folder of another.
 *   <li>A snapshot is complete and durable before it gets its name.
 *   <li>A log file holds only chosen slots, and only the process that made it appends to it. So
 *       writers need no lock: files may overlap, and then agree.
 *   <li>A crash or a full disk may tear the last block of a file. The blocks before it are valid.
 *   <li>A receipt is made after its file is durable, and removed before it.
 * </ol>
 */
@NullMarked
package synod.backup;

import org.jspecify.annotations.NullMarked;
