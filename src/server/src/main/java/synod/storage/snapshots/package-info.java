/**
 * Snapshots on disk: when a replica makes one, and how it writes, verifies, receives and loads it.
 * A snapshot gets its name only when it is durable and was read back.
 *
 * <p>A replica that receives a snapshot holds only one state in memory. It first verifies the whole
 * file and makes it durable. Then it gives up its keys, and loads those of the snapshot in the
 * background. Meanwhile its acceptor votes and its users can log in, but it applies no slot. A
 * crash at any moment leaves the old state or the new one.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Unwritten pieces of an incoming snapshot ({@code IncomingSnapshot}). Bound: 8 MiB. At the
 *       bound: they are dropped, and requested again.
 * </ul>
 */
@NullMarked
package synod.storage.snapshots;

import org.jspecify.annotations.NullMarked;
