/**
 * The learner. It finds out which batch was chosen in each slot, and applies the batches to a
 * {@link synod.paxos.learner.StateMachine} in order, each once. The sub-package {@code catchup}
 * fetches the slots that it has missed.
 */
@NullMarked
package synod.paxos.learner;

import org.jspecify.annotations.NullMarked;
