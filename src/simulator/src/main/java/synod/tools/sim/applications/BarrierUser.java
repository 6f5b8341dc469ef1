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
  private static final long PAUSE_MS = 100;

  /** After so many quick reads in a row, the client has also repeated the read of the wait. */
  private static final int QUICK_READS = 3;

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

  void startWaiting() {
    barrier.set();
    app.repeat(200, this::round);
    app.afterFaults.add(
        new Goal("L14: a waiter misses a removal", () -> store.removals() <= dueAfter));
  }

  void startChanging() {
    app.after(app.upTo(ACTIVE_MS), barrier::set);
    app.after(
        ACTIVE_MS - app.upTo(ACTIVE_MS / 2),
        () -> {
          barrier.remove();
          barrier.set();
        });
  }

  private void round() throws InterruptedException {
    boolean wasSet = store.value(RecipeHistory.BARRIER).isPresent();
    int removals = store.removals();
    CompletableFuture<Boolean> wait =
        app.oneIn(4)
            ? barrier.await(Duration.ofMillis(app.upTo(300)))
            : barrier.await().thenApply(_ -> true);
    for (int quickReads = 0; !wait.isDone() && app.isWorking(); app.machine.block(PAUSE_MS)) {
      if (quickReads < QUICK_READS) {
        quickReads = readsQuickly() ? quickReads + 1 : 0;
        dueAfter = quickReads == QUICK_READS ? store.removals() : dueAfter;
      }
    }
    dueAfter = Integer.MAX_VALUE;
    if (wait.isCompletedExceptionally()) {
      app.check(app.isClosed(), "L14", () -> "a wait fails: " + wait.exceptionNow());
    } else if (wait.getNow(false)) {
      app.check(!wasSet || store.removals() > removals, "L14", () -> "a waiter passes early");
    }
  }

  private boolean readsQuickly() {
    long begin = app.nowMs();
    boolean isRead =
        app.client.get(RecipeHistory.BARRIER).handle((value, _) -> value != null).join();
    return isRead && app.nowMs() - begin < QUICK_MS;
  }
}
