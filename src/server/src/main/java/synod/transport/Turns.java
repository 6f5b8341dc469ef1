package synod.transport;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a crowd of connections from holding up the timers and links of their event loop. Netty
 * serves all ready sockets and tasks in one pass, and ten thousand of them take long enough for an
 * election. Once a pass has lasted too long, further turns wait for later passes, in their order.
 */
public final class Turns {
  private static final long PASS_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  /** Only after so many turns is the rest of a pass measured, so most turns read no clock. */
  static final int UNMEASURED = 256;

  private final Executor nextPass;
  private final LongSupplier clock;
  private final Set<Runnable> waiting = new LinkedHashSet<>();
  private int turns;
  private long measuredFrom;

  /** {@code nextPass} runs a task after the timers and sockets. {@code clock}: in ns. */
  Turns(Executor nextPass, LongSupplier clock) {
    this.nextPass = nextPass;
    this.clock = clock;
  }

  public static Turns of(EventLoop loop) {
    return new Turns(task -> loop.after(Duration.ZERO, task), loop::now);
  }

  /** Whether a turn would have to wait. */
  public boolean areOver() {
    return turns >= UNMEASURED && clock.getAsLong() - measuredFrom > PASS_NANOS;
  }

  /** Runs the turn now or in a later pass. It must not throw. Equal turns wait only once. */
  public void take(Runnable turn) {
    if (areOver()) {
      waiting.add(turn);
      return;
    }
    if (++turns == UNMEASURED) {
      measure();
    }
    turn.run();
  }

  private void measure() {
    measuredFrom = clock.getAsLong();
    nextPass.execute(this::beginPass);
  }

  private void beginPass() {
    measuredFrom = clock.getAsLong();
    while (!waiting.isEmpty() && !areOver()) {
      Runnable first = waiting.iterator().next();
      waiting.remove(first);
      first.run();
    }
    if (waiting.isEmpty()) {
      turns = 0;
    } else {
      measure();
    }
  }
}
