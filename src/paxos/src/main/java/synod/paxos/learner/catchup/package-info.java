/**
 * Slots and snapshots for replicas that are behind. {@link
 * synod.paxos.learner.catchup.CatchUpLearner} wraps the plain learner: it fetches the slots that
 * this replica has missed, serves those that a peer has missed, and truncates the log. {@code
 * replica} hosts it; {@code synod.paxos} does not know it.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>A piece of the log for a peer ({@code LogPieces}). Bound: 128 KiB at first, then up to 4
 *       MiB; or one larger batch. At the bound: the rest follows in the next piece.
 *   <li>Slots that stay for a peer that needs a snapshot ({@code LogRetention}). Bound: the size of
 *       the snapshot while it is made, and as much while the peer takes it; until the peer is
 *       silent for 60 times {@code liveness.suspect} ({@code log.max-bytes} at least). At the
 *       bound: they are truncated, and the peer takes another snapshot.
 * </ul>
 */
@NullMarked
package synod.paxos.learner.catchup;

import org.jspecify.annotations.NullMarked;
