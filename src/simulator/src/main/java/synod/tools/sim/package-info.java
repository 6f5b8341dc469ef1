/**
 * The simulator: whole replicas in one thread, driven by a seed. The replicas and their servers are
 * those of production. The network, the sockets, the disks, the clocks and the clients are
 * simulated, and fail as {@link synod.tools.sim.script.WorldSettings} and a {@link
 * synod.tools.sim.script.Script} say. The same script gives the same run, event for event.
 *
 * <p>A run has two phases, like those of TigerBeetle's simulator. In the first phase everything may
 * fail, and {@link synod.tools.sim.checks.Invariants} are checked at every step. Then the faults
 * end, and {@link synod.tools.sim.checks.LivenessCheck} demands that a quorum serves again.
 *
 * <p>The main sources are compiled without this package, and the server's jar does not have it.
 */
@NullMarked
package synod.tools.sim;

import org.jspecify.annotations.NullMarked;
