package synod.store.keys;

import synod.base.Prices;
import synod.commands.CommandLimits;
import synod.commands.ScriptCredit;

/**
 * The credit of one request. It counts steps and lengths only, so all replicas grant the same.
 *
 * <ol>
 *   <li>A script earns only by its own arguments and commands. So an empty loop earns nothing.
 *   <li>All scripts of a request together get at most {@link Prices.Credit#times} the limit of
 *       steps, so a loop that calls commands ends too.
 *   <li>Each borrowed byte takes room of the slot. So there is no credit before the members have
 *       announced their heaps.
 * </ol>
 */
final class EarnedCredit implements ScriptCredit {
  private final Keyspace keys;
  private final Prices.Credit prices;
  private final CommandLimits limits;
  private final boolean isGranted;
  private final long workBefore;

  private boolean isInScript;

  /** What the present script can still earn, and has earned but not borrowed. */
  private long stepsToEarn;

  private long bytesToEarn;
  private long unspentBytes;

  /** Of all scripts of the request. */
  private long earnedSteps;

  private long forReplies;
  private long forValues;
  private long forCall;

  EarnedCredit(Keyspace keys) {
    this.keys = keys;
    this.prices = keys.prices().credit();
    this.limits = keys.limits();
    this.isGranted = keys.rules().givesScriptsCredit() && keys.limit().isHeapKnown();
    this.workBefore = keys.work();
  }

  @Override
  public void begin() {
    if (isGranted) {
      isInScript = true;
      stepsToEarn = Math.max(0, beyond(limits.maxSteps()) - work());
      bytesToEarn = beyond(limits.maxMemory());
      unspentBytes = 0;
      keys.undo().limitTo(prices.times() * limits.maxMemory());
    }
  }

  /** The most that can be earned beyond a limit. */
  private long beyond(long limit) {
    return (prices.times() - 1) * limit;
  }

  private long work() {
    return keys.work() - workBefore;
  }

  @Override
  public long earn(long work) {
    long bytes = Math.min(bytesToEarn, work * prices.bytes());
    bytesToEarn -= bytes;
    unspentBytes += bytes;
    long steps = Math.min(stepsToEarn, work * prices.steps());
    stepsToEarn -= steps;
    earnedSteps = Math.min(beyond(limits.maxSteps()), earnedSteps + steps);
    return steps;
  }

  boolean isInScript() {
    return isInScript;
  }

  /** Whether a script runs that no longer fits into the limit of a command. */
  boolean isInLongScript() {
    return isInScript && work() > limits.maxSteps();
  }

  /** The limit of steps for a command that begins now. */
  long stepsOfCall() {
    return limits.maxSteps() + (isInScript ? Math.max(0, beyond(limits.maxSteps()) - work()) : 0);
  }

  /** By so much the scripts raise the limit of steps of their transaction. */
  long earnedSteps() {
    return earnedSteps;
  }

  /** The same for its replies. */
  long lentForReplies() {
    return forReplies;
  }

  // ---------------------------------------------------------------- loans

  @Override
  public long lendForValues(long bytes) {
    long loan = loan(bytes, unspentBytes);
    unspentBytes -= loan;
    forValues += loan;
    return lend(loan);
  }

  @Override
  public long lendForReply(long bytes) {
    long loan = loan(bytes, Math.min(mostForReplies() - forReplies, unspentBytes));
    unspentBytes -= loan;
    forReplies += loan;
    return lend(loan);
  }

  @Override
  public long lendForCall(long bytes) {
    long loan = loan(bytes, mostForReplies() - forCall);
    forCall += loan;
    return lend(loan);
  }

  private long mostForReplies() {
    return prices.mostReplyBytes() - limits.maxReply();
  }

  private long loan(long wanted, long most) {
    return isInScript && wanted <= most ? Math.min(most, Math.max(wanted, prices.leastLoan())) : 0;
  }

  private long lend(long loan) {
    if (loan > 0) {
      tellBudget();
      keys.undo().checkBudget();
    }
    return loan;
  }

  /** The items of a reply share their strings with the values of the script. */
  private void tellBudget() {
    long lent = prices.heapPerByte() * (forValues + forCall) + forReplies;
    keys.budget().setLent(lent == 0 ? 0 : lent + keys.takenBySlot);
  }

  /** A command has returned its reply to the script, which pays for it from now on. */
  void endCall() {
    forCall = 0;
    tellBudget();
  }

  @Override
  public void end() {
    isInScript = false;
    forValues = 0;
    endCall();
  }

  /** The request has failed, or has its encoded answer. The slot pays for that itself. */
  void repay() {
    forReplies = 0;
    end();
  }
}
