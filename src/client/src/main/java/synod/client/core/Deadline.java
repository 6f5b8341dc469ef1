package synod.client.core;

import java.util.OptionalLong;

/**
 * The time limit of a wait for a lock or at a barrier. A limit below {@link Claim#FIRST_ANSWER}
 * counts only once the store has shown that the caller must wait.
 */
final class Deadline {
  private final Timers timers;
  private final Timers.Timer timer;
  private OptionalLong end = OptionalLong.empty();

  Deadline(Timers timers, Runnable timeOut) {
    this.timers = timers;
    this.timer = timers.timer(timeOut);
  }

  void start(long nanos) {
    long bounded = Timers.bounded(nanos);
    end = OptionalLong.of(timers.now() + bounded);
    timer.start(Math.max(bounded, Claim.FIRST_ANSWER));
  }

  /** The store has shown that the caller must wait. */
  void enforce() {
    end.ifPresent(at -> timer.start(at - timers.now()));
  }

  void stop() {
    end = OptionalLong.empty();
    timer.stop();
  }
}
