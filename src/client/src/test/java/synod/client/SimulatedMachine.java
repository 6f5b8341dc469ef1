package synod.client;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * A machine that can sleep. Meanwhile its monotonic clock stands still, and nothing happens on it.
 */
final class SimulatedMachine implements Machine {
  /** Far from 0, so that nobody takes one clock for the other. */
  private static final long EPOCH = TimeUnit.DAYS.toNanos(20_000);

  /** Until then, a client has looked at its clocks. */
  private static final long LOOK = World.ms(150);

  final World world;
  private final ScriptedStore store;
  private long slept;
  private long awakeFrom;
  private long wallError;

  SimulatedMachine(World world, ScriptedStore store) {
    this.world = world;
    this.store = store;
  }

  @Override
  public long monotonicTime() {
    return Math.max(world.now(), awakeFrom) - slept;
  }

  @Override
  public long wallTime() {
    return EPOCH + world.now() + wallError;
  }

  /**
   * Sets the wall clock, but not within {@link #LOOK} after a sleep: a clock that is set back by as
   * much as the machine has slept hides the sleep.
   */
  void setWallClock(long nanosForward) {
    if (awake() > LOOK) {
      wallError += nanosForward;
    }
  }

  /** Begins at once. */
  void sleep(long nanos) {
    slept += nanos;
    awakeFrom = Math.max(world.now(), awakeFrom) + nanos;
  }

  /** How long it has been awake. Negative: it sleeps. */
  long awake() {
    return world.now() - awakeFrom;
  }

  /** Runs a task after so much time of this machine. */
  void after(long nanos, Runnable task) {
    at(monotonicTime() + Math.max(0, nanos), task);
  }

  private void at(long due, Runnable task) {
    world.after(
        due + slept - world.now(),
        () -> {
          if (monotonicTime() < due || awake() < 0) {
            at(due, task);
          } else {
            task.run();
          }
        });
  }

  @Override
  public Random random() {
    return world.random;
  }

  @Override
  public ReplicaConnection connect(String replica, Access access, int silenceMs)
      throws IOException {
    return store.connect(this, replica);
  }

  // ---------------------------------------------------------------- threads

  @Override
  public Thread thread(Runnable task) {
    return world.new Strand(task) {
      @Override
      public synchronized void start() {
        super.start();
        after(0, alarm());
      }
    };
  }

  @Override
  public void pause(int ms) {
    World.Strand thread = (World.Strand) Thread.currentThread();
    after(World.ms(ms), thread.alarm());
    thread.park();
  }

  @Override
  public ScheduledExecutorService timer() {
    return new Executor(0);
  }

  @Override
  public ExecutorService callbacks() {
    return new Executor(2);
  }

  /** Runs tasks in order. */
  private final class Executor extends AbstractExecutorService implements ScheduledExecutorService {
    private final int delayMs;
    private long last;

    /** {@code delayMs}: how long a task waits at most, since another one is running. */
    Executor(int delayMs) {
      this.delayMs = delayMs;
    }

    @Override
    public void execute(Runnable task) {
      last = Math.max(last, monotonicTime() + world.between(0, delayMs));
      at(last, task);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
      Task<Object> scheduled = new Task<>(task);
      after(unit.toNanos(delay), scheduled);
      return scheduled;
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable r, long first, long d, TimeUnit unit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable task, long first, long delay, TimeUnit unit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }

  private static final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    Task(Runnable task) {
      super(task, null);
    }

    @Override
    protected void setException(Throwable failure) {
      throw new AssertionError(failure);
    }

    @Override
    public long getDelay(TimeUnit unit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public int compareTo(Delayed other) {
      throw new UnsupportedOperationException();
    }
  }
}
