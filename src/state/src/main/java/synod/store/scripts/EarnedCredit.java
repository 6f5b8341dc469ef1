package synod.store.scripts;

import java.util.function.LongSupplier;

/**
 * The credit of a request without a grant. At level 10 a script's budget grows with its arguments
 * and calls, up to a multiple of the limits. At other levels the budget does not grow.
 */
final class EarnedCredit extends Credit {
  private final boolean earns;

  /** The steps by which the current script's budget can still grow. */
  private long stepsToEarn;

  private long bytesToEarn;

  /** The steps added to the budgets of all scripts of the request. */
  private long earnedSteps;

  EarnedCredit(ScriptHost host) {
    super(host);
    this.earns = host.rules().givesScriptsCredit() && host.isHeapKnown();
  }

  @Override
  public long begin(long steps, LongSupplier memory) {
    if (earns) {
      open(0);
      stepsToEarn = Math.max(0, beyond(limits.maxSteps()) - work());
      bytesToEarn = beyond(limits.maxMemory());
    }
    return steps;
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

  @Override
  public long extraSteps() {
    return earnedSteps;
  }
}
