package synod.paxos.proposer;

import synod.paxos.time.LogClock;

/**
 * The round trip from a leader to its quorum, without the time that messages spend in queues.
 *
 * <p>If the quorum is near, the processor limits the cluster, and requests should gather while an
 * earlier confirmation or slot is open. If it is <em>distant</em>, gathering only adds a round
 * trip. Load must not look like distance, or batches would shrink when they are needed most. So the
 * estimate is the shortest recent round trip (as in Cardwell et al., BBR: Congestion-Based
 * Congestion Control, 2016).
 *
 * <p>The estimate affects only performance, never safety.
 */
final class NetworkDelay {
  /** A period lasts at least this long, in ms. The estimate covers the last two periods. */
  static final long PERIOD_MS = 10_000;

  /**
   * A period has at least this many confirmations. Slots do not count: they also wait for disks.
   */
  static final int PERIOD_CONFIRMATIONS = 8;

  /**
   * The leader looks for a nearer quorum once its quorum has been distant for this many ms, and for
   * {@link #REVIEW_SLOTS} slots in a row.
   */
  static final long REVIEW_MS = 30_000;

  /**
   * The number of consecutive slow slots that are needed before the leader looks for a nearer
   * quorum. Heartbeats alone take minutes to reach it.
   */
  static final int REVIEW_SLOTS = 32;

  private static final long NONE = Long.MAX_VALUE;

  private final LogClock.Source clock;
  private final long distantMs;
  private long shortest = NONE;
  private long shortestBefore = NONE;
  private long periodBegan;
  private int confirmations;

  /**
   * The number of consecutive slots that took at least {@link #distantMs} to be chosen. {@link
   * #slowSince} is the time at which the first of them was proposed.
   */
  private long slowSlots;

  private long slowSince;

  /**
   * Creates an estimate in which a quorum is distant from a round trip of {@code distantMs} on: see
   * {@link ProposerSettings.Timing}.
   */
  NetworkDelay(LogClock.Source clock, long distantMs) {
    this.clock = clock;
    this.distantMs = distantMs;
    this.periodBegan = clock.elapsed();
  }

  /** The present time, in ms. The time of the last tick would be too coarse. */
  long now() {
    return clock.elapsed();
  }

  /**
   * Records the round trip of a confirmation that was sent at {@code began} and has just reached a
   * quorum.
   */
  void confirmationEnded(long began) {
    long now = now();
    if (confirmations >= PERIOD_CONFIRMATIONS && now - periodBegan >= PERIOD_MS) {
      shortestBefore = shortest;
      shortest = NONE;
      periodBegan = now;
      confirmations = 0;
    }
    confirmations = Math.min(confirmations + 1, PERIOD_CONFIRMATIONS);
    shortest = Math.min(shortest, now - began);
  }

  /**
   * Records the round trip of a slot that was proposed at {@code began} and has just been chosen.
   */
  void slotChosen(long began) {
    long took = now() - began;
    shortest = Math.min(shortest, took);
    slowSince = slowSlots == 0 ? began : slowSince;
    slowSlots = distantMs > 0 && took >= distantMs ? slowSlots + 1 : 0;
  }

  /**
   * Returns whether the leader should look for a nearer quorum now, and if so restarts the count of
   * slow slots. Otherwise a quorum that answers within the timeout of the {@link QuorumSelector}
   * would stay forever, even if it spans two continents.
   */
  boolean takeReview() {
    boolean isDue = slowSlots >= REVIEW_SLOTS && now() - slowSince >= REVIEW_MS;
    slowSlots = isDue ? 0 : slowSlots;
    return isDue;
  }

  /** Returns the estimated round trip in ms, or 0 before the first answer. */
  long roundTripMs() {
    long least = Math.min(shortest, shortestBefore);
    return least == NONE ? 0 : least;
  }

  boolean isDistant() {
    return distantMs > 0 && roundTripMs() >= distantMs;
  }
}
