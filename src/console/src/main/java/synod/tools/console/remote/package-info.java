/**
 * Reaches the replicas by RESP and the launcher as a process, and parses their answers.
 *
 * <p>Only the packages above it in {@link synod.tools.console} use it.
 */
@NullMarked
package synod.tools.console.remote;

import org.jspecify.annotations.NullMarked;
