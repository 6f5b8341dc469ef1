/**
 * Runs the client's state machine on a {@link synod.client.host.Machine}, and keeps the code of the
 * application away from it (rule 39). It is no API. The simulator runs all of it on a machine of
 * its own.
 *
 * <pre>
 *   callers --> queue --+                        +--> Completions   futures, in a Lane
 *   timers -------------+--> Host --> ClientCore +--> Mailbox       for each listener, in a Lane
 *   sockets ------------+                        +--> Workers       onLost, and a leader's task
 * </pre>
 *
 * <p>No code of the application runs on the client's thread or on that of a socket. That includes
 * its executor and its logger. A step takes no lock that a thread of the application can hold or
 * wait for.
 */
@NullMarked
package synod.client.host;

import org.jspecify.annotations.NullMarked;
