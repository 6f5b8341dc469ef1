/**
 * The Akka actors that host the roles and the gateway, with their supervision, mailboxes and
 * threads. They know neither the protocol, nor the data directory, nor the network.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Messages in the mailboxes of roles and gateway ({@code BoundedMailbox}). Bound: 16 MiB each
 *       ({@code links.max-mailbox}). At the bound: messages from peers, and those that the local
 *       log holds, are dropped.
 * </ul>
 */
@NullMarked
package synod.replica.actors;

import org.jspecify.annotations.NullMarked;
