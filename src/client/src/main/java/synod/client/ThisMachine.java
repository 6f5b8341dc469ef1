package synod.client;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The clocks, sockets and threads of the JVM. */
final class ThisMachine implements Machine {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Clock clock;

  /** {@code clock}: the wall clock. */
  ThisMachine(Clock clock) {
    this.clock = clock;
  }

  @Override
  public long monotonicTime() {
    return System.nanoTime();
  }

  @Override
  public long wallTime() {
    Instant now = clock.instant();
    return now.getEpochSecond() * NANOS + now.getNano();
  }

  @Override
  public Random random() {
    return ThreadLocalRandom.current();
  }

  @Override
  public ReplicaConnection connect(String replica, Access access, int silenceMs)
      throws IOException {
    return new RespSocket(ClientSettings.address(replica), access, silenceMs);
  }

  @Override
  public Thread thread(Runnable task) {
    return daemon("synod-client", task);
  }

  @Override
  public void pause(int ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public ScheduledExecutorService timer() {
    var timer =
        new ScheduledThreadPoolExecutor(
            1, daemons("synod-client-timer"), new ThreadPoolExecutor.DiscardPolicy());
    // Otherwise a released lock stays in memory, and wakes the thread when its tasks were due.
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  /** After the end, continuations run on the thread that completes their future. */
  @Override
  public ExecutorService callbacks() {
    return new ThreadPoolExecutor(
        1,
        1,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        daemons("synod-client-callbacks"),
        (task, executor) -> task.run());
  }

  private static ThreadFactory daemons(String name) {
    return task -> daemon(name, task);
  }

  private static Thread daemon(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
