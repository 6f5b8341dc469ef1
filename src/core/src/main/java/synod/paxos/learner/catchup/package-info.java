/**
 * Slots and snapshots for replicas that are behind. {@link
 * synod.paxos.learner.catchup.CatchUpLearner} wraps the plain learner: it fetches the slots that
 * this replica has missed, serves those that a peer has missed, and truncates the log. {@code
 * replica} hosts it; {@code synod.paxos} does not know it.
 */
@NullMarked
package synod.paxos.learner.catchup;

import org.jspecify.annotations.NullMarked;
