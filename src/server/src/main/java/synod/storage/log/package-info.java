/**
 * The log on disk. {@link synod.storage.log.Log} writes groups of records into segments, and {@link
 * synod.storage.log.LogReader} reads them when a process starts. {@link
 * synod.storage.log.LogBounds} detects a log that has lost synced records. {@code synod.storage}
 * uses this package, and lists its invariants. Beyond it, only the recovery of stopped replicas
 * reads a log.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Unsynced records of the learner ({@code Log}). Bound: 32 MiB, with the acceptor's. At the
 *       bound: the learner applies only what the acceptor has on disk.
 * </ul>
 */
@NullMarked
package synod.storage.log;

import org.jspecify.annotations.NullMarked;
