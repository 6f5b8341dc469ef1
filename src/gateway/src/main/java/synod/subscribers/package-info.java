/**
 * Keeps the counts of subscribers in the replicated state equal to those at the replicas.
 *
 * <pre>{@code
 * client        its replica                the log             the leader's replica
 *   | SUBSCRIBE     |                         |                         |
 *   |-------------->| Reporter: new counts    |                         |
 *   |               |------------------------>|                         |
 *   |  confirmed    |<------------------------|                         |
 *   |<--------------|                         |                         |
 *   |               x crashes                 |  Absences: counts end   |
 *   |                                         |<------------------------|
 * }</pre>
 *
 * <p>The counts of a replica belong to one <i>registration</i>. A command that names an earlier one
 * has no effect, so a late removal cannot erase the counts of a replica that is back. A replica
 * that finds its registration gone, or finds one of an earlier process, reports everything anew.
 *
 * <p>Only {@code server} uses the package. It has no threads, clocks or random numbers.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Reports of the counts of subscribers ({@code Reporter}). Bound: one under way, of about 64
 *       KiB. At the bound: changes gather, one entry for each topic.
 * </ul>
 */
@NullMarked
package synod.subscribers;

import org.jspecify.annotations.NullMarked;
