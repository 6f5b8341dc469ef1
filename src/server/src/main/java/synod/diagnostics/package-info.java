/**
 * Answers questions about a replica: its status, the events of its last hour and of its last slots,
 * and its trace. All of it derives from the {@link synod.paxos.Event}s of the roles, so a role that
 * hangs does not delay an answer. Any thread may call this package.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Facts about slots ({@code FlightRecorder}). Bound: 16,384 slots; 1,024 adoptions and
 *       retransmissions; about 2 MiB. At the bound: the oldest is forgotten, and {@code explain}
 *       says so.
 * </ul>
 */
@NullMarked
package synod.diagnostics;

import org.jspecify.annotations.NullMarked;
