/**
 * Runs a replica: its four roles and its gateway as Akka actors, on top of the disk and the
 * network.
 *
 * <ul>
 *   <li>{@link synod.replica.RunningReplica} starts and stops it, and {@link synod.replica.api} is
 *       its interface for the server.
 *   <li>{@link synod.replica.actors.Guardian} spawns and supervises the actors. {@link
 *       synod.replica.actors.RoleActor} hosts any of the roles.
 *   <li>{@link synod.replica.MessageRouter} delivers messages to local roles and to other replicas.
 * </ul>
 *
 * <p>Only this package and its sub-packages use Akka in a server.
 */
@NullMarked
package synod.replica;

import org.jspecify.annotations.NullMarked;
