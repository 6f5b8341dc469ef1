/**
 * Shows operators what the server does: the text of {@code INFO}, metrics, slow and costly
 * commands, events, and {@code SYNOD EXPLAIN}.
 *
 * <p>Only the packages above it in {@link synod.server} use it.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>A feed ({@code EventFeed}). Bound: 1,024 events or 8,192 entries of a trace. At the bound:
 *       new ones are dropped, and the client is told how many.
 *   <li>Slots of the log that are searched for a deleted key ({@code ExplainCommands}). Bound:
 *       16,384. At the bound: the answer says that the log does not name the key.
 * </ul>
 */
@NullMarked
package synod.server.monitoring;

import org.jspecify.annotations.NullMarked;
