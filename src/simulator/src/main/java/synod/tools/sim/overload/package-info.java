/**
 * Runs in which work takes time, and clients offer more of it than the processors can do (I46).
 *
 * <p>A {@link synod.tools.sim.overload.Rush} draws the load and makes the checks. No run has a
 * fault, so each election and each lost lock is a failure.
 */
@NullMarked
package synod.tools.sim.overload;

import org.jspecify.annotations.NullMarked;
