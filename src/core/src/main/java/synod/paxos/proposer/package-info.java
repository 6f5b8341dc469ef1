/**
 * The proposer. {@link synod.paxos.proposer.Proposer} makes a ballot and runs {@code Phase1}. With
 * a quorum of promises it hands over to a {@code Leader}, which fills slots through {@code Phase2}
 * and confirms reads through {@code LinearizableReads}.
 *
 * <p>A ballot is durable before its first prepare leaves, and proposes at most one batch in each
 * slot.
 */
@NullMarked
package synod.paxos.proposer;

import org.jspecify.annotations.NullMarked;
