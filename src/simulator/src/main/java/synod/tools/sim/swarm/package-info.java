/**
 * Draws a script from a seed. {@link synod.tools.sim.swarm.Swarm} chooses the world, and the other
 * classes add faults and the requests of operators. A {@link synod.tools.sim.swarm.Scenario} aims
 * at one rare history.
 */
@NullMarked
package synod.tools.sim.swarm;

import org.jspecify.annotations.NullMarked;
