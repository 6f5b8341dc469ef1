/**
 * The load generator: clients that put and get, their measurements, and a chart of the result.
 *
 * <p>Only the console uses this package. It provides the addresses of the replicas and the events
 * that the chart marks. The clients speak RESP2 over TCP, like any other client of the store.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A request counts as done only after a successful reply. Refused requests and unknown
 *       outcomes are counted separately. No request is sent twice.
 *   <li>Only {@link synod.tools.load.LoadClient}, {@link synod.tools.load.LoadClients} and {@link
 *       synod.tools.load.LoadRun} read the clock. Time is an argument everywhere else.
 *   <li>A request allocates no memory: each client builds its bytes once, and all clients share one
 *       value.
 * </ul>
 */
@NullMarked
package synod.tools.load;

import org.jspecify.annotations.NullMarked;
