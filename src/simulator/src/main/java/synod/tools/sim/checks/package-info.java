/**
 * The invariants of a run, by the numbers that {@code docs/internals/verification.md} gives them. A
 * check throws at the first step that breaks its invariant.
 */
@NullMarked
package synod.tools.sim.checks;

import org.jspecify.annotations.NullMarked;
