/**
 * Keeps a script that does not end from holding up other clients. Only {@code server.data} uses it,
 * on the event loop.
 *
 * <pre>
 *   log, initial budget --exceeded, undone--> trial on a frozen copy, on another thread
 *                                               | failed or killed: the error
 *                                               | called no write: the answer of the copy
 *                                               | wrote: log, with the measured budget
 * </pre>
 *
 * <ol>
 *   <li>The writes of a connection take effect in their order. The log postpones those that are in
 *       flight behind a postponed script, and {@code WriteOrder} sends them again.
 *   <li>A postponed command has had no effect. Only this answer lets a command be sent again.
 *   <li>An ordinary script runs once. {@code FirstAttempts} bounds the work that the others waste.
 *   <li>All runs of a request draw the same random numbers, and its retries share one trial.
 *   <li>If a script does not use its measured budget, its next attempt gets that budget without a
 *       trial ({@code ScriptRecord}).
 * </ol>
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Scripts that wait for the log or a trial ({@code ScriptQueue}). Bound: one for each
 *       connection, and 16 long ones of clients that have left. At the bound: {@code BUSY}.
 * </ul>
 */
@NullMarked
package synod.server.scripts;

import org.jspecify.annotations.NullMarked;
