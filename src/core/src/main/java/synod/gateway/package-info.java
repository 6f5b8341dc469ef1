/**
 * The role that owns the commands and reads of a replica's clients until they have an outcome.
 *
 * <p>Only {@code replica} runs it. {@link synod.gateway.Gateway} shows the flow of messages. Each
 * connection has a {@link synod.gateway.Pipeline}, whose reads ride on its writes. The package has
 * no threads, clocks, disks or random numbers of its own. It has no locks either: the gateway, the
 * connections and the learner of a replica run on one thread.
 */
@NullMarked
package synod.gateway;

import org.jspecify.annotations.NullMarked;
