/**
 * Slots and snapshots for replicas that are behind. {@link
 * synod.paxos.learner.catchup.CatchUpLearner} wraps the plain learner: it fetches the slots that
 * this replica has missed, serves those that a peer has missed, and truncates the log. {@code
 * replica} hosts it; {@code synod.paxos} does not know it.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>A page of the log for a peer ({@code LogSender}). Bound: 128 KiB, or one larger batch. At
 *       the bound: the rest follows in the next page.
 *   <li>Pieces of a snapshot that were asked for ({@code SnapshotTransfer}). Bound: what the link
 *       and the disk take in 1.25 round trips and 75 ms; from 256 KiB to 8 MiB. At the bound: the
 *       next request waits.
 *   <li>Slots that stay for a peer that catches up ({@code LogRetention}). Bound: {@code
 *       log.max-bytes} and the size of its snapshot, beyond the usual log; until the peer is silent
 *       for 60 times {@code liveness.suspect}. At the bound: they are truncated, and the peer takes
 *       another snapshot.
 * </ul>
 */
@NullMarked
package synod.paxos.learner.catchup;

import org.jspecify.annotations.NullMarked;
