/**
 * Journals and snapshots in memory, which fail on demand as a disk does. The simulator and the
 * tests use them.
 */
@NullMarked
package synod.memory;

import org.jspecify.annotations.NullMarked;
