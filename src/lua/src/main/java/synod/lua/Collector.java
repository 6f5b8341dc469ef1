package synod.lua;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Prices;
import synod.lua.FunctionCode.Cell;
import synod.lua.FunctionCode.Frame;

/**
 * Gives a run back the memory of the values that a loop has made and dropped. Java frees them, but
 * at other moments on each replica. So this class measures what is left, from the program alone.
 *
 * <p>The Java stack holds values that no tracing can find. But between two iterations of a loop,
 * all of these are older than the loop. So each loop is a generation of its own.
 *
 * <ol>
 *   <li>All memory that was charged before the loop began stays charged.
 *   <li>A newer value stays if the loop's variables reach it, or an older function, or an older
 *       table that has changed since.
 *   <li>A string counts once for each reference. Whether two are one object may differ between
 *       replicas.
 *   <li>The run is never charged more than it would be without this class.
 * </ol>
 *
 * <p>Discarded values keep counting once the script has created a coroutine or called {@code
 * loadstring}.
 */
final class Collector {
  private final Budget run;
  private final Prices.Scripts prices;

  /** The tables and functions that the run is charged for, the oldest first. */
  private final List<Traced> made = new ArrayList<>();

  private boolean isOn;
  private boolean isPaused;

  /** A value that can refer to others. */
  abstract static class Traced {
    /** True only during a collection, for a value of the loop that nothing has reached yet. */
    private boolean isUnreached;

    /** Whether it may have got another reference since the loop with this number began. */
    abstract boolean mayHaveChangedIn(long loop);

    /** Passes its references to the trace, and returns its own bytes. */
    abstract long trace(Trace trace, Prices.Scripts prices);
  }

  Collector(Budget run) {
    this.run = run;
    this.prices = run.prices().scripts();
    this.isOn = run.rules.collectsGarbage();
  }

  void add(Traced value) {
    if (isOn) {
      made.add(value);
    }
  }

  /** Ends all collecting, because the run has made a value that cannot be traced. */
  void stop() {
    isOn = false;
    made.clear();
  }

  /**
   * Loops that begin during a pause free nothing, because they may hand their values to the host,
   * which keeps them.
   */
  void pause(boolean pauses) {
    isPaused = pauses;
  }

  /** A loop begins. */
  Generation begin() {
    return new Generation();
  }

  /** The values of one execution of a loop. */
  final class Generation {
    private final long loop = ++run.loops;
    private final int older = made.size();
    private final long olderBytes = run.allocated();
    private long due = isOn && !isPaused ? nextDue() : Long.MAX_VALUE;

    private long nextDue() {
      long paid = run.allocated();
      return paid + Math.max(prices.garbageBytes(), paid / prices.garbageShare());
    }

    /** An iteration has ended. {@code control} is what the loop keeps for the next one. */
    void iterated(Frame frame, Object control) {
      if (run.allocated() > due && isOn) {
        collect(frame, control);
      }
    }

    private void collect(Frame frame, Object control) {
      List<Traced> newer = made.subList(older, made.size());
      newer.forEach(value -> value.isUnreached = true);
      Trace trace = new Trace();
      trace.reach(control);
      trace.reachAll(frame.locals);
      for (Traced value : made.subList(0, older)) {
        if (value.mayHaveChangedIn(loop)) {
          trace.open.push(value);
        }
      }
      long live = olderBytes + trace.finish();
      long visited = trace.visited + made.size();
      newer.removeIf(value -> value.isUnreached);
      run.release(Math.max(0, run.allocated() - live));
      due = nextDue();
      run.step(visited / prices.tracedPerStep());
    }
  }

  /** Adds up the bytes that are reachable from some values. */
  final class Trace {
    private final Deque<Traced> open = new ArrayDeque<>();
    private long bytes;
    private long visited;

    void reachAll(@Nullable Object[] values) {
      for (Object value : values) {
        reach(value);
      }
    }

    void reach(@Nullable Object value) {
      visited++;
      switch (value) {
        case Bytes text -> bytes += (long) prices.stringBytes() + text.size();
        // A number is an object too, and no allocation has paid for it.
        case Double _ -> bytes += prices.stringBytes();
        case Cell cell -> reach(cell.value);
        case Traced other -> {
          if (other.isUnreached) {
            other.isUnreached = false;
            open.push(other);
          }
        }
        case LuaFunction function -> bytes += function.keptBytes();
        case null, default -> {}
      }
    }

    private long finish() {
      while (!open.isEmpty()) {
        long own = open.pop().trace(this, prices);
        bytes += own;
      }
      return bytes;
    }
  }
}
