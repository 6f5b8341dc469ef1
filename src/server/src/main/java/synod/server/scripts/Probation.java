package synod.server.scripts;

import java.time.Duration;
import synod.store.log.Outcome.Cause;
import synod.transport.EventLoop;

/**
 * Sends the scripts that may exceed their initial budget, one at a time. Otherwise the endless
 * scripts of a hundred connections would hold up the log for a hundred budgets.
 */
final class Probation {
  /** After a script has exceeded its budget, the log serves only other commands for so long. */
  private static final Duration PAUSE = Duration.ofMillis(100);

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

  void pause() {
    pauses++;
    loop.after(
        PAUSE,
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
