/**
 * Logs clients in, and checks each request against the rights of its user. {@link synod.acl}
 * defines users and rights.
 *
 * <p>Only the packages above it in {@link synod.server} use it.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Log-ins whose password is being checked ({@code Logins}). Bound: twice {@code
 *       clients.max-connections}, with those of clients that have left; 2 KiB each. At the bound:
 *       {@code BUSY}.
 *   <li>Pairs of address and user with failed log-ins ({@code FailedLogins}). Bound: 1,000. At the
 *       bound: the oldest is forgotten.
 *   <li>Refusals in {@code ACL LOG} ({@code AccessLog}). Bound: 128. At the bound: the oldest is
 *       forgotten.
 * </ul>
 */
@NullMarked
package synod.server.auth;

import org.jspecify.annotations.NullMarked;
