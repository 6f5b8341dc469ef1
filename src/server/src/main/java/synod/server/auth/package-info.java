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
 *   <li>Log-ins that wait after failures of their origin ({@code FailedLogins}). Bound: 30 s. At
 *       the bound: {@code BUSY}.
 *   <li>Log-ins that wait for the thread that hashes ({@code LoginQueue}). Bound: 60 s. At the
 *       bound: {@code BUSY}, and the connection is closed.
 *   <li>Passwords that are known to be wrong ({@code WrongPasswords}). Bound: 4,096. At the bound:
 *       the one that was tried least recently is forgotten.
 *   <li>Pairs of address and user with failed log-ins ({@code FailedLogins}). Bound: 1,000. At the
 *       bound: the oldest is forgotten.
 *   <li>Connections beyond the limit ({@code ReserveConnections}). Bound: 256, and 60 s each. At
 *       the bound: an old one is closed.
 *   <li>Refusals in {@code ACL LOG} ({@code AccessLog}). Bound: 128. At the bound: the oldest is
 *       forgotten.
 * </ul>
 */
@NullMarked
package synod.server.auth;

import org.jspecify.annotations.NullMarked;
