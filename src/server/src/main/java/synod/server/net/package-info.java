/**
 * The socket of a client: reads requests, starts them in order, and writes the replies.
 *
 * <p>{@link synod.server.Server} builds these classes for each connection. Commands see them only
 * as a {@link synod.server.call.Connection}. {@link synod.server.call.WaitReason} says why a
 * request waits, and {@link synod.server.call.ConnectionState} how far a connection has ended.
 *
 * <p><b>Large requests.</b> The buffer for a large argument grows in steps, to at most 16 times the
 * bytes that have arrived, or to its full size if the account {@code requests} is beyond its quota.
 * It grows only while the complete argument would fit. If it does not, the replica stops reading,
 * and the request waits for as long as the queue of such requests advances. After 15 seconds
 * without progress, or while the replica has no quorum, the request takes any memory that is free,
 * or gets {@code BUSY}.
 *
 * <p><b>Large answers.</b> The replica expects a write to return as much as the last such command
 * with that key or script, or the last ones of that client. A write that is expected to return more
 * than 64 KiB waits at its connection until the account {@code answers} is within its own quota, or
 * leaves a quarter of the memory for clients free. The writes of other connections overtake it.
 * After 15 seconds it goes ahead as soon as the queue moves. A connection's first script,
 * transaction or write that returns data waits likewise if its kind is unknown, but for five
 * seconds at most. The answers that are expected at one time stay within about {@code
 * clients.max-memory}. The replica makes no estimate for a blocking command.
 *
 * <p><b>Pipelines that are sent whole.</b> When a client stops reading replies, the replica goes on
 * reading, and keeps the bytes unparsed in the account {@code input}. It also goes on running
 * requests as long as their replies are no larger than the requests were, so the writes of a client
 * that never reads take effect.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Connections that are not yet accepted ({@code Server}). Bound: 1,024, which the event loop
 *       accepts in 8 passes. At the bound: the kernel ignores new ones, and their clients retry.
 *   <li>TLS handshakes that have not begun ({@code HandshakeQueue}). Bound: 60 s, or until the
 *       client leaves. At the bound: the connection is closed.
 *   <li>Input behind a step of a TLS handshake ({@code TlsHandshake}). Bound: 16 KiB. At the bound:
 *       the replica does not read.
 *   <li>An inline command ({@code RequestDecoder}). Bound: 64 KiB. At the bound: protocol error,
 *       and the connection is closed.
 *   <li>An incomplete request ({@code RequestReader}). Bound: {@code links.max-message} a
 *       connection, {@code clients.max-arguments}. At the bound: the rest is read and discarded,
 *       and the answer is {@code -ERR}; a string of more than 512 MiB closes the connection.
 *   <li>Requests without an answer, of one connection ({@code Admission}). Bound: 4 MiB, 1,024
 *       arguments ({@code clients.max-in-flight}). At the bound: the replica does not read.
 *   <li>Scripts, transactions and writes that return data, among the requests of one connection
 *       ({@code Admission}). Bound: 2.5 million expected steps, or 10 MB of expected answers; 16 of
 *       an unknown kind. At the bound: the next one waits.
 *   <li>Answers that the network has not taken ({@code ConnectionWriter}). Bound: 128 KiB and one
 *       answer a connection, and as much as its requests took. At the bound: nothing is answered on
 *       this connection.
 *   <li>Bytes that a client sends after the last answer ({@code LingeringClose}). Bound: 64 MiB, 5
 *       s. At the bound: they are discarded so that the client can read the answer; beyond the
 *       bound the connection is closed.
 * </ul>
 */
@NullMarked
package synod.server.net;

import org.jspecify.annotations.NullMarked;
