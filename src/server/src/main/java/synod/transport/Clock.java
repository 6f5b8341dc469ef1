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

        @Override
        public long timeOfDayMs() {
          return System.currentTimeMillis();
        }
      };

  /** The monotonic time in ns. Only the difference between two readings has a meaning. */
  long now();

  /** The wall clock, which may jump. */
  Instant timeOfDay();

  /** The same in ms since 1970. */
  default long timeOfDayMs() {
    return timeOfDay().toEpochMilli();
  }

  /** The monotonic time in ms. */
  default long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(now());
  }
}
