package synod.server.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import synod.server.auth.FailedLogins.Origin;

/** The delays that slow down the guessing of passwords. */
final class FailedLoginsTest {
  private final ManualClock clock = new ManualClock();

  @Test
  void aPauseBeginsAtTheLastFailureAndIsNotSavedUp() {
    FailedLogins failures = new FailedLogins(clock);
    Origin bob = new Origin("a", "bob");
    for (int i = 0; i < 20; i++) {
      failures.end(bob, false);
    }

    clock.pass(4000);
    assertEquals(1000, failures.waitMs(bob));
    clock.pass(60_000);
    assertEquals(0, failures.reserve(bob));
    assertEquals(5000, failures.reserve(bob));
  }

  @Test
  void eachFailureMakesTheNextLogInWaitLonger() {
    FailedLogins failures = new FailedLogins(clock);
    Origin bob = new Origin("a", "bob");
    assertEquals(0, failures.reserve(bob));
    for (int i = 0; i < 20; i++) {
      failures.end(bob, false);
    }
    long first = failures.reserve(bob);
    assertTrue(first == 5000, () -> first + " ms");
    long second = failures.reserve(bob);
    assertTrue(second > first && second <= 2 * first, () -> second + " ms");
    assertEquals(0, failures.reserve(new Origin("b", "bob")));
    assertEquals(0, failures.reserve(new Origin("a", "eve")));
    for (int i = 0; i < FailedLogins.MAX_ORIGINS; i++) {
      failures.end(new Origin("c" + i, "bob"), false);
    }
    assertEquals(0, failures.reserve(bob));
  }

  /** The time of an answer must not tell whether a guess is right. */
  @Test
  void onlyATrustedOriginIsLetInAtOnce() {
    FailedLogins failures = new FailedLogins(clock);
    Origin bob = new Origin("a", "bob");
    assertTrue(failures.isTrusted(bob));
    failures.begin(bob);
    assertFalse(failures.isTrusted(bob));
    failures.end(bob, false);
    assertFalse(failures.isTrusted(bob));
    failures.begin(bob);
    failures.end(bob, true);
    assertTrue(failures.isTrusted(bob));
  }
}
