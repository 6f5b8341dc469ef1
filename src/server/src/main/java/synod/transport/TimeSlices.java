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
 * election. Once a pass has lasted too long, further slices wait for later passes, in their order.
 */
public final class TimeSlices {
  private static final long PASS_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  /** Only after so many slices is the rest of a pass measured, so most slices read no clock. */
  static final int UNMEASURED = 256;

  private final Executor nextPass;
  private final LongSupplier clock;
  private final Set<Runnable> waiting = new LinkedHashSet<>();
  private int slices;
  private long measuredFrom;

  /** {@code nextPass} runs a task after the timers and sockets. {@code clock}: in ns. */
  TimeSlices(Executor nextPass, LongSupplier clock) {
    this.nextPass = nextPass;
    this.clock = clock;
  }

  public static TimeSlices of(EventLoop loop) {
    return new TimeSlices(task -> loop.after(Duration.ZERO, task), loop::now);
  }

  /** Whether a slice would have to wait. */
  public boolean areOver() {
    return slices >= UNMEASURED && clock.getAsLong() - measuredFrom > PASS_NANOS;
  }

  /** Runs the slice now or in a later pass. It must not throw. Equal slices wait only once. */
  public void take(Runnable slice) {
    if (areOver()) {
      waiting.add(slice);
      return;
    }
    if (++slices == UNMEASURED) {
      measure();
    }
    slice.run();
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
      slices = 0;
    } else {
      measure();
    }
  }
}
