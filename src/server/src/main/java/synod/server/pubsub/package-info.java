/**
 * Delivers published messages and the changes of watched keys to the subscribers of this replica.
 * Requests that block until a key changes wait in {@code ChangeWaits}.
 *
 * <p>Only the packages above it in {@link synod.server} use it.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Messages before their hand-over ({@code FanOut}), and the replies that wait for it ({@code
 *       Publishers}). Bound: 3/4 of the memory for clients. At the bound: the subscribers of the
 *       oldest messages are disconnected.
 *   <li>Messages to a subscriber ({@code Subscriptions}). Bound: 48 MiB each ({@code
 *       clients.max-memory}). At the bound: the subscriber is disconnected.
 *   <li>Changes to a client that watches keys ({@code WatchStream}). Bound: 256 KiB, or one change.
 *       At the bound: the client reads the rest from {@code store.events.ChangeHistory}.
 * </ul>
 */
@NullMarked
package synod.server.pubsub;

import org.jspecify.annotations.NullMarked;
