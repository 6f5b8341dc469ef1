/**
 * The election of a leader. A token goes round the configured ring, each replica adds an entry, and
 * the full token nominates a replica (Tanenbaum's ring with a list of live members; Le Lann, Chang
 * and Roberts for the order of tokens). {@link synod.ring.Elector} is the role, {@link
 * synod.ring.Ring} and {@link synod.ring.ElectorSettings} are its configuration.
 *
 * <p>Time, random numbers and messages are arguments. {@code replica} hosts the role, and {@code
 * paxos} does not know it.
 *
 * <ol>
 *   <li>The ring nominates, and phase 1 elects. A message that is lost, duplicated, stale or forged
 *       costs time here, and never safety.
 *   <li>Nothing here is durable. A restarted elector knows the promise of its acceptor and waits
 *       one whole suspect timeout before it starts a token.
 *   <li>Its memory is bounded by the number of configured replicas.
 * </ol>
 */
@NullMarked
package synod.ring;

import org.jspecify.annotations.NullMarked;
