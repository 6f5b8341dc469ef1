/**
 * Runs in which clients fill a link or a disk (rule 45). The replicas have the shipped settings. A
 * {@link synod.tools.sim.saturation.Testbed} has the machines and the checks, which are ratios to
 * the physical limit. {@link synod.tools.sim.saturation.Situation} says what happens there.
 *
 * <p>The model leaves out packet headers, the congestion control of TCP, and the disk's work for
 * snapshots. The tests of real processes cover these.
 */
@NullMarked
package synod.tools.sim.saturation;

import org.jspecify.annotations.NullMarked;
