package synod.tools.sim.applications;

import java.util.Optional;
import synod.lease.LockLease;
import synod.lease.Toolkit;

/**
 * Does with a lease what ClusterSingletonManager of Akka 2.8.5 does, in each half of a split
 * cluster (L5 and L6).
 */
@SuppressWarnings("FutureReturnValueIgnored") // a callback handles every outcome
final class SingletonManager {
  private static final Toolkit TOOLKIT =
      new Toolkit("lease", IllegalStateException::new, IllegalStateException::new);
  private static final long RETRY_MS = 500;
  private static final long MAX_ANSWER_DELAY_MS = 20;

  private final Application app;
  private final String name;
  private final LockLease lease;
  private State state = State.YOUNGER;
  private long oldestSince;

  /** The state of an actor that has given its lease up ignores earlier answers. */
  private int releases;

  private enum State {
    YOUNGER,
    ACQUIRING,
    OLDEST
  }

  SingletonManager(Application app, int number) {
    this.app = app;
    this.name = StoreHistory.LOCKS + "singleton" + number;
    var terms =
        new LockLease.Terms(
            name, app.machine.toString(), app.timeToLive, app.timeToLive.dividedBy(4));
    this.lease =
        new LockLease(
            TOOLKIT, terms, app.client, (delay, task) -> app.after(delay.toMillis(), task));
  }

  void start() {
    acquire();
    app.checkUntil(this::check);
    app.after(app.upTo(3_000), this::handOver);
  }

  boolean isRunning() {
    return state == State.OLDEST && lease.isHeld();
  }

  /** The answer passes through several executors, and the loss does not. */
  private void acquire() {
    if (app.isWorking()) {
      state = State.ACQUIRING;
      lease
          .acquire(reason -> app.after(0, this::lost))
          .exceptionally(failure -> false)
          .thenAccept(this::forward);
    }
  }

  private void forward(boolean isAcquired) {
    int before = releases;
    app.after(app.upTo(MAX_ANSWER_DELAY_MS), () -> answered(isAcquired && releases == before));
  }

  private void answered(boolean isAcquired) {
    if (state == State.ACQUIRING && isAcquired) {
      state = State.OLDEST;
      oldestSince = app.nowMs();
    } else if (state == State.ACQUIRING) {
      app.after(RETRY_MS, this::retry);
    }
  }

  private void retry() {
    if (state == State.ACQUIRING) {
      acquire();
    }
  }

  /** In other states it is forgotten. */
  private void lost() {
    app.check(!app.hasHarmlessFaults, "L4", () -> name + " is lost");
    if (state == State.OLDEST) {
      release();
      acquire();
    }
  }

  private void release() {
    state = State.YOUNGER;
    releases++;
    lease.release();
  }

  /** Sometimes the next one comes while the acquisition is in flight. */
  private void handOver() {
    if (app.isWorking()) {
      release();
      app.after(
          app.oneIn(2) ? 0 : app.upTo(500),
          () -> {
            acquire();
            app.after(app.upTo(app.oneIn(3) ? 5 : 5_000), this::handOver);
          });
    }
  }

  private boolean check() {
    if (!app.isWorking()) {
      release();
      return true;
    }
    boolean hasLease = app.store.leader(name).equals(Optional.of(app.machine.toString()));
    boolean mustKnow = app.isAlert() && app.nowMs() > oldestSince + 2 * MAX_ANSWER_DELAY_MS;
    app.check(hasLease || !lease.isHeld(), "L1", () -> name + " counts as held");
    app.check(
        hasLease || state != State.OLDEST || !mustKnow,
        "L5",
        () -> name + " runs without its lease");
    return false;
  }
}
