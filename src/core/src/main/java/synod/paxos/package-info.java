/**
 * Multi-Paxos: the protocol, without network, disk, threads or clocks.
 *
 * <p>Three roles agree on one batch of commands for each slot of a log. The {@link
 * synod.paxos.proposer.Proposer} makes ballots and proposes, the {@link
 * synod.paxos.acceptor.Acceptor} promises and accepts, and the {@link synod.paxos.learner.Learner}
 * applies what a quorum has accepted. {@link synod.paxos.Message} shows the message flow. The
 * surroundings are interfaces: {@link synod.paxos.Journal}, {@link
 * synod.paxos.learner.StateMachine} and {@link synod.paxos.Network}.
 *
 * <p>Each role has a sub-package. This package has what they share, and knows none of them. {@code
 * time} is the time of the log, by which keys end. {@code lease} lets a leader serve reads without
 * a confirmation.
 *
 * <ol>
 *   <li>A role writes only through its {@link synod.paxos.Outbox}, which syncs before it sends.
 *   <li>Every handler is idempotent: messages are lost, duplicated, delayed and reordered.
 *   <li>Time is an argument, and no iteration order differs between two runs.
 * </ol>
 *
 * <p>Source: Lamport, Paxos Made Simple, 2001.
 */
@NullMarked
package synod.paxos;

import org.jspecify.annotations.NullMarked;
