/**
 * The proposer. {@link synod.paxos.proposer.Proposer} makes a ballot and runs {@code Phase1}. With
 * a quorum of promises it hands over to a {@code Leader}, which fills slots through {@code Phase2}
 * and confirms reads through {@code LinearizableReads}.
 *
 * <p>A ballot is durable before its first prepare leaves, and proposes at most one batch in each
 * slot.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Commands that wait for a slot ({@code CommandQueue}). Bound: 32 MiB ({@code
 *       proposer.max-waiting}). At the bound: the gateway receives {@code Busy}, and sends nothing
 *       until its next retry.
 *   <li>Open slots ({@code Window}). Bound: 8 slots of 64 KiB, or of one larger request ({@code
 *       proposer.window}, {@code proposer.max-batch}); with larger requests and a near quorum, 2
 *       MiB and one slot. At the bound: commands wait in {@code CommandQueue}.
 *   <li>Proposed slots that wait for the tick, for each replica outside the quorum ({@code
 *       Followers}). Bound: 64 slots, or 64 KiB and one batch. At the bound: they are sent at once.
 *   <li>Reads that wait for a confirmation or a slot ({@code LinearizableReads}). Bound: 4,096
 *       requests of gateways, each for all reads that had gathered there. At the bound: the request
 *       is dropped, and the gateway asks again.
 *   <li>Open confirmations of reads. Bound: 1, or up to 256 with a distant quorum. At the bound:
 *       reads wait for the next one.
 * </ul>
 */
@NullMarked
package synod.paxos.proposer;

import org.jspecify.annotations.NullMarked;
