package synod.replica;

import java.time.Duration;
import synod.store.KvStateMachine;

/**
 * Asks for one empty slot after the other while the state has a backlog. A slot removes only some
 * expired keys and some elements of deleted keys. A full store refuses writes, so without these
 * slots it would stay full for hours after {@code DEL} of a long queue.
 *
 * <p>{@code docs/internals/architecture.md#deferred-work} lists all deferred work.
 *
 * <p>Only the thread of the timer uses it.
 */
final class CleanupDriver {
  /**
   * The pause between requests. It is longer than a cleanup slot takes to apply, so that clients
   * keep most of the thread.
   */
  private static final Duration PAUSE = Duration.ofMillis(5);

  /**
   * The maximum number of pauses in a row. The requests end a second after the last {@link #hurry},
   * such as after a change of leader.
   */
  private static final int PASSES = 200;

  private final IdleTicker.Timer timer;
  private final KvStateMachine machine;
  private final Runnable askForSlot;
  private int passesLeft;

  /**
   * The last slot that was applied when an empty slot was last requested. {@link #goOn} requests
   * another only after a later slot is applied, so it does not repeat a request that the leader
   * cannot get chosen.
   */
  private long askedAfter;

  CleanupDriver(IdleTicker.Timer timer, KvStateMachine machine, Runnable askForSlot) {
    this.timer = timer;
    this.machine = machine;
    this.askForSlot = askForSlot;
  }

  /** Asks for a slot now, and for more while a backlog is left. */
  void hurry() {
    ask();
    if (passesLeft == 0) {
      timer.after(PAUSE, this::goOn);
    }
    passesLeft = PASSES;
  }

  private void goOn() {
    boolean hasApplied = machine.applied() > askedAfter;
    passesLeft = hasApplied && !machine.hasBacklog() ? 0 : passesLeft - 1;
    if (passesLeft > 0) {
      if (hasApplied) {
        ask();
      }
      timer.after(PAUSE, this::goOn);
    }
  }

  private void ask() {
    askedAfter = machine.applied();
    askForSlot.run();
  }
}
