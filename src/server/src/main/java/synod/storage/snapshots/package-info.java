/**
 * Snapshots on disk: when a replica makes one, and how it writes, verifies, receives and loads it.
 * A snapshot gets its name only when it is durable and was read back.
 */
@NullMarked
package synod.storage.snapshots;

import org.jspecify.annotations.NullMarked;
