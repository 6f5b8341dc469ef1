package synod.client.core;

/** The delays between the retries of a wait that has no deadline. */
final class Backoff {
  private static final long MAX_DELAY = Timers.SECOND;

  private long delay = Requests.RETRY;

  long next() {
    long next = delay;
    delay = Math.min(2 * delay, MAX_DELAY);
    return next;
  }

  void reset() {
    delay = Requests.RETRY;
  }
}
