package synod.spec;

import java.util.Timer;
import java.util.TimerTask;
import tlc2.TLC;
import tlc2.TLCGlobals;
import tlc2.tool.ModelChecker;

/**
 * Runs TLC, and wakes it each second.
 *
 * <p>TLC suspends its workers before each report of progress. {@code StateQueue.suspendAll} misses
 * the signal of a worker that stops before it has begun to wait, and then waits for ever. That
 * happens on a busy machine.
 */
final class TlcMain {
  private static final long EVERY_MILLIS = 1_000;

  private TlcMain() {}

  public static void main(String[] arguments) throws Exception {
    new Timer("wake TLC", true).schedule(new Wake(), EVERY_MILLIS, EVERY_MILLIS);
    TLC.main(arguments);
  }

  private static final class Wake extends TimerTask {
    @Override
    public void run() {
      if (TLCGlobals.mainChecker instanceof ModelChecker checker) {
        checker.theStateQueue.resumeAllStuck();
      }
    }
  }
}
