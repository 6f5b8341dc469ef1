/**
 * Flow control between replicas (rule 45). Only performance and liveness depend on it.
 *
 * <ol>
 *   <li>No timer sends a payload. When an answer is late, the sender asks a question that travels
 *       behind the payload, and the receiver says what it lacks: see {@link synod.paxos.Message}.
 *   <li>A {@link synod.paxos.flow.Link} keeps the queues of the network short, and lets small
 *       messages overtake payloads. So a full link delays no heartbeat for long.
 *   <li>The {@link synod.paxos.flow.Progress} of a follower decides whether it gets new accepts,
 *       the log from its cursor, or a snapshot. It gets each slot in one of these ways.
 *   <li>Each window is a {@link synod.paxos.flow.Budget}, which follows the measured rate.
 * </ol>
 *
 * <p>Clients that wait for the log, the event loop or a TLS handshake stand in a {@link
 * synod.paxos.flow.FairQueue}.
 *
 * <p>No class here is thread-safe. The proposer, the learner and the links of a replica share its
 * event loop.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Payloads in flight to one peer ({@code Link}). Bound: what the link delivers in 1.25 round
 *       trips and 75 ms; from 16 KiB to 8 MiB. At the bound: further ones wait at the sender.
 *   <li>Payloads that wait for one peer ({@code Link}). Bound: 24 MiB ({@code links.max-queue}). At
 *       the bound: they are dropped.
 *   <li>Pages of the log that a follower has not applied ({@code Progress}). Bound: what it applies
 *       in 1.25 round trips and 75 ms; from 256 KiB to 8 MiB. At the bound: the next page stays on
 *       the disk.
 * </ul>
 */
@NullMarked
package synod.paxos.flow;

import org.jspecify.annotations.NullMarked;
