package synod.tools.transfer.follow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * How far the store is behind the source. It keeps the ends of the stream that the source has
 * reported and the store has not reached. Times are in ns.
 */
final class Lag {
  /** An hour of samples. Then the newest one is replaced. */
  private static final int MAX_SAMPLES = 18_000;

  /** A store that is less behind has caught up. */
  static final long CLOSE_NS = TimeUnit.SECONDS.toNanos(1);

  private final Deque<Sample> ahead = new ArrayDeque<>();
  private long applied;
  private long reachedAsOf;
  private boolean hasReachedAny;

  private record Sample(long askedAt, long offset) {}

  void sourceIsAt(long offset, long askedAt) {
    if (ahead.size() == MAX_SAMPLES) {
      ahead.removeLast();
    }
    ahead.add(new Sample(askedAt, offset));
    storeIsAt(applied);
  }

  void storeIsAt(long offset) {
    applied = offset;
    while (!ahead.isEmpty() && ahead.element().offset() <= offset) {
      reachedAsOf = ahead.remove().askedAt();
      hasReachedAny = true;
    }
  }

  /** Whether the store has all that the source had at this time. */
  boolean hasAllAsOf(long time) {
    return hasReachedAny && reachedAsOf - time >= 0;
  }

  private boolean isSmall(long now) {
    return hasAllAsOf(now - CLOSE_NS);
  }

  String describe(long now) {
    if (ahead.isEmpty()) {
      return isSmall(now) ? "up to date" : "the source does not report its offset";
    }
    return ImportReport.bytes(ahead.getLast().offset() - applied)
        + " and "
        + ImportReport.seconds(now - ahead.element().askedAt())
        + " behind";
  }
}
