package synod.gateway;

/**
 * Tells a gateway when to ask again for its commands and reads. The interval doubles with each
 * retry in a row. Times are in ms.
 */
final class RetryTimer {
  private static final int MAX_DOUBLINGS = 3;

  private final long retryMs;

  /** The time of the last answer to a command, or the current time while no command is pending. */
  private long lastAnswer;

  /**
   * The time of the last read index. It is separate from {@link #lastAnswer}, because otherwise a
   * lost command would never be retried as long as reads are answered.
   */
  private long lastReadIndex;

  /** How often in a row the gateway has asked in vain. */
  private int retries;

  RetryTimer(long retryMs) {
    this.retryMs = retryMs;
  }

  void restartForCommands(long now) {
    lastAnswer = now;
  }

  void restartForReads(long now) {
    lastReadIndex = now;
  }

  void restart(long now) {
    restartForCommands(now);
    restartForReads(now);
  }

  /** Makes a retry due at once. */
  void expire(long now) {
    restart(Math.min(Math.min(lastAnswer, lastReadIndex), now - retryMs));
    resetBackoff();
  }

  boolean isDue(long now) {
    return isOverdue(lastAnswer, now) || isDueForReads(now);
  }

  boolean isDueForReads(long now) {
    return isOverdue(lastReadIndex, now);
  }

  private boolean isOverdue(long since, long now) {
    return now - since >= retryMs << retries;
  }

  void backOff() {
    retries = Math.min(retries + 1, MAX_DOUBLINGS);
  }

  boolean hasBackedOff() {
    return retries > 0;
  }

  void resetBackoff() {
    retries = 0;
  }
}
