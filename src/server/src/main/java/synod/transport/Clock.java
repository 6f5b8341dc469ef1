package synod.transport;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The two clocks of a replica's machine. Any thread may read them. */
public interface Clock {
  Clock MACHINE =
      new Clock() {
        @Override
        public long now() {
          return System.nanoTime();
        }

        @Override
        public Instant timeOfDay() {
          return Instant.now();
        }
      };

  /** The monotonic time in ns. Only the difference between two readings has a meaning. */
  long now();

  /** The wall clock, which may jump. */
  Instant timeOfDay();

  /** The monotonic time in ms. */
  default long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(now());
  }
}
