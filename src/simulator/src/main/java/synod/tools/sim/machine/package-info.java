/**
 * Runs the whole Java client in a simulated world. A {@link synod.tools.sim.machine.ClientMachine}
 * gives it the time of that world, wires to its replicas, and threads that run one at a time. So
 * the same seed gives the same run, also if the application blocks.
 */
@NullMarked
package synod.tools.sim.machine;

import org.jspecify.annotations.NullMarked;
