/**
 * The Akka actors that host the roles and the gateway, with their supervision, mailboxes and
 * threads. They know neither the protocol, nor the data directory, nor the network.
 */
@NullMarked
package synod.replica.actors;

import org.jspecify.annotations.NullMarked;
