package synod.replica;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import synod.config.Settings;
import synod.transport.EventLoop;

/**
 * Ticks the roles of a replica, and less often while the replica is idle. An idle replica only
 * waits for keep-alives, and each tick wakes two threads.
 *
 * <p>{@link #wake} comes before new work for the roles. It ticks an idle replica at once, so the
 * roles never measure a timeout from an old tick.
 */
final class IdleTicker {
  private final Timer timer;
  private final Pace pace;
  private final BooleanSupplier busy;
  private final Runnable tick;
  private volatile boolean awake = true;
  private volatile boolean idle;
  private Runnable cancel = () -> {};
  private Duration interval = Duration.ZERO;
  private long quietTicks;
  private boolean stopped;

  /**
   * Schedules tasks on the thread that ticks. All methods of the ticker except {@link #wake} do
   * their work on that thread.
   */
  interface Timer {
    /** Returns an action that cancels the task. */
    Runnable after(Duration delay, Runnable task);

    /** Runs the task at once if the caller is on this thread, else soon. */
    void run(Runnable task);

    static Timer of(EventLoop loop) {
      return new Timer() {
        @Override
        public Runnable after(Duration delay, Runnable task) {
          return loop.after(delay, task)::cancel;
        }

        @Override
        public void run(Runnable task) {
          loop.run(task);
        }
      };
    }
  }

  /**
   * How often to tick.
   *
   * @param interval between two ticks
   * @param quietTicks the replica is idle after this many ticks without work
   * @param idleInterval between two ticks of an idle replica
   */
  record Pace(Duration interval, int quietTicks, Duration idleInterval) {
    /**
     * Returns a pace that becomes idle after one suspect timeout, and then ticks twice per
     * keep-alive.
     */
    static Pace of(Settings.Liveness liveness) {
      Duration tick = liveness.tick();
      Duration half = liveness.keepAlive().dividedBy(2);
      return new Pace(
          tick,
          Math.toIntExact(liveness.suspect().dividedBy(tick)),
          half.compareTo(tick) > 0 ? half : tick);
    }
  }

  /**
   * Creates a ticker that has not started yet.
   *
   * @param busy whether there is work that no call of {@link #wake} announces
   * @param tick ticks the roles
   */
  IdleTicker(Timer timer, Pace pace, BooleanSupplier busy, Runnable tick) {
    this.timer = timer;
    this.pace = pace;
    this.busy = busy;
    this.tick = tick;
  }

  /** Starts ticking. The first tick comes after one interval. */
  void start() {
    timer.run(this::schedule);
  }

  /** Stops for good: {@link #wake} has no effect afterwards. */
  void stop() {
    timer.run(() -> {
      stopped = true;
      cancel.run();
    });
  }

  /** Announces work for the roles. Any thread may call it. */
  void wake() {
    if (!awake) {
      awake = true;
      if (idle) {
        timer.run(this::tickNow);
      }
    }
  }

  /** Runs the task on the thread that ticks: at once if the caller is that thread. */
  void run(Runnable task) {
    timer.run(task);
  }

  private void tickNow() {
    if (idle && !stopped) {
      cancel.run();
      tick();
    }
  }

  private void tick() {
    quietTicks = awake || busy.getAsBoolean() ? 0 : quietTicks + 1;
    awake = false;
    idle = quietTicks > pace.quietTicks();
    tick.run();
    schedule();
  }

  private void schedule() {
    interval = idle ? pace.idleInterval() : pace.interval();
    cancel = timer.after(interval, this::tick);
  }

  /** During a tick, returns how long after the last one it was due. */
  Duration interval() {
    return interval;
  }
}
