/**
 * The Redis protocol: RESP2 and RESP3 over TCP, in front of a {@link synod.replica.Replica}. It
 * does not depend on Akka or on the consensus protocol.
 *
 * <pre>
 *   bytes -> RequestDecoder, RequestReader -> ConnectionHandler -> RequestQueue
 *                                                                        |
 *                              CommandSpec.handler <- CommandExecutor <--+
 *                                      | Call.answer, on any thread
 *   bytes <- ReplyEncoder <- ConnectionWriter
 * </pre>
 *
 * {@link synod.server.ServerParts} makes what all connections share, and gives each class the
 * others that it needs. Uses point down only. The exception is what defines a command: {@code
 * Call}, {@code CommandSpec}, {@code CommandTable} and {@code Subcommands} know each other.
 *
 * <p>{@link synod.Main} opens a {@link synod.server.Server}. Programs that read {@code SYNOD
 * STATUS} may parse it with {@link synod.server.StatusFields}. Everything else is package-private.
 *
 * <p>Invariants: 1. a client receives its replies in the order of its requests; 2. reads and writes
 * of one client do not overlap in the replica; 3. every buffer has a bound ({@link
 * synod.server.ServerSettings.Limits}); 4. an unknown outcome is never reported as a failure.
 */
@NullMarked
package synod.server;

import org.jspecify.annotations.NullMarked;
