package synod.tools.sim.applications;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import synod.client.DoubleBarrier;
import synod.tools.sim.applications.Application.Goal;

/** A thread that enters and leaves a double barrier, round after round, or gives up (L15). */
final class DoubleBarrierUser {
  private final Application app;
  private final RecipeHistory store;
  private final DoubleBarrier barrier;

  /** The key of the present member, as its requests show it. */
  private String member = "";

  private CompletableFuture<?> entering = CompletableFuture.completedFuture(true);
  private boolean hasCompletedARound;
  private boolean haveFaultsEnded;

  DoubleBarrierUser(Application app, RecipeHistory store) {
    this.app = app;
    this.store = store;
    this.barrier =
        app.client.doubleBarrier(
            RecipeHistory.DOUBLE_BARRIER, RecipeHistory.MEMBERS_OF_ROUND, app.timeToLive);
  }

  void start() {
    app.repeat(200, this::round);
    app.afterFaults.add(new Goal("L15: a member never gets through", this::completesANewRound));
    app.checkUntil(() -> !app.isWorking() && entering.cancel(false));
  }

  private boolean completesANewRound() {
    hasCompletedARound &= haveFaultsEnded;
    haveFaultsEnded = true;
    return hasCompletedARound;
  }

  /** Sees each request of the client. Those of a later member follow those of an earlier one. */
  void sends(List<String> request) {
    int set = request.indexOf("SET");
    if (set >= 0 && request.get(set + 2).equals("waiting")) {
      member = request.get(set + 1);
    }
  }

  private void round() throws InterruptedException {
    try {
      if (enter()) {
        app.check(store.hasOpenedFor(member), "L15", () -> member + " enters early");
        app.machine.block(app.upTo(app.oneIn(4) ? 1_000 : 20));
        leave();
      }
    } catch (CancellationException givenUp) {
      // The client has to delete the entry.
    } catch (CompletionException failure) {
      app.check(app.isClosed(), "L15", () -> "a wait fails: " + failure);
    }
  }

  private boolean enter() {
    CompletableFuture<?> wait = app.oneIn(5) ? barrier.enter(shortTime()) : barrier.enter();
    entering = wait;
    if (app.oneIn(6)) {
      app.after(shortTime().toMillis(), () -> wait.cancel(false));
    }
    return !Boolean.FALSE.equals(wait.join());
  }

  private void leave() {
    CompletableFuture<?> wait = app.oneIn(5) ? barrier.leave(shortTime()) : barrier.leave();
    if (!Boolean.FALSE.equals(wait.join())) {
      app.check(store.hasEndedFor(member), "L15", () -> member + " leaves early");
      hasCompletedARound = true;
    }
  }

  /** Often about one round trip, so that the barrier opens at that moment. */
  private Duration shortTime() {
    return Duration.ofMillis(app.upTo(app.oneIn(2) ? 10 : 500));
  }
}
