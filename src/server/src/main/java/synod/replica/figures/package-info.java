/**
 * Measures the disk, the event loop and the links of a replica, once for all readers (rule 47).
 * {@link synod.replica.figures.Gauges} publishes them as {@link synod.paxos.Figures}. Measuring
 * sends no message and causes no write.
 */
@NullMarked
package synod.replica.figures;

import org.jspecify.annotations.NullMarked;
