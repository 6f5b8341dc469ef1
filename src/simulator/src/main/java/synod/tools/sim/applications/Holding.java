package synod.tools.sim.applications;

import java.util.concurrent.TimeUnit;
import synod.client.HeldLock;

/** Compares a lock with the store, for as long as the application has it (L1, L2 and L4). */
final class Holding {
  private final Application app;
  private final String name;
  private final HeldLock lock;
  private final long since;
  private boolean isToldOfLoss;
  private boolean hasEnded;

  Holding(Application app, String name, HeldLock lock) {
    this.app = app;
    this.name = name;
    this.lock = lock;
    this.since = app.nowMs();
    check();
    app.checkUntil(this::check);
  }

  private boolean check() {
    boolean isInStore = app.store.isHeld(name, lock.token());
    boolean mustKnow = app.isAlert() && app.nowMs() > since + 1 && !hasEnded;
    app.check(
        isInStore || !lock.isHeld(),
        "L1",
        () -> name + " counts as held, and the store has " + app.store.value(name));
    app.check(
        isInStore || isToldOfLoss || !mustKnow,
        "L2",
        () -> "the loss of " + name + " is not reported");
    return hasEnded;
  }

  void lost() {
    app.check(!app.hasHarmlessFaults, "L4", () -> name + " is lost");
    app.check(
        !isToldOfLoss && !lock.isHeld(),
        "L2",
        () -> "a false or second report of the loss of " + name);
    isToldOfLoss = true;
  }

  /** Blocks for a short time, or for several renewals. */
  void work() throws InterruptedException {
    long ms = app.upTo(app.oneIn(2) ? 2 * app.timeToLive.toMillis() : 200);
    app.machine.blockUntil(
        () -> isToldOfLoss || !app.isWorking(), TimeUnit.MILLISECONDS.toNanos(ms));
  }

  void end() {
    hasEnded = true;
  }
}
