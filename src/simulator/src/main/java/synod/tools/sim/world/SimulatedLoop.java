package synod.tools.sim.world;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.transport.EventLoop;

/**
 * The event loop of a simulated process. As in Netty, a pass takes the timers and sockets that are
 * ready, and then runs tasks until none is left. Each task takes a few microseconds.
 */
public final class SimulatedLoop implements EventLoop {
  /** In microseconds. */
  private static final int MAX_TASK_MICROS = 8;

  private static final int MAX_HICCUP_MICROS = 5_000;
  static final int MAX_WORK_MICROS = 2_000;

  private final Scheduler scheduler;
  private final SkewedClock clock;
  private final SplittableRandom random;
  private final LongSupplier hiccups;
  private final Runnable step = this::step;
  private Deque<Runnable> tasks = new ArrayDeque<>();
  private Deque<Runnable> nextPass = new ArrayDeque<>();
  private Runnable whenIdle = () -> {};
  private boolean isBusy;
  private boolean isCurrent;
  private long workedMicros;
  private Speed speed = Speed.UNLIMITED;

  /** The work of the running task that has not reached a whole microsecond, in ns. */
  private long workedNanos;

  /** By how many microseconds the running task is ahead of the world. */
  private long lead;

  private IntSupplier output = () -> 0;
  private int chargedBytes;

  private List<String> hungWorkers = List.of();

  /**
   * The time that work takes within a task, in ns. The simulator cannot see computation, so it
   * charges where a task touches its environment.
   *
   * @param call a reading of the clock or a check of the thread. The server makes a few for each
   *     command, and one for each connection that it lists or wakes
   * @param sentByte a byte for a client
   */
  public record Speed(long call, long sentByte) {
    static final Speed UNLIMITED = new Speed(0, 0);
  }

  /** {@code hiccups}: the tasks in ten thousand that take long, as during a garbage collection. */
  SimulatedLoop(
      Scheduler scheduler, SkewedClock clock, SplittableRandom random, LongSupplier hiccups) {
    this.scheduler = scheduler;
    this.clock = clock;
    this.random = random;
    this.hiccups = hiccups;
  }

  /** The check runs whenever no task is left. */
  void whenIdle(Runnable check) {
    whenIdle = check;
  }

  private void wake() {
    if (!isBusy) {
      isBusy = true;
      scheduler.in(1, step);
    }
  }

  private void step() {
    if (tasks.isEmpty()) {
      Deque<Runnable> empty = tasks;
      tasks = nextPass;
      nextPass = empty;
    }
    runAsTask(tasks.remove());
    if (lead > 0) {
      scheduler.pause(lead);
      lead = 0;
    }
    if (tasks.isEmpty() && nextPass.isEmpty()) {
      isBusy = false;
      whenIdle.run();
    } else {
      boolean isHiccup = random.nextInt(10_000) < hiccups.getAsLong();
      long took = 1L + random.nextInt(isHiccup ? MAX_HICCUP_MICROS : MAX_TASK_MICROS);
      workedMicros += took;
      scheduler.in(took, step);
    }
  }

  private void runAsTask(Runnable task) {
    boolean before = isCurrent;
    isCurrent = true;
    try {
      task.run();
    } finally {
      isCurrent = before;
    }
  }

  @Override
  public void post(Runnable task) {
    tasks.add(task);
    wake();
  }

  /** Runs the task in the next pass, as for a socket that has become ready. */
  public void inNextPass(Runnable task) {
    nextPass.add(task);
    wake();
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    Due timer = new Due(clock.micros() + TimeUnit.MICROSECONDS.convert(delay), task);
    timer.plan();
    return timer;
  }

  private final class Due implements Timer, Runnable {
    private final long at;
    private final Runnable task;
    private boolean isCancelled;

    Due(long at, Runnable task) {
      this.at = at;
      this.task = task;
    }

    /** The clock may become slower meanwhile. */
    void plan() {
      long left = at - clock.micros();
      if (isCancelled) {
        return;
      } else if (left > 0) {
        scheduler.in(clock.inWorld(left), this::plan);
      } else {
        inNextPass(this);
      }
    }

    @Override
    public void run() {
      if (!isCancelled) {
        task.run();
      }
    }

    @Override
    public void cancel() {
      isCancelled = true;
    }
  }

  @Override
  public void run(Runnable task) {
    if (isCurrent) {
      task.run();
    } else {
      post(task);
    }
  }

  /** No other task runs at this moment, so this one need not wait. */
  @Override
  public <T> T call(Supplier<T> task) {
    List<T> result = new ArrayList<>(1);
    runAsTask(() -> result.add(task.get()));
    return result.get(0);
  }

  @Override
  public boolean isCurrent() {
    charge(speed.call());
    return isCurrent;
  }

  public void setSpeed(Speed next) {
    speed = next;
  }

  /** The running task begins to fill a buffer for a client. {@code size} tells its bytes. */
  public void encodes(IntSupplier size) {
    chargeForOutput();
    output = size;
    chargedBytes = 0;
  }

  private void chargeForOutput() {
    int bytes = speed.sentByte() == 0 ? 0 : output.getAsInt();
    charge(Math.max(0, bytes - chargedBytes) * speed.sentByte());
    chargedBytes = bytes;
  }

  /** The running task computes for so many ns. The process stands still once the task has ended. */
  public void charge(long nanos) {
    if (nanos > 0 && isCurrent) {
      workedNanos += nanos;
      workedMicros += workedNanos / 1_000;
      lead = clock.work(workedNanos / 1_000);
      workedNanos %= 1_000;
    }
  }

  /** The running task computes for so long, and the process does nothing else meanwhile. */
  public void work(long micros) {
    workedMicros += micros;
    scheduler.pause(clock.work(micros));
  }

  /** The workers with these names run no task until the next call. */
  public void hangWorkers(String... names) {
    hungWorkers = List.of(names);
  }

  @Override
  public Worker worker(String name) {
    SimulatedThread thread =
        new SimulatedThread(scheduler, () -> hungWorkers.contains(name), () -> 0);
    return new Worker() {
      private boolean isClosed;

      @Override
      public void execute(Runnable task) {
        thread.addForDisk(random.nextInt(MAX_WORK_MICROS), () -> runUnlessClosed(task));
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

  @Override
  public Executor pool() {
    return task -> scheduler.in(random.nextInt(MAX_WORK_MICROS), task);
  }

  @Override
  public long cpuTime() {
    return TimeUnit.MICROSECONDS.toNanos(workedMicros);
  }

  @Override
  public long now() {
    chargeForOutput();
    charge(speed.call());
    return clock.now();
  }

  @Override
  public Instant timeOfDay() {
    return clock.timeOfDay();
  }

  @Override
  public long timeOfDayMs() {
    return clock.timeOfDayMs();
  }
}
