package synod.store.scripts;

import java.util.function.LongSupplier;
import synod.commands.CommandLimits;
import synod.commands.RefusalCode;
import synod.store.log.ScriptGrant;

/**
 * The credit of a request with a {@link ScriptGrant}. Its scripts share a fixed number of steps.
 */
public final class GrantedCredit extends Credit {
  /**
   * The default initial budget of a write. It lasts about 10 ms, or many times as long before the
   * JVM has compiled the interpreter.
   */
  private static final long INITIAL_STEPS = 500_000;

  /**
   * The initial budget of a read. It is small because a longer read can run again on another
   * thread, at no cost to other replicas.
   */
  private static final long INITIAL_STEPS_OF_READ = 200_000;

  /**
   * The steps that each call adds to the initial budget, if the grant sets that budget. They cover
   * a simple command and the code around it, so a loop with costly calls or without calls gains
   * little.
   */
  private static final long STEPS_PER_CALL = 400;

  private static final long MAX_FOR_CALLS = 3_500_000;

  private final ScriptGrant grant;
  private long stepsForCalls;
  private boolean hasRun;
  private long usedSteps;
  private long peakMemory;
  private LongSupplier memoryOfScript = () -> 0;

  GrantedCredit(ScriptHost host, ScriptGrant grant) {
    super(host);
    this.grant = grant;
  }

  @Override
  public long begin(long steps, LongSupplier memory) {
    hasRun = true;
    memoryOfScript = memory;
    if (host.isHeapKnown()) {
      open(grant.isInitial() ? 0 : beyond(limits.maxMemory()));
    }
    return Math.max(0, allSteps() - usedSteps);
  }

  private long allSteps() {
    return grant.isInitial()
        ? Math.min(limits.maxSteps(), initialSteps() + stepsForCalls)
        : Math.min(prices.times() * limits.maxSteps(), grant.steps());
  }

  private long initialSteps() {
    return Math.max(
        grant.terms().initialSteps(), host.isReadOnly() ? INITIAL_STEPS_OF_READ : INITIAL_STEPS);
  }

  @Override
  public void end(long steps) {
    usedSteps += steps;
    peakMemory = peakMemory();
    memoryOfScript = () -> 0;
    super.end(steps);
  }

  @Override
  public long earn(long work) {
    if (grant.terms().initialSteps() == 0) {
      return 0;
    }
    long before = allSteps();
    stepsForCalls = Math.min(MAX_FOR_CALLS, stepsForCalls + STEPS_PER_CALL);
    return allSteps() - before;
  }

  @Override
  public long stepsOfCall() {
    return grant.isInitial() ? limits.maxSteps() : super.stepsOfCall();
  }

  @Override
  public long extraSteps() {
    return usedSteps;
  }

  /** Returns the peak memory of the values of any one script, in bytes. */
  public long peakMemory() {
    return Math.max(peakMemory, memoryOfScript.getAsLong());
  }

  /**
   * Whether a larger grant might avoid this refusal. Such a refusal ends the whole request, since a
   * script or a transaction that continued would have an effect that depends on its grant.
   */
  boolean isExceeded(RefusalCode code) {
    return hasRun
        && switch (code) {
          case SCRIPT_STEPS, SMALL_HEAP -> true;
          case SCRIPT_MEMORY, SCRIPT_REPLY -> grant.isInitial();
          default -> grant.isInitial() && code.limit().equals(CommandLimits.STEPS);
        };
  }
}
