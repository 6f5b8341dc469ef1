/**
 * Draws the trace of a cluster: a space-time diagram, a ladder in text, or a log for ShiViz. A
 * trace is the entries that each replica has recorded by itself. The replicas and the simulator
 * record them; the console and the simulator draw them.
 *
 * <p>PURE: no threads, sockets, files, loggers or clocks of its own.
 *
 * <ol>
 *   <li>A message is paired with its receipt by its {@link synod.diagnostics.Fact.Sent#id}, never
 *       by time.
 *   <li>The entries of one replica stay in the order of their {@link
 *       synod.diagnostics.Entry#place}, never of their time.
 * </ol>
 */
@NullMarked
package synod.tools.diagram;

import org.jspecify.annotations.NullMarked;
