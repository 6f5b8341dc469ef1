package synod.client.host;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Completes futures in a {@link Lane}, in the order of their results. Their continuations run there
 * too, and may block. So a future leaves the lane if a thread waits for it:
 *
 * <ol>
 *   <li>at once, if that thread runs the lane;
 *   <li>after {@link #OVERDUE_CHECKS}, if the future has no continuation whose order matters.
 * </ol>
 */
final class Completions {
  private static final int OVERDUE_CHECKS = 2;

  private final Machine machine;
  private final Lane lane;

  /** The state of one future. Waiting threads change it without a lock. */
  static final class Waits {
    private final AtomicInteger threads = new AtomicInteger();
    private volatile boolean includeLane;
    private volatile boolean isResultQueued;
  }

  Completions(Machine machine, Workers workers) {
    this.machine = machine;
    this.lane = new Lane(machine, workers);
  }

  void add(ClientFuture<?> future, Runnable task) {
    future.waits.isResultQueued = true;
    if (lane.add(future, task) && future.waits.threads.get() > 0) {
      hurry(future);
    }
  }

  void beginWait(ClientFuture<?> future) {
    if (lane.isRunBy(Thread.currentThread())) {
      future.waits.includeLane = true;
    }
    future.waits.threads.incrementAndGet();
    if (future.waits.isResultQueued) {
      machine.post(() -> hurry(future));
    }
  }

  void endWait(ClientFuture<?> future) {
    if (future.waits.threads.decrementAndGet() == 0) {
      future.waits.includeLane = false;
    }
  }

  private void hurry(ClientFuture<?> future) {
    if (future.waits.includeLane) {
      lane.release(future);
    } else if (!future.hasContinuation()) {
      releaseAfter(OVERDUE_CHECKS, future);
    }
  }

  private void releaseAfter(int checks, ClientFuture<?> future) {
    if (checks == 0) {
      lane.release(future);
    } else if (lane.has(future)) {
      machine.after(Lane.CHECK_NANOS, () -> releaseAfter(checks - 1, future));
    }
  }
}
