/**
 * The one plan for the heap of a replica. {@link synod.heap.HeapPlan} divides it, and {@link
 * synod.heap.Accounts} counts what clients hold of their part. The gateway, the links, the replica
 * and the server use it.
 *
 * <p>Nothing here decides what a slot does: the accounts differ between the replicas.
 *
 * <p>An empty account always takes one item. Two accounts gain nothing from a large heap: {@code
 * commands} borrows nothing and stays within half of {@code clients.max-memory}, and {@code output}
 * stays within all of it. A message counts once, however many subscribers wait for it. So do a long
 * string that many clients read at once, and the old records that several slow reads need.
 */
@NullMarked
package synod.heap;

import org.jspecify.annotations.NullMarked;
