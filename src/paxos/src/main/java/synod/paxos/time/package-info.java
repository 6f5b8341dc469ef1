/**
 * The time of the log, by which keys expire. The proposer writes it into each batch, and the
 * learner follows it. {@link synod.paxos.time.LogTime} has the proof that it never runs ahead.
 */
@NullMarked
package synod.paxos.time;

import org.jspecify.annotations.NullMarked;
