/**
 * The terms in which the commands of the server are written: a request and its answer, the client
 * and its connection, the table of commands and the settings.
 *
 * <p>All packages of the server use this one, and it uses none of them. A program that opens a
 * {@link synod.server.Server} passes it {@link synod.server.call.ServerSettings}.
 */
@NullMarked
package synod.server.call;

import org.jspecify.annotations.NullMarked;
