package synod.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition: as short as can be, and so long that only a fault gets there. */
public final class Await {
  private static final Duration LONGEST = Duration.ofSeconds(90);
  private static final long LEAST_PAUSE_NANOS = 5_000_000;

  /** Each look at a replica takes the processors from the one that the test waits for. */
  private static final long MOST_PAUSE_NANOS = 100_000_000;

  private Await() {}

  /** Fails with {@code evidence} if the condition does not come true. */
  public static void until(String what, BooleanSupplier condition, Supplier<String> evidence) {
    until(what, condition, evidence, MOST_PAUSE_NANOS);
  }

  /**
   * For a condition that holds only for a moment, whose time a test measures, or that does the work
   * which makes it true.
   */
  public static void closely(String what, BooleanSupplier condition, Supplier<String> evidence) {
    until(what, condition, evidence, LEAST_PAUSE_NANOS);
  }

  private static void until(
      String what, BooleanSupplier condition, Supplier<String> evidence, long mostPause) {
    long began = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long waited = System.nanoTime() - began;
      if (waited > LONGEST.toNanos()) {
        throw new AssertionError(
            "waited " + LONGEST.toSeconds() + " s for: " + what + "\n" + evidence.get());
      }
      LockSupport.parkNanos(Math.min(LEAST_PAUSE_NANOS + waited / 10, mostPause));
    }
  }
}
