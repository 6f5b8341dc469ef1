package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wait with a timeout ends with the lock, or leaves nothing in the store. */
final class DeadlinesTest extends ClientFixture {
  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, 0, 1, Long.MAX_VALUE})
  void aFreeLockIsTakenWithAnyTimeout(long seconds) {
    Duration timeout = Duration.ofSeconds(seconds);
    assertTrue(client.lock("l", TIME_TO_LIVE).tryAcquire(timeout).join().isPresent());
    assertTrue(client.semaphore("s", 2, TIME_TO_LIVE).tryAcquire(timeout).join().isPresent());
  }

  @Test
  void theWaitEndsAtItsTimeoutAlsoInAnOutage() {
    acquired();
    var taken = client.lock("l", TIME_TO_LIVE).tryAcquire(Duration.ofMillis(300));
    var cutOff = client.lock("l", TIME_TO_LIVE).tryAcquire(Duration.ofSeconds(9));
    pass(290);
    assertFalse(taken.isDone());
    pass(20);
    assertEquals(Optional.empty(), taken.getNow(null));

    local.cutOff(world.replicas());
    pass(8_700);
    assertEquals(Optional.empty(), cutOff.getNow(null));
  }

  /** The deadline also meets the waiter's first renewal, which uses the other connection. */
  @Test
  void aReleaseAtAnyMomentNearTheDeadlineLeaksNoLock() {
    Set<Boolean> results = new TreeSet<>();
    for (int ms = 1_960; ms <= 2_010; ms += 2) {
      HeldLock first = acquired();
      var next = client.lock("l", TIME_TO_LIVE).tryAcquire(Duration.ofMillis(2_001));
      pass(ms);
      first.close();
      results.add(next.join().isPresent());
      next.join().ifPresent(HeldLock::close);
      pass(300);
      assertEquals(List.of(), keys(), "released after " + ms + " ms");
    }
    assertEquals(Set.of(true, false), results);
  }
}
