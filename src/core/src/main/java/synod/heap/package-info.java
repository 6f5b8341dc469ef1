/**
 * The one plan for the heap of a replica. {@link synod.heap.HeapPlan} divides it, and {@link
 * synod.heap.Accounts} counts what clients hold of their part. The gateway, the links, the replica
 * and the server use it.
 *
 * <p>Nothing here decides what a slot does: the accounts differ between the replicas.
 */
@NullMarked
package synod.heap;

import org.jspecify.annotations.NullMarked;
