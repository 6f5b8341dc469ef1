/**
 * The types that the server's command handlers use: a request and its answer, the client and its
 * connection, the table of commands and the settings.
 *
 * <p>All packages of the server use this one, and it uses none of them. A program that opens a
 * {@link synod.server.Server} passes it {@link synod.server.call.ServerSettings}.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Connections ({@code Connections}). Bound: 4,096, or 450 fewer than the open files that the
 *       system allows ({@code clients.max-connections}). At the bound: {@code -ERR max number of
 *       clients reached}, and the connection is closed, unless {@code auth.ReserveConnections}
 *       serves it.
 *   <li>Events of applied slots, until the event loop delivers them ({@code StoreEvents}). Bound: 4
 *       MiB with values, then the account {@code results} without. At the bound: subscribers are
 *       disconnected, client caches are invalidated, and watchers read {@code
 *       store.events.ChangeHistory}.
 *   <li>Scripts that exceeded a limit ({@code ScriptLimits}). Bound: 32 pairs of script and
 *       setting. At the bound: the others count as the script {@code other}.
 * </ul>
 */
@NullMarked
package synod.server.call;

import org.jspecify.annotations.NullMarked;
