/**
 * The sessions, which let each command take effect once, however often it comes. {@link
 * synod.store.sessions.ExactlyOnce} shows the two kinds.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Answers that replicas keep until the gateway has them ({@code GatewaySession}). Bound: a
 *       64th of the smallest heap a session, at most 16 MiB. At the bound: answers of more than 256
 *       bytes are not kept: {@code ANSWERLOST} if the gateway asks again.
 *   <li>The sessions of clients with their answers ({@code ClientSessions}). Bound: {@code
 *       sessions.most} and {@code SessionQuota}. At the bound: the least recently used ones end.
 * </ul>
 */
@NullMarked
package synod.store.sessions;

import org.jspecify.annotations.NullMarked;
