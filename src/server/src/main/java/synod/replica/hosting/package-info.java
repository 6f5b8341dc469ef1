/**
 * Runs the roles and the gateway of a replica, one input at a time. A <em>host</em> gives each of
 * them a {@link synod.replica.hosting.Mailbox}, and restarts a role that throws. In a server the
 * hosts are the Akka actors of {@link synod.replica.actors}.
 *
 * <p>The package contains no logic of the protocol, and knows neither Akka nor the network.
 */
@NullMarked
package synod.replica.hosting;

import org.jspecify.annotations.NullMarked;
