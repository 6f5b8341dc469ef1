/**
 * Runs a replica: its four roles and its gateway as Akka actors, on top of the disk and the
 * network.
 *
 * <ul>
 *   <li>{@link synod.replica.ReplicaAssembly} connects its parts on a {@link
 *       synod.replica.platform.Platform}. {@link synod.replica.RunningReplica} does so for a real
 *       process, and {@link synod.replica.api} is its interface for the server.
 *   <li>{@link synod.replica.actors.Guardian} spawns and supervises the actors. {@link
 *       synod.replica.actors.RoleActor} runs any of the roles in {@link synod.replica.hosting}.
 *   <li>{@link synod.replica.MessageRouter} delivers messages to local roles and to other replicas.
 *   <li>{@link synod.replica.peers} knows the other replicas, and {@link synod.replica.resources}
 *       the memory and the disk of this one. {@link synod.replica.figures} measures its speed.
 * </ul>
 *
 * <p>Only this package and its sub-packages use Akka in a server.
 */
@NullMarked
package synod.replica;

import org.jspecify.annotations.NullMarked;
