/**
 * Draws a script from a seed. {@link synod.tools.sim.swarm.Swarm} chooses the world, and the other
 * classes add faults and the requests of operators.
 */
@NullMarked
package synod.tools.sim.swarm;

import org.jspecify.annotations.NullMarked;
