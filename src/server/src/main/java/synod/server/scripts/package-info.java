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
 * <p><b>Budgets.</b> A first attempt has 500,000 steps, and gains 400 with each command that it
 * calls, up to 4 million ({@code GrantedCredit}). Once the replica has seen the script end, later
 * calls get twice the steps of the longest run, up to 25 million or {@code commands.max-steps}.
 * After a longer run, the next call gets the budget of a new script, so a script that always needs
 * a trial blocks other clients only briefly.
 *
 * <p>The small budget is 500,000 steps without a gain. It is for scripts whose last trial has
 * failed, for new or long scripts while another one is in its trial or has just failed (30 s at
 * most), and for users that may only read. {@code EVAL_RO} and {@code FCALL_RO} move to a trial
 * after 200,000 steps.
 *
 * <p><b>Bounded queues.</b>
 *
 * <ul>
 *   <li>Scripts that wait for the log or a trial ({@code ScriptQueue}). Bound: one for each
 *       connection. Of clients that have left: 16 different long ones, and as many in all as
 *       connections are free. At the bound: {@code BUSY}.
 * </ul>
 */
@NullMarked
package synod.server.scripts;

import org.jspecify.annotations.NullMarked;
