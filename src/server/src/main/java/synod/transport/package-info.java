/**
 * Connects the replicas over TCP. A put needs four messages one after the other, so their latency
 * decides that of the put, and Akka remoting passes each message through several threads. Only the
 * messages of an election use Akka ({@code replica.MessageRouter}), since they are rare.
 *
 * <ol>
 *   <li>Each direction of each pair of replicas has its own connection, which the sender opens. The
 *       receiver only returns echoes, for the flow control of {@link synod.paxos.flow.Link}.
 *   <li>A message may be lost with its connection, or at a full queue. A connection never
 *       duplicates messages, but small ones may overtake payloads.
 *   <li>The connections follow the members of the cluster ({@link synod.transport.Peers}).
 *   <li>Everything runs on one {@link synod.transport.EventLoopThread}.
 * </ol>
 *
 * <pre>
 *   greeting   4 bytes  length         {@link synod.transport.Greeting}
 *   frame      4 bytes  length, at most a third of the heap
 *              4 bytes  CRC-32C of the rest
 *              8 bytes  id of the cluster
 *              8 bytes  mark of the sender's epoch
 *              message  as the codec encodes it
 *   signal     4 bytes  9, its length
 *              1 byte   mark, echo or piece    {@link synod.transport.Signal}
 *              8 bytes  value
 *   piece      4 bytes  length, and so many bytes of a frame; it follows its signal
 *   the receiver repeats its echo as a sign of life; a receiver that refuses answers with a greeting
 * </pre>
 *
 * <p>The receiver of a greeting refuses a sender of another cluster, one without a common level,
 * and one that expects another replica at this address. While both are in the first epoch, their
 * members and quorums must be equal too. With TLS, the certificate of a guest must name the host in
 * its greeting. Without TLS, replicas of one machine prove by a {@link synod.transport.Handshake}
 * that they run as the same user.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Work for connections in one pass of the event loop ({@code ClientScheduler}). Bound: 10 to
 *       100 ms, and one command. At the bound: the rest waits until timers and links have run.
 *   <li>Input that one socket of Java has read ahead ({@code JavaSocket}). Bound: 32 KiB. At the
 *       bound: the rest stays in the kernel.
 *   <li>Messages to one peer ({@code OutgoingConnection}). Bound: 24 MiB; none while it is not
 *       connected ({@code links.max-queue}). At the bound: they are dropped.
 *   <li>One incoming message ({@code IncomingConnection}). Bound: a third of the heap, so that
 *       every accepted slot passes; {@code links.max-message} for forwarded commands; 8 KiB for the
 *       greeting. At the bound: the connection is closed.
 *   <li>Connections from other replicas ({@code TcpNetwork}). Bound: 8 for each member and guest.
 *       At the bound: new ones are closed.
 *   <li>Replicas that are no members ({@code Peers}). Bound: 8. At the bound: they are refused, and
 *       try again.
 * </ul>
 */
@NullMarked
package synod.transport;

import org.jspecify.annotations.NullMarked;
