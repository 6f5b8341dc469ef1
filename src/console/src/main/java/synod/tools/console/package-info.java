/**
 * The interactive console, and the same commands for scripts. {@code run-cluster.sh} starts it with
 * the addresses of the replicas; the console calls that script back to start and kill processes.
 *
 * <p>The console talks to replicas by RESP over TCP, like any other client. It uses no code of the
 * server except the formats of traces and of backups, so it loads few classes and starts in a
 * fraction of a second.
 *
 * <p>Each package uses only those below it in this list:
 *
 * <pre>
 *   top, load, trace, explain   one command each, in this order
 *   cluster                     status, faults, members, upgrade, repair
 *   backup                      a copy of the whole store
 *   store                       the commands of Redis, as in redis-cli
 *   keys                        many commands, and the keys with a prefix
 *   remote                      connections to the replicas, the launcher
 *   shell                       commands, typed text, output
 * </pre>
 *
 * <p>Import and export are another module: see {@link synod.tools.console.Transfers}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A command whose outcome is unknown is never repeated automatically.
 *   <li>Output to a file or a pipe has no colours and is not cut to a width.
 *   <li>A failed command prints the reason and, if possible, a remedy. The exit code reports it.
 * </ul>
 */
@NullMarked
package synod.tools.console;

import org.jspecify.annotations.NullMarked;
