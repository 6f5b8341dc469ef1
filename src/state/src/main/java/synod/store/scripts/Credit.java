package synod.store.scripts;

import synod.base.Prices;
import synod.commands.CommandLimits;
import synod.commands.ScriptCredit;

/**
 * The steps and the memory that the scripts of one request may use beyond the limits of a command.
 * It counts steps and lengths only, so all replicas decide alike. Extra memory is borrowed from the
 * slot's budget, so none is lent before the members have announced their heaps.
 */
public abstract sealed class Credit implements ScriptCredit permits EarnedCredit, GrantedCredit {
  final ScriptHost host;
  final Prices.Credit prices;
  final CommandLimits limits;

  /** The bytes that the current script can still borrow for its values and its reply. */
  long unspentBytes;

  private final long workBefore;
  private boolean isInScript;
  private long forReplies;
  private long forValues;
  private long forCall;

  Credit(ScriptHost host) {
    this.host = host;
    this.prices = host.prices().credit();
    this.limits = host.limits();
    this.workBefore = host.work();
  }

  /** Begins a script that may exceed the limits of a command and borrow this many bytes. */
  final void open(long bytes) {
    isInScript = true;
    unspentBytes = bytes;
    host.undo().limitTo(prices.times() * limits.maxMemory());
  }

  /** Returns the maximum amount by which a script may exceed this limit. */
  final long beyond(long limit) {
    return (prices.times() - 1) * limit;
  }

  final long work() {
    return host.work() - workBefore;
  }

  public boolean isInScript() {
    return isInScript;
  }

  /** Whether a script is running and its request has exceeded the step limit of a command. */
  public boolean isInLongScript() {
    return isInScript && work() > limits.maxSteps();
  }

  /** The limit of steps for a command that begins now. */
  public long stepsOfCall() {
    return limits.maxSteps() + (isInScript ? Math.max(0, beyond(limits.maxSteps()) - work()) : 0);
  }

  /** Returns the steps that the scripts add to the step limit of their transaction. */
  public abstract long extraSteps();

  /** Returns the bytes that the scripts add to the reply limit of their transaction. */
  public long lentForReplies() {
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
    long loan = loan(bytes, Math.min(maxForReplies() - forReplies, unspentBytes));
    unspentBytes -= loan;
    forReplies += loan;
    return lend(loan);
  }

  @Override
  public long lendForCall(long bytes) {
    long loan = loan(bytes, maxForReplies() - forCall);
    forCall += loan;
    return lend(loan);
  }

  private long maxForReplies() {
    return prices.maxReplyBytes() - limits.maxReply();
  }

  private long loan(long wanted, long available) {
    return isInScript && wanted <= available
        ? Math.min(available, Math.max(wanted, prices.minLoan()))
        : 0;
  }

  private long lend(long loan) {
    if (loan > 0) {
      updateBudget();
      host.undo().checkBudget();
    }
    return loan;
  }

  /**
   * Reports the borrowed memory to the slot's budget. Reply bytes count only once, since a reply
   * shares its strings with the script's values.
   */
  private void updateBudget() {
    long lent = prices.heapPerByte() * (forValues + forCall) + forReplies;
    host.budget().setLent(lent == 0 ? 0 : lent + host.takenBySlot());
  }

  /** Releases the memory lent to a finished call. Its reply now counts as a value of the script. */
  public void endCall() {
    forCall = 0;
    updateBudget();
  }

  @Override
  public void end(long steps) {
    close();
  }

  private void close() {
    isInScript = false;
    forValues = 0;
    endCall();
  }

  /**
   * Releases all borrowed memory when the request ends. The slot is charged separately for the
   * encoded answer.
   */
  void repay() {
    forReplies = 0;
    close();
  }
}
