/**
 * The queues of owners that wait for locks, as records of the replicated state. {@code
 * store.keys.LockHandOver} gives a free lock to the first of them.
 */
@NullMarked
package synod.store.locks;

import org.jspecify.annotations.NullMarked;
