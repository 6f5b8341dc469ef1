package synod.spec;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Timer;
import java.util.TimerTask;
import tlc2.TLC;
import tlc2.TLCGlobals;
import tlc2.tool.ModelChecker;
import util.ToolIO;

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

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    skipTheSearchOfNodes();
    new Timer("wake TLC", true).schedule(new Wake(), EVERY_MILLIS, EVERY_MILLIS);
    TLC.main(arguments);
  }

  /**
   * TLC lists each literal of a module, so that an editor can clear them between runs. It searches
   * this list before each addition, which takes minutes for the literals of a few dozen traces.
   */
  private static void skipTheSearchOfNodes() throws ReflectiveOperationException {
    Field nodes = ToolIO.class.getDeclaredField("semanticNodes");
    nodes.setAccessible(true);
    nodes.set(null, new UnsearchedList());
  }

  /** A node that it lists twice would merely be cleared twice. */
  private static final class UnsearchedList extends ArrayList<Object> {
    private static final long serialVersionUID = 1;

    @Override
    public boolean contains(Object node) {
      return false;
    }
  }

  private static final class Wake extends TimerTask {
    @Override
    public void run() {
      ModelChecker checker = TLCGlobals.mainChecker;
      if (checker != null) {
        checker.theStateQueue.resumeAllStuck();
      }
    }
  }
}
