package synod.client.core;

import java.util.Optional;

/**
 * How long a replica may be silent before the client leaves it.
 *
 * <p>One replica can be cut off, and then another one helps. If that one times out too, the whole
 * cluster may be slow, and each new connection only adds to its load. So the timeout doubles, and
 * stays longer until a reply shows that the short one is enough again.
 */
final class ReplyTimeout {
  /** Of the timeout of a request, one silent replica may use up a third. */
  private static final int PARTS_OF_TIMEOUT = 3;

  private static final int TIMEOUTS_PER_DOUBLING = 2;
  private static final int MAX_DOUBLINGS = 10;

  private final ClientCore.Settings settings;
  private Optional<ReplyTimeout> follower = Optional.empty();
  private int timeouts;

  /** The {@link Request#maxSilence} at the last timeout. */
  private long exceeded;

  ReplyTimeout(ClientCore.Settings settings) {
    this.settings = settings;
  }

  /** The timeout while a request with this {@link Request#maxSilence} is open. */
  long of(long maxSilence) {
    long shortest = shortest(maxSilence);
    int doublings = timeouts / TIMEOUTS_PER_DOUBLING;
    return shortest > settings.silence() >> doublings ? settings.silence() : shortest << doublings;
  }

  private long shortest(long maxSilence) {
    return Math.min(maxSilence, settings.timeout() / PARTS_OF_TIMEOUT);
  }

  /**
   * The cluster is as slow for a second connection as for the first one. Later, a quick renewal on
   * the first one shows that only the replicas of the second one were slow.
   */
  void follow(ReplyTimeout other) {
    other.follower = Optional.of(this);
    timeouts = other.timeouts;
    exceeded = other.exceeded;
  }

  void timedOut(long maxSilence) {
    exceeded = maxSilence;
    timeouts = Math.min(timeouts + 1, TIMEOUTS_PER_DOUBLING * MAX_DOUBLINGS);
  }

  /** A quick read says nothing about the time of a renewal, which needs the disks. */
  void served(long maxSilence, long took) {
    if (maxSilence <= exceeded && took <= shortest(maxSilence)) {
      timeouts = 0;
    }
    follower.ifPresent(second -> second.served(maxSilence, took));
  }
}
