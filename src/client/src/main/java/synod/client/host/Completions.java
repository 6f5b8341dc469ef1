package synod.client.host;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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

  /** How many threads wait for each future. */
  private final Map<ClientFuture<?>, Integer> waiters = new LinkedHashMap<>();

  private @Nullable ClientFuture<?> awaitedByLane;

  Completions(Machine machine, Workers workers) {
    this.machine = machine;
    this.lane = new Lane(machine, workers);
  }

  synchronized void add(ClientFuture<?> future, Runnable task) {
    if (lane.add(future, task) && waiters.containsKey(future)) {
      hurry(future);
    }
  }

  synchronized void beginWait(ClientFuture<?> future) {
    waiters.merge(future, 1, Integer::sum);
    if (lane.isRunBy(Thread.currentThread())) {
      awaitedByLane = future;
    }
    if (lane.has(future)) {
      hurry(future);
    }
  }

  synchronized void endWait(ClientFuture<?> future) {
    waiters.merge(future, -1, Integer::sum);
    if (waiters.remove(future, 0) && future.equals(awaitedByLane)) {
      awaitedByLane = null;
    }
  }

  private void hurry(ClientFuture<?> future) {
    if (future.equals(awaitedByLane)) {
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
