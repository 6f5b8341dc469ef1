/** A state whose snapshots are in memory too, for the simulator and the store for tests. */
@NullMarked
package synod.memory.state;

import org.jspecify.annotations.NullMarked;
