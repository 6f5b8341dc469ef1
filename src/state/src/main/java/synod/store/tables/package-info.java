/**
 * The state in memory: ordered tables of bytes, of which a reader can have an unchanging copy while
 * the next slot changes them. {@link synod.store.tables.Tables} is the way in.
 *
 * <p>The package knows no command. It has two ways to keep an older version of the state:
 *
 * <ol>
 *   <li>A slot changes the trees in place, and {@link synod.store.tables.Undo} logs what a command
 *       that fails has to put back.
 *   <li>A frozen tree shares its nodes with the present one, which copies them before it changes
 *       them. It serves readers that take long, and stands in the log for many changes at once.
 * </ol>
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>All that a slot holds: keys that it has read or changed, replies, the undo log ({@code
 *       MemoryBudget}). Bound: what the state leaves of the smallest heap: at most half of it, at
 *       least 24 MiB. At the bound: a command is deferred, or gets {@code OOM} if it is too large
 *       alone.
 *   <li>Leaves and pages that change before a snapshot has them ({@code FrozenLeaves}). Bound: its
 *       part of the heap. At the bound: the snapshot is given up, and the log keeps all slots until
 *       the next one.
 *   <li>Hashes of states ({@code StateSummary.History}). Bound: 8,192 slots, half a MiB. At the
 *       bound: the oldest is forgotten.
 * </ul>
 */
@NullMarked
package synod.store.tables;

import org.jspecify.annotations.NullMarked;
