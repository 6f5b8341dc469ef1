package synod.gateway;

/**
 * The clock by which requests time out, in ms. While a replica applies a long slot, or the commands
 * move over a slow link or disk, timeouts are {@link #BUSY_FACTOR} times as long: the outcomes are
 * late, and not in doubt. A former member gives up soon, because its clients have to find the new
 * members before it is switched off.
 */
final class Deadlines {
  private static final int BUSY_FACTOR = 10;

  /**
   * At a replica that is no longer a member, a command times out after this many retry intervals.
   */
  private static final int LAST_RETRIES = 2;

  private final Gateway.Settings.Timing timing;
  private long now;

  /** The time that does not count towards timeouts, because the outcomes were only late. */
  private long graceMs;

  /** Until when the leader's last receipt vouches that the commands are moving. */
  private long movingUntil = Long.MIN_VALUE;

  Deadlines(Gateway.Settings.Timing timing) {
    this.timing = timing;
  }

  /** The time of the last tick. */
  long now() {
    return now;
  }

  /** Sets the clock. If the outcomes were only late, just a part of the elapsed time counts. */
  void advance(long time, boolean wereOutcomesLate) {
    long elapsedMs = time - now;
    graceMs += wereOutcomesLate ? elapsedMs - elapsedMs / BUSY_FACTOR : 0;
    now = time;
  }

  /** The deadline of a request that begins now. */
  long ofNewRequest() {
    return now - graceMs + timing.timeoutMs();
  }

  /** The latest deadline that has passed. A former member gives its requests up sooner. */
  long passed(boolean isMember) {
    long sooner = isMember ? 0 : Math.max(0, timing.timeoutMs() - LAST_RETRIES * timing.retryMs());
    return now - graceMs + sooner;
  }

  /** Records the leader's word that the commands are moving. */
  void commandsMove() {
    movingUntil = now + 2 * timing.retryMs();
  }

  boolean areCommandsMoving() {
    return now < movingUntil;
  }
}
