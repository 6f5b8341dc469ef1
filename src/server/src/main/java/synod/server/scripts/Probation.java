package synod.server.scripts;

import java.time.Duration;
import synod.store.log.Outcome.Cause;
import synod.transport.EventLoop;

/**
 * Sends the scripts that may exceed their initial budget, one at a time. Otherwise the endless
 * scripts of a hundred connections would hold up the log for a hundred budgets.
 */
final class Probation {
  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(20).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  private final Trials trials;
  private final EventLoop loop;
  private final ScriptQueue<ScriptWrite> queue;

  private boolean isInFlight;
  private int pauses;

  Probation(Trials trials, EventLoop loop) {
    this.trials = trials;
    this.loop = loop;
    this.queue = new ScriptQueue<>(trials.history);
  }

  /** An unknown script needs it only beside long ones, since a client may vary their text. */
  boolean isNeeded(int kind) {
    if (kind == 0) {
      return false;
    }
    return switch (trials.history.lengthOf(kind)) {
      case SHORT -> false;
      case UNKNOWN -> pauses > 0 || trials.isBusy();
      case MEDIUM, LONG, FAILED -> true;
    };
  }

  void add(ScriptWrite write) {
    queue.add(write);
    sendNext();
  }

  void giveUpAbandoned() {
    queue
        .removeAll(ScriptWrite::hasClientLeft)
        .forEach(write -> write.refuse(Cause.SCRIPT_DROPPED));
  }

  /** A script has exceeded its budget. The log serves other commands for as long as that took. */
  void pause(long nanos) {
    pauses++;
    loop.after(
        Duration.ofNanos(Math.max(MIN_PAUSE_NANOS, Math.min(nanos, MAX_PAUSE_NANOS))),
        () -> {
          pauses--;
          sendNext();
        });
  }

  private void sendNext() {
    queue.dropAbandoned();
    if (!isInFlight && pauses == 0 && !queue.isEmpty()) {
      isInFlight = true;
      queue.poll().orElseThrow().send(0, () -> loop.post(this::returned));
    }
  }

  private void returned() {
    isInFlight = false;
    sendNext();
  }
}
