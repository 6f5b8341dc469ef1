/**
 * The learner. It finds out which batch was chosen in each slot, and applies the batches to a
 * {@link synod.paxos.learner.StateMachine} in order, each once. The sub-package {@code catchup}
 * fetches the slots that it has missed.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Acceptances of each slot ({@code AcceptanceCount}). Bound: 2 windows. At the bound: the
 *       oldest are forgotten.
 *   <li>Batches that a learner holds ({@code Learner}). Bound: 4 windows beyond the applied slot.
 *       At the bound: new ones are dropped: the log and the peers have them.
 * </ul>
 */
@NullMarked
package synod.paxos.learner;

import org.jspecify.annotations.NullMarked;
