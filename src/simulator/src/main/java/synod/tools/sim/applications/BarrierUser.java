package synod.tools.sim.applications;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import synod.client.Barrier;
import synod.tools.sim.applications.Application.Goal;

/**
 * Waits at a barrier, sets it, and removes it only to set it again at once (L14). It changes the
 * barrier only early in its life, since a later change would make up for a lost wake-up.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the checks see every outcome
final class BarrierUser {
  private static final long ACTIVE_MS = 2_500;
  private static final long QUICK_MS = 40;

  private final Application app;
  private final RecipeHistory store;
  private final Barrier barrier;

  /** The open wait must end once the store has more removals than this. */
  private int dueAfter = Integer.MAX_VALUE;

  BarrierUser(Application app, RecipeHistory store) {
    this.app = app;
    this.store = store;
    this.barrier = app.client.barrier(RecipeHistory.BARRIER);
  }

  void start() {
    barrier.set();
    app.after(app.upTo(ACTIVE_MS), barrier::set);
    app.after(
        app.upTo(ACTIVE_MS),
        () -> {
          barrier.remove();
          barrier.set();
        });
    app.repeat(200, this::round);
    app.afterFaults.add(
        new Goal("L14: a waiter misses a removal", () -> store.removals() <= dueAfter));
  }

  private void round() throws InterruptedException {
    boolean wasSet = store.value(RecipeHistory.BARRIER).isPresent();
    int removals = store.removals();
    CompletableFuture<Boolean> wait =
        app.oneIn(4)
            ? barrier.await(Duration.ofMillis(app.upTo(300)))
            : barrier.await().thenApply(_ -> true);
    boolean isServed = readsQuickly();
    if (isServed && readsQuickly()) { // a read that got BUSY is repeated between these two
      dueAfter = store.removals();
    }
    while (!wait.isDone() && app.isWorking()) {
      app.machine.block(50);
    }
    dueAfter = Integer.MAX_VALUE;
    if (wait.isCompletedExceptionally()) {
      app.check(app.isClosed(), "L14", () -> "a wait fails: " + wait.exceptionNow());
    } else if (wait.getNow(false)) {
      app.check(!wasSet || store.removals() > removals, "L14", () -> "a waiter passes early");
    }
  }

  /** If so, the store serves this client, and the wait before the read has begun there. */
  private boolean readsQuickly() throws InterruptedException {
    long begin = app.nowMs();
    boolean isRead =
        app.client.get(RecipeHistory.BARRIER).handle((value, _) -> value != null).join();
    boolean isQuick = isRead && app.nowMs() - begin < QUICK_MS;
    app.machine.block(2 * QUICK_MS);
    return isQuick;
  }
}
