/**
 * What replicas need to talk to each other: the encoding of messages, and the configuration of Akka
 * remoting and Akka Cluster. Replicas of other versions must understand all of it.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Direct buffers of Artery (Akka). Bound: 2 MiB. At the bound: they are allocated and
 *       released one by one.
 * </ul>
 */
@NullMarked
package synod.replica.remote;

import org.jspecify.annotations.NullMarked;
