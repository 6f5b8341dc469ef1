/** The clients of a simulated cluster, and the checks of the answers that they get. */
@NullMarked
package synod.tools.sim.clients;

import org.jspecify.annotations.NullMarked;
