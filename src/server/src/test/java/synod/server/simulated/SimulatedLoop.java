package synod.server.simulated;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import synod.transport.EventLoop;

/**
 * An event loop on the thread of a test. Its time moves only by {@link #pass}. As in Netty, a pass
 * serves the timers that are due, and then the posted tasks until none is left.
 */
public final class SimulatedLoop implements EventLoop {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  /** Monotonic clocks begin anywhere, and this one passes 0 after ten seconds. */
  private static final long FIRST_READING = -10_000_000_000L;

  private static final int MOST_TASKS = 10_000_000;

  private final Deque<Runnable> posted = new ArrayDeque<>();
  private final TreeSet<Due> timers =
      new TreeSet<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::number));
  private long elapsed;
  private long lastNumber;
  private boolean isInWorker;

  private record Due(long at, long number, Runnable task) implements Runnable {
    @Override
    public void run() {
      task.run();
    }
  }

  /** Runs all that needs no time. */
  public void runUntilIdle() {
    for (int tasks = 0; !posted.isEmpty() || hasTimerBy(elapsed); tasks++) {
      if (tasks == MOST_TASKS) {
        throw new AssertionError("the loop is busy for ever");
      }
      if (posted.isEmpty()) {
        beginPass();
      } else {
        posted.remove().run();
      }
    }
  }

  private boolean hasTimerBy(long time) {
    return !timers.isEmpty() && timers.first().at() <= time;
  }

  private void beginPass() {
    while (hasTimerBy(elapsed)) {
      posted.add(timers.pollFirst());
    }
  }

  /** Moves the clocks, and runs each timer at its time. */
  public void pass(Duration time) {
    long end = elapsed + time.toNanos();
    for (runUntilIdle(); hasTimerBy(end); runUntilIdle()) {
      elapsed = timers.first().at();
    }
    elapsed = end;
  }

  @Override
  public long now() {
    return FIRST_READING + elapsed;
  }

  @Override
  public Instant timeOfDay() {
    return START.plusNanos(elapsed);
  }

  @Override
  public void post(Runnable task) {
    posted.add(task);
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    Due due = new Due(elapsed + Math.max(0, delay.toNanos()), ++lastNumber, task);
    timers.add(due);
    return () -> {
      timers.remove(due);
      posted.remove(due);
    };
  }

  @Override
  public void run(Runnable task) {
    if (isInWorker) {
      post(task);
    } else {
      task.run();
    }
  }

  @Override
  public <T> T call(Supplier<T> task) {
    return task.get();
  }

  @Override
  public long cpuTime() {
    return 0;
  }

  @Override
  public boolean isCurrent() {
    return !isInWorker;
  }

  @Override
  public Worker worker(String name) {
    return new Worker() {
      private boolean isClosed;

      @Override
      public void execute(Runnable task) {
        pool().execute(() -> runUnlessClosed(task));
      }

      private void runUnlessClosed(Runnable task) {
        if (!isClosed) {
          task.run();
        }
      }

      @Override
      public void close() {
        isClosed = true;
      }
    };
  }

  /** Work beside the loop ends in a later pass. */
  @Override
  public Executor pool() {
    return task -> after(Duration.ZERO, () -> runAsWorker(task));
  }

  private void runAsWorker(Runnable task) {
    isInWorker = true;
    try {
      task.run();
    } finally {
      isInWorker = false;
    }
  }
}
