/**
 * Tests of the Paxos roles without actors: tables over every inequality, scripts that read as
 * transcripts of the protocol, and seeded runs that check the invariants after every step.
 *
 * <p>{@link synod.paxos.Cluster} runs scripts and seeds: processes ({@link
 * synod.paxos.ClusterNode}) with a disk each, and a network under the control of the test. {@link
 * synod.paxos.Probe} tests one role.
 */
@NullMarked
package synod.paxos;

import org.jspecify.annotations.NullMarked;
