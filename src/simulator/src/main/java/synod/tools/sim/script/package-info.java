/**
 * A run as data: the settings of its world, and the actions that happen in it. A {@link
 * synod.tools.sim.script.Script} can be written as text and read again, and determines the whole
 * run.
 */
@NullMarked
package synod.tools.sim.script;

import org.jspecify.annotations.NullMarked;
