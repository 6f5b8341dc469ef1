/**
 * Watches the memory and the disk of a replica, and refuses commands before they reach the log if
 * these are short. Nothing here decides what a slot does: each replica judges only for its own
 * clients.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Writes of more than 4 KiB in transit to a full store ({@code LargeWriteQuota}). Bound: 8
 *       MiB at once, and about 1 MiB a second. At the bound: {@code OOM}.
 * </ul>
 */
@NullMarked
package synod.replica.resources;

import org.jspecify.annotations.NullMarked;
