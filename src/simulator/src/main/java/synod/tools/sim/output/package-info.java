/** Records a run for people: as lines of text, or as the entries of a diagram. */
@NullMarked
package synod.tools.sim.output;

import org.jspecify.annotations.NullMarked;
