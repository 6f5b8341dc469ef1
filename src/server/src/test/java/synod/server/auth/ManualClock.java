package synod.server.auth;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import synod.transport.Clock;

/** A clock that moves only when a test says so. */
final class ManualClock implements Clock {
  private long now;

  void pass(long ms) {
    now += TimeUnit.MILLISECONDS.toNanos(ms);
  }

  @Override
  public long now() {
    return now;
  }

  @Override
  public Instant timeOfDay() {
    return Instant.EPOCH.plusNanos(now);
  }
}
