/**
 * The role that owns the commands and reads of a replica's clients until they have an outcome.
 *
 * <p>Only {@code replica} runs it. {@link synod.gateway.Gateway} shows the flow of messages, and
 * {@code Sender} lists why a command is not sent yet. Each connection has a {@link
 * synod.gateway.Pipeline}, whose reads are piggybacked on its writes. The package has no threads,
 * clocks, disks or random numbers of its own. It has no locks either: the gateway, the connections
 * and the learner of a replica run on one thread.
 *
 * <p><b>Answers that are larger than expected.</b> Once the answers of a slot exceed 2 MiB, the
 * slot defers the further commands of each gateway that has got a large one. If unexpected answers
 * alone exceed the quota of the account {@code answers}, and less than a quarter of the memory for
 * clients is free, the gateway pauses. It sends its commands in order, so all writes at that
 * replica then wait, each for at most half of {@code gateway.command-timeout}. After that, the
 * large answers of the clients that hold the most are dropped.
 *
 * <p><b>Reads of due keys.</b> A key is <em>due</em> when its time to live is over, but no slot has
 * deleted it yet. A read touches each key and field that it looks at, also through a script or a
 * scan. {@code HLEN} touches all fields of its hash, and {@code DBSIZE} the keys of all databases.
 * A read that has touched a due key runs again after the next slot, at the time of the state alone,
 * so it waits once at most. {@code WATCH} and blocking commands first wait until their due keys
 * have expired, so such an expiry aborts no {@code EXEC}. A read that needs the time of day also
 * waits for a slot if the last one has none. A stale read runs at the time of the last applied
 * slot, so it can show a due key.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>The keys of reads that are piggybacked on a write, without elements ({@code Pipeline}).
 *       Bound: half of what the account {@code riding} can have, and an eighth of it a connection.
 *       At the bound: the write waits.
 *   <li>Commands and reads without an answer ({@code Gateway}). Bound: 32 MiB of keys and values; a
 *       read counts 256 bytes ({@code gateway.max-pending}). At the bound: {@code BUSY}; after
 *       {@code gateway.command-timeout} {@code BUSY} or {@code UNKNOWN}.
 *   <li>Commands of more than 2 MiB without an answer ({@code Gateway}). Bound: a tenth of the
 *       heap, and one more; one is in flight at a time. At the bound: {@code BUSY}.
 *   <li>Commands in transit from one gateway ({@code PendingCommands}). Bound: 4 MiB and one more,
 *       so that the queue of the leader holds those of all gateways. At the bound: they wait in the
 *       gateway.
 * </ul>
 */
@NullMarked
package synod.gateway;

import org.jspecify.annotations.NullMarked;
