package synod.store.scripts;

import synod.base.Prices;
import synod.commands.CommandLimits;
import synod.commands.ScriptCredit;

/**
 * The credit of one request. It counts steps and lengths only, so all replicas decide alike. Each
 * borrowed byte counts for the memory of the slot. So there is no loan before the members have
 * announced their heaps.
 */
public abstract sealed class Credit implements ScriptCredit permits EarnedCredit, GrantedCredit {
  final ScriptHost host;
  final Prices.Credit prices;
  final CommandLimits limits;

  /** What the present script can still borrow for its values and its reply. */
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

  /** A script begins that may exceed the limits of a command, and borrow so many bytes. */
  final void open(long bytes) {
    isInScript = true;
    unspentBytes = bytes;
    host.undo().limitTo(prices.times() * limits.maxMemory());
  }

  /** The most that a script can get beyond a limit. */
  final long beyond(long limit) {
    return (prices.times() - 1) * limit;
  }

  final long work() {
    return host.work() - workBefore;
  }

  public boolean isInScript() {
    return isInScript;
  }

  /** Whether a script runs that no longer fits into the limit of a command. */
  public boolean isInLongScript() {
    return isInScript && work() > limits.maxSteps();
  }

  /** The limit of steps for a command that begins now. */
  public long stepsOfCall() {
    return limits.maxSteps() + (isInScript ? Math.max(0, beyond(limits.maxSteps()) - work()) : 0);
  }

  /** By so much the scripts raise the limit of steps of their transaction. */
  public abstract long extraSteps();

  /** The same for its replies. */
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

  /** The items of a reply share their strings with the values of the script. */
  private void updateBudget() {
    long lent = prices.heapPerByte() * (forValues + forCall) + forReplies;
    host.budget().setLent(lent == 0 ? 0 : lent + host.takenBySlot());
  }

  /** A command has returned its reply to the script, which pays for it from now on. */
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

  /** The request has failed, or has its encoded answer. The slot pays for that itself. */
  void repay() {
    forReplies = 0;
    close();
  }
}
