package synod.client.core;

import java.util.function.Consumer;

/**
 * A wait at a barrier. Its listener gets one call, unless the wait is given up before. The reply of
 * {@link Outcome.Done} is true if the barrier has opened, and false after a timeout.
 */
public abstract class Wait {
  final ClientCore core;

  private final Consumer<Outcome> listener;
  private final Deadline deadline;
  private boolean isOver;

  Wait(ClientCore core, Consumer<Outcome> listener) {
    this.core = core;
    this.listener = listener;
    this.deadline = new Deadline(core.timers, () -> end(new Outcome.Done(false, 0), false));
  }

  abstract void begin();

  /** Ends the requests and watches of the wait. */
  abstract void stop(boolean hasPassed);

  /** Limits the wait. An open barrier is passed even if the limit is below a round trip. */
  public final Wait endingAfter(long nanos) {
    if (!isOver) {
      deadline.start(nanos);
    }
    return this;
  }

  /** The store has shown that the barrier is closed. */
  final void block() {
    deadline.enforce();
  }

  final void pass() {
    end(new Outcome.Done(true, 0), true);
  }

  final void fail(Outcome failure) {
    end(failure, false);
  }

  /** Does nothing once the listener has been called. */
  public final void giveUp() {
    finish(false);
  }

  private void end(Outcome outcome, boolean hasPassed) {
    if (finish(hasPassed)) {
      listener.accept(outcome);
    }
  }

  private boolean finish(boolean hasPassed) {
    if (isOver) {
      return false;
    }
    isOver = true;
    deadline.stop();
    core.recipes.waits.remove(this);
    stop(hasPassed);
    return true;
  }
}
