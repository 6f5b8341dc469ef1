package synod.testing;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import synod.paxos.time.LogClock;

/**
 * The time of day in a store, which a test moves forward, and the time that passes for its
 * replicas.
 *
 * <p>The latter does not count while their thread stands still: on a busy machine no replica takes
 * another one for dead.
 */
final class TestClock extends Clock implements LogClock.Source {
  /** More time does not pass between two ticks. */
  private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private long elapsedNanos = TimeUnit.SECONDS.toNanos(1);
  private long tickedAt = System.nanoTime();
  private volatile Duration ahead = Duration.ZERO;

  /** The replicas are about to look at the time. */
  synchronized void tick() {
    elapsedNanos += sinceTick();
    tickedAt = System.nanoTime();
  }

  /** Lets time pass at once for the replicas. {@link #instant} does not move. */
  synchronized void skip(Duration time) {
    elapsedNanos += time.toNanos();
  }

  private long sinceTick() {
    return Math.min(MAX_NANOS, System.nanoTime() - tickedAt);
  }

  @Override
  public synchronized long elapsed() {
    return TimeUnit.NANOSECONDS.toMillis(elapsedNanos + sinceTick());
  }

  synchronized void advance(Duration time) {
    ahead = ahead.plus(time);
  }

  @Override
  public long timeOfDay() {
    return millis();
  }

  @Override
  public Instant instant() {
    return Instant.now().plus(ahead);
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    Clock all = this;
    return new Clock() {
      @Override
      public Instant instant() {
        return all.instant();
      }

      @Override
      public ZoneId getZone() {
        return zone;
      }

      @Override
      public Clock withZone(ZoneId other) {
        return all.withZone(other);
      }
    };
  }
}
