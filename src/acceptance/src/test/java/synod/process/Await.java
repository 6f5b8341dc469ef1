package synod.process;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import synod.fixtures.Waits;

/** {@link Waits} for processes: with more patience, and with their logs in the failure. */
public final class Await {
  private static final Duration LONGEST = Duration.ofSeconds(90);
  private static final Duration SHORT_PAUSE = Duration.ofMillis(5);

  /** Each look at a replica takes the processors from the one that the test waits for. */
  private static final Duration LONG_PAUSE = Duration.ofMillis(100);

  private Await() {}

  /** Fails with {@code evidence} if the condition does not come true. */
  public static void until(String what, BooleanSupplier condition, Supplier<String> evidence) {
    until(what, condition, evidence, LONG_PAUSE);
  }

  /**
   * For a condition that holds only for a moment, whose time a test measures, or that does the work
   * which makes it true.
   */
  public static void closely(String what, BooleanSupplier condition, Supplier<String> evidence) {
    until(what, condition, evidence, SHORT_PAUSE);
  }

  private static void until(
      String what, BooleanSupplier condition, Supplier<String> evidence, Duration maxPause) {
    if (!Waits.holdsWithin(LONGEST, maxPause, condition::getAsBoolean)) {
      throw new AssertionError(
          "waited " + LONGEST.toSeconds() + " s for: " + what + "\n" + evidence.get());
    }
  }
}
