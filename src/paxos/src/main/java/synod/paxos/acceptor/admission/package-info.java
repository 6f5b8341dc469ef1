/**
 * Decides whether an acceptor may vote. Disks are wiped, and old copies of them are put back. An
 * acceptor that has forgotten a promise or an acceptance can violate agreement, so it asks the
 * other replicas first.
 *
 * <p>{@link synod.paxos.acceptor.admission.ClusterId} keeps two histories apart, and {@link
 * synod.paxos.acceptor.admission.StateComparison} stops a replica whose state differs from the
 * others.
 *
 * <p>{@link synod.paxos.acceptor.admission.AdmittedAcceptor} wraps the plain acceptor, and passes
 * messages on while it may vote. {@code replica} hosts it; {@code synod.paxos} does not know it.
 */
@NullMarked
package synod.paxos.acceptor.admission;

import org.jspecify.annotations.NullMarked;
