package synod.transport;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import synod.paxos.flow.FairQueue;

/**
 * Shares the event loop between the protocol and the clients, and among the clients (rule 46). All
 * work for clients runs in measured slices. A slice asks {@link #isSliceOver} between two commands,
 * replies or messages, and requests another slice for the rest.
 *
 * <ol>
 *   <li>The slices of one pass take 10 ms. Then timers, links and roles run. If those take longer,
 *       so may the next slices, up to 100 ms.
 *   <li>A slice runs at once while none waits. Otherwise it waits in one of four lanes, which get
 *       equal time: for light connections, busy or new ones, those with messages, and shared jobs.
 *       So neither a crowd of new or busy connections nor a burst of messages delays a connection
 *       that only renews its lock.
 *   <li>In the lane of busy connections, a long slice delays the next one of its connection until
 *       the others have had as much time, and by a second at most.
 * </ol>
 */
public final class ClientScheduler {
  static final long MIN_PASS = MILLISECONDS.toNanos(10);
  static final long MAX_PASS = MILLISECONDS.toNanos(100);

  /** In a shorter slice, most of the time would go into its write to the socket. */
  static final long MIN_SLICE = MICROSECONDS.toNanos(200);

  private static final long MAX_DELAY = SECONDS.toNanos(1);

  /** A connection counts as busy until it sends a request so long after its start. */
  static final long NEW_NANOS = SECONDS.toNanos(1);

  private final Executor nextPass;
  private final LongSupplier clock;
  private final Runnable beginPass = this::beginPass;
  private final long origin;
  private final Lane light = new Lane(MIN_SLICE);
  private final Lane shared = new Lane(MIN_PASS / 2);
  private final Lane busy = new Lane(MIN_SLICE);
  private final Lane subscribers = new Lane(MIN_PASS / 10);
  private final List<Lane> lanes = List.of(light, shared, busy, subscribers);
  private int waiting;
  private long arrivals;

  /** The time that the last lane had used when it was picked. */
  private long laneTime;

  /** The time that is left for slices in this pass. */
  private long left = MIN_PASS;

  private long sliceEnd;
  private long yieldedAt;
  private @Nullable Job running;
  private boolean isPassPlanned;

  private static final class Lane {
    private final FairQueue<Job> jobs = FairQueue.byTime();
    private final long minSlice;
    private long used;

    Lane(long minSlice) {
      this.minSlice = minSlice;
    }
  }

  /** {@code nextPass} runs a task after the timers and sockets. {@code clock}: in ns. */
  ClientScheduler(Executor nextPass, LongSupplier clock) {
    this.nextPass = nextPass;
    this.clock = clock;
    this.origin = clock.getAsLong();
  }

  public static ClientScheduler of(EventLoop loop) {
    return new ClientScheduler(task -> loop.after(Duration.ZERO, task), loop::now);
  }

  /**
   * Returns the job of a new connection. {@code slice} must not throw. {@code hasMessages} tells
   * whether messages of its subscriptions wait to be written.
   */
  public Job newJob(Runnable slice, BooleanSupplier hasMessages) {
    return new Job(slice, false, hasMessages);
  }

  /** Returns a job that works for many connections, and so gets as much time as all of them. */
  public Job newSharedJob(Runnable slice) {
    return new Job(slice, true, () -> false);
  }

  /** Whether the running slice should end. A slice does one step before it asks. */
  public boolean isSliceOver() {
    return running != null && now() >= sliceEnd;
  }

  /** Under overload, the newest of the busy connections go first. */
  public void serveNewestFirst(boolean on) {
    busy.jobs.setOverloaded(on);
  }

  private long now() {
    return clock.getAsLong() - origin;
  }

  /** Work that runs in slices, one at a time. */
  public final class Job {
    private final Runnable slice;
    private final boolean isShared;
    private final BooleanSupplier hasMessages;
    private final long createdAt = now();

    /** A moving average of its slices. One that a collection has hit does not make it busy. */
    private long cost;

    private long lastSlice;
    private long arrival;
    private boolean isWaiting;
    private boolean isNew = true;

    private Job(Runnable slice, boolean isShared, BooleanSupplier hasMessages) {
      this.hasMessages = hasMessages;
      this.slice = slice;
      this.isShared = isShared;
    }

    /** Records that its connection was read at this time. */
    public void hasRead(long at) {
      isNew &= at - origin - createdAt < NEW_NANOS;
    }

    /** Runs a slice now or later. A job waits only once, however often it asks. */
    public void request() {
      if (!tryToRun(slice)) {
        requestLater();
      }
    }

    /** Runs a slice after the loop has served its timers and sockets, or other jobs have run. */
    public void requestLater() {
      if (!isWaiting) {
        enqueue(this);
      }
    }

    /** Runs a slice ahead of the jobs that wait, and only a short one if there are any. */
    public void runNow() {
      if (!tryToRun(slice)) {
        run(this, slice, MIN_SLICE);
      }
    }

    /** Runs other work of this job as a slice, unless that would have to wait. */
    public boolean tryToRun(Runnable work) {
      boolean mayRun = waiting == 0 && running == null && left > 0;
      if (mayRun) {
        run(this, work, MIN_PASS);
      }
      return mayRun;
    }

    /** Whether it has requested a slice that has not begun yet. */
    public boolean isWaiting() {
      return isWaiting;
    }
  }

  private void enqueue(Job job) {
    long now = now();
    boolean isLight = !job.isNew && job.cost < MIN_SLICE;
    Lane ofHeavy = job.isShared ? shared : job.hasMessages.getAsBoolean() ? subscribers : busy;
    Lane lane = isLight ? light : ofHeavy;
    long delay = lane == busy ? Math.min(MAX_DELAY, job.lastSlice * lane.jobs.size()) : 0;
    boolean goesOnWithBacklog = lane == busy && job.equals(running) && job.arrival > 0;
    job.arrival = goesOnWithBacklog ? job.arrival : ++arrivals;
    job.isWaiting = true;
    lane.used = Math.max(lane.used, laneTime);
    lane.jobs.add(job, now + delay, job.arrival);
    waiting++;
    planPass(now);
  }

  private void planPass(long now) {
    if (!isPassPlanned) {
      isPassPlanned = true;
      yieldedAt = now;
      nextPass.execute(beginPass);
    }
  }

  private void beginPass() {
    left = Math.max(MIN_PASS, Math.min(MAX_PASS, now() - yieldedAt));
    // Only the jobs that wait now: the sockets may have work for others meanwhile.
    for (int slices = waiting; slices > 0 && left > 0; slices--) {
      runNext();
    }
    isPassPlanned = false;
    if (waiting > 0) {
      planPass(now());
    }
  }

  private void runNext() {
    Lane lane = leastServed();
    Job job = lane.jobs.take();
    job.isWaiting = false;
    long length = Math.max(lane.minSlice, MIN_PASS / waiting);
    waiting--;
    laneTime = lane.used;
    run(job, job.slice, length);
    lane.used += job.lastSlice;
  }

  private Lane leastServed() {
    Lane least = null;
    for (Lane lane : lanes) {
      if (!lane.jobs.isEmpty() && (least == null || lane.used < least.used)) {
        least = lane;
      }
    }
    return Objects.requireNonNull(least);
  }

  private void run(Job job, Runnable work, long length) {
    long began = now();
    sliceEnd = began + length;
    running = job;
    try {
      work.run();
    } finally {
      running = null;
    }
    // A pause of the process must not count as the work of one job.
    long took = Math.min(now() - began, MAX_PASS);
    job.lastSlice = took;
    job.cost = job.cost + (Math.min(took, 6 * MIN_SLICE) - job.cost) / 8;
    left -= took;
  }
}
