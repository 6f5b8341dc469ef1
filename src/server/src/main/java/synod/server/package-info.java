/**
 * The Redis protocol: RESP2 and RESP3 over TCP, in front of a replica ({@link synod.replica.api}).
 * It does not depend on Akka or on the consensus protocol.
 *
 * <pre>{@code
 * bytes -> ConnectionReader -> Admission --(no WaitReason)--> RequestQueue
 *                                                                  |
 *                        CommandSpec.handler <- CommandExecutor <--+
 *                                | Call.answer
 * bytes <- ReplyEncoder <- ConnectionWriter
 * }</pre>
 *
 * {@link synod.server.ServerParts} creates and wires up the parts that all connections share. Each
 * package uses only those below it in this list:
 *
 * <pre>
 *   net          sockets, the order of requests and replies
 *   general      commands about the connection and the server
 *   settings     CONFIG, and the reload of the file
 *   discovery    Sentinel and Cluster
 *   monitoring   INFO, metrics, explanations
 *   admin        members, upgrade, backup, repair
 *   pubsub       channels and watched keys
 *   data         reads and writes, transactions, sessions, blocking commands
 *   scripts      the budgets and trials of scripts
 *   tracking     the caches of clients
 *   auth         log-ins and rights
 *   audit        the log of what operators do
 *   call         request, client, table of commands, settings
 * </pre>
 *
 * <p>{@link synod.Main} opens a {@link synod.server.Server}. The classes of these packages are
 * public for each other, and are not an interface for applications.
 *
 * <p>Everything in these packages belongs to the event loop of the replica, and needs no lock.
 * Other threads get values that nobody changes, and post their results to the loop: {@link
 * synod.server.call.Call#compute}, {@link synod.server.call.Call#post}. {@code ArchitectureTest}
 * lists the few classes that they share.
 *
 * <p>Invariants: 1. a client receives its replies in the order of its requests; 2. a read sees the
 * writes that its client has sent before it, and no later ones; 3. all that clients hold counts in
 * {@link synod.heap.Accounts}; 4. an unknown outcome is never reported as a failure.
 *
 * <p>These other threads work for the server:
 *
 * <ul>
 *   <li>{@code short-scripts} and {@code long-scripts} run the trials of scripts.
 *   <li>{@code slow-reads} runs long reads on a frozen state, and returns through {@code
 *       Call.compute}.
 *   <li>{@code passwords} hashes passwords, and returns through {@code Logins}.
 *   <li>The pool of the event loop reads the log for {@code SYNOD LOG} and {@code SYNOD EXPLAIN},
 *       and the keys of a cluster slot. It returns through {@code Call.answerAsync}.
 *   <li>{@code settings} reads the configuration file again, and returns through {@code
 *       RunningSettings.reload}.
 *   <li>{@code metrics} writes the file of metrics, and asks the loop for its text.
 *   <li>The threads of the acceptor, the disk and the audit return through {@code Call.post}, and
 *       report events through {@code EventFeed}.
 *   <li>The thread that opens or closes the server uses {@code EventLoop.call}.
 * </ul>
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>The sentinel port ({@code SentinelPort}). Bound: as many connections as the client port,
 *       with which it shares the open files; 16 KiB a request; 8 MiB in accounts of its own. At the
 *       bound: as at the client port.
 * </ul>
 */
@NullMarked
package synod.server;

import org.jspecify.annotations.NullMarked;
