/**
 * Leases: a leader serves reads without a confirmation, for a short time after a quorum has
 * answered it. They exist only in an {@link synod.paxos.Epoch} that has them turned on. An acceptor
 * votes only in an epoch that its disk knows, so it knows after a restart that it may have granted
 * a lease.
 *
 * <pre>{@code
 * leader at b                 acceptor                     candidate at c > b
 *    | sent                      |                              |
 *    |-- Accept or Confirm ----->| granted                      |
 *    |<- Accepted or Confirmed --|                              |
 *    |   serves reads            |<------- Prepare -------------|
 *    |                           | promises c, and rejects b    |
 *    | sent + USE_MS             |                              |
 *    |                           | granted + GRANT_MS           |
 *    |                           |-------- Promise ------------>|
 * }</pre>
 *
 * <ol>
 *   <li>While a leader may use its lease, no higher ballot has completed phase 1. The phase-1
 *       quorum of that ballot intersects the phase-2 quorum that granted the lease.
 *   <li>Therefore accepts and confirms of a higher ballot need not wait: they exist only after its
 *       phase 1, when all lower leases are over.
 *   <li>Each time is a fresh reading of the monotonic clock. The time of a tick may lie before a
 *       pause of the process.
 * </ol>
 *
 * <p>All of this assumes clocks that run at nearly the same rate: see {@link
 * synod.paxos.lease.LeaseTimes}.
 *
 * <p>Source: Chandra, Griesemer and Redstone, Paxos Made Live, 2007, 5.2.
 */
@NullMarked
package synod.paxos.lease;

import org.jspecify.annotations.NullMarked;
