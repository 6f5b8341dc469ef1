/**
 * The log on disk. {@link synod.storage.log.Log} writes groups of records into segments, and {@link
 * synod.storage.log.LogReader} reads them when a process starts. {@link
 * synod.storage.log.LogBounds} detects a log that has lost synced records. Only {@code
 * synod.storage} uses this package, and lists its invariants.
 */
@NullMarked
package synod.storage.log;

import org.jspecify.annotations.NullMarked;
