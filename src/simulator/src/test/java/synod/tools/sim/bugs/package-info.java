/**
 * Plants bugs in the code, and expects the simulator or a named test to catch each. The bugs are
 * the files in {@code src/simulator/src/test/resources/bugs}: see {@link synod.tools.sim.bugs.Bug}.
 */
@NullMarked
package synod.tools.sim.bugs;

import org.jspecify.annotations.NullMarked;
