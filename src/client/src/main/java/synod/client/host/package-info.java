/**
 * Runs the client's state machine on a {@link synod.client.host.Machine}, and keeps the code of the
 * application away from it (rule 39). It is no API. The simulator runs all of it on a machine of
 * its own.
 *
 * <pre>
 *   callers ---+                        +--> Completions   futures and continuations, in a Lane
 *   socket  ---+--> Host --> ClientCore +--> Mailbox       one for each listener, in a Lane
 *   timer   ---+                        +--> Workers       each onLost, and each leader's task
 * </pre>
 *
 * <p>No code of the application runs on the thread of the socket or of the timer, or under a lock
 * of the client. That includes its executor and its logger.
 */
@NullMarked
package synod.client.host;

import org.jspecify.annotations.NullMarked;
