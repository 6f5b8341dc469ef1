package synod.tools.load;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.client.Access;

/** Executes a plan on a thread of its own. */
public final class LoadRun {
  private final LoadPlan plan;
  private final Consumer<Result.Progress> listener;
  private final Measurements metrics = new Measurements();
  private final LoadClients clients;
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private final CountDownLatch done = new CountDownLatch(1);
  private final Instant startedAt = Instant.now();
  private volatile Intervals timeline;

  private LoadRun(
      LoadPlan plan,
      List<InetSocketAddress> addresses,
      Access access,
      Consumer<Result.Progress> listener) {
    this.plan = plan;
    this.listener = listener;
    this.clients = new LoadClients(plan, addresses, access, metrics);
    this.timeline = new Intervals(metrics, plan.intervalNs(), 0);
  }

  /**
   * Starts a run.
   *
   * @param addresses the replicas, among which the clients are distributed
   * @param access what each client needs to be let in
   * @param listener is called once a second on the thread of the run
   */
  public static LoadRun start(
      LoadPlan plan,
      List<InetSocketAddress> addresses,
      Access access,
      Consumer<Result.Progress> listener) {
    LoadRun run = new LoadRun(plan, List.copyOf(addresses), access, listener);
    Thread thread = new Thread(run::execute, "load");
    thread.setDaemon(true);
    thread.start();
    return run;
  }

  /** Reaches zero when the run has ended. */
  public CountDownLatch done() {
    return done;
  }

  /** Ends the run, which takes about a second, and returns the result. */
  public Result stop() throws InterruptedException {
    stopRequested.countDown();
    done.await();
    return new Result(
        plan,
        startedAt,
        timeline.total(),
        timeline.intervals(),
        metrics.longestOutage(timeline.total().toNs()),
        metrics.firstRefusal(),
        metrics.firstUnknown());
  }

  private void execute() {
    try {
      clients.connect();
      startClients();
      measure();
      clients.stop();
      timeline.endInterval(System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      clients.close();
      done.countDown();
    }
  }

  private void startClients() {
    long now = System.nanoTime();
    metrics.start(now);
    timeline = new Intervals(metrics, plan.intervalNs(), now);
    clients.start();
  }

  /** Ends all intervals but the last, which ends with the last reply. */
  private void measure() throws InterruptedException {
    long end = timeline.startNs() + plan.durationNs();
    while (timeline.nextEndNs() < end) {
      if (isStoppedBefore(timeline.nextEndNs())) {
        return;
      }
      long now = System.nanoTime();
      timeline.endInterval(now);
      clients.checkTimeouts(now);
      timeline.progress().ifPresent(listener);
    }
    isStoppedBefore(end);
  }

  private boolean isStoppedBefore(long ns) throws InterruptedException {
    return stopRequested.await(ns - System.nanoTime(), TimeUnit.NANOSECONDS);
  }
}
