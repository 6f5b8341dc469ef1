/**
 * Applications of the Java client, each on a {@link synod.tools.sim.machine.ClientMachine}. Their
 * threads and callbacks wait, block, throw, cancel, are interrupted and close. They compare all
 * that the client tells them with the history of the store: see L1 to L16 in {@link
 * synod.tools.sim.checks}.
 */
@NullMarked
package synod.tools.sim.applications;

import org.jspecify.annotations.NullMarked;
