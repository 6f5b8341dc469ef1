/**
 * Reaches the replicas by RESP and the launcher as a process, and parses their answers.
 *
 * <p>The console, import and export, and the launcher use it.
 */
@NullMarked
package synod.tools.console.remote;

import org.jspecify.annotations.NullMarked;
