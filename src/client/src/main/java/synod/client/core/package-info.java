/**
 * The logic of the Java client, as one state machine (rule 39). It is pure like a role: time is an
 * argument of {@link synod.client.core.ClientCore#step}, and the network is an interface. It is no
 * API; only {@code synod.client} and the simulator use it.
 *
 * <pre>
 *   Ownership       Claim                       CurrentValue   PrefixMirror
 *       |         |       |                          |              |
 *       |         |   HandOvers                   Watches ----------+
 *       |         |       |                          |
 *       +----- Requests, Session --------- Link -----+          Timers
 * </pre>
 *
 * <p>{@code Recipes} holds the ephemeral entries ({@code Registration}) and the waits at barriers
 * ({@code RemovalWait}, {@code Participant}). {@code Probes} tell each {@code Freshness} that the
 * replica has a quorum.
 *
 * <p>{@code Renewals} has its own requests and session, and prefers a second {@code Link}.
 *
 * <ol>
 *   <li>One step runs at a time, and never blocks.
 *   <li>A listener that is passed to this package runs inside a step. It belongs to the client, and
 *       only queues the code of the application.
 *   <li>Each timeout and retry is a timer, so none depends on traffic.
 * </ol>
 *
 * <p>Times and durations are in nanoseconds, unless a name ends in {@code Ms}.
 */
@NullMarked
package synod.client.core;

import org.jspecify.annotations.NullMarked;
