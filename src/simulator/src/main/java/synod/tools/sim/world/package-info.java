/**
 * The simulated machines: their processes, disks and clocks, and the network between them. They run
 * the replica and the server of production. Checks and output watch a {@link
 * synod.tools.sim.world.World} through {@link synod.tools.sim.world.Observer}.
 */
@NullMarked
package synod.tools.sim.world;

import org.jspecify.annotations.NullMarked;
