package synod.store.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.store.log.SessionId;

class RestoreOffsetTest {
  private static final long YEAR = 365L * 24 * 3600 * 1000;

  private static Optional<RestoreOffset> on(String day) {
    long ms = Instant.parse(day + "T00:00:00Z").toEpochMilli();
    return RestoreOffset.of(ms - RestoreOffset.START_OF_2026);
  }

  /** Another version may restore the next backup, so these numbers may never fall. */
  @Test
  void aSecondAdds16000SlotsAnd2000Sessions() {
    assertEquals((1L << 40) + 16_000, new RestoreOffset(1_000).lastSkippedSlot());
    assertEquals((1L << 37) + 2_000, new RestoreOffset(1_000).lastSkippedSession());
  }

  @Test
  void liesAbove85RestoresOfTheOldVersionsInTheirFirstYear() {
    assertTrue(new RestoreOffset(YEAR).lastSkippedSlot() > 4 * YEAR + (85L << 34));
    assertTrue(new RestoreOffset(YEAR).lastSkippedSession() > YEAR / 2 + (85L << 30));
  }

  @Test
  void theLastRestoreLeavesRoomForVersionsAndSessionIds() {
    RestoreOffset last = on("2040-09-01").orElseThrow();

    assertTrue(StoredValue.version(last.lastSkippedSlot() + (1L << 38), (1 << 20) - 1) > 0);
    assertFalse(SessionId.isGateways(last.lastSkippedSession() + (1L << 35)));
    assertEquals(Optional.empty(), on("2040-10-01"));
    assertEquals(Optional.empty(), on("2025-12-31"));
    assertEquals(Optional.empty(), RestoreOffset.farAbove(last.lastSkippedSlot() + (1L << 37)));
  }

  @Test
  void recognisesRestoresOfOldVersionsAndThoseSecondsApart() {
    long first = new RestoreOffset(YEAR).lastSkippedSlot();

    assertTrue(RestoreOffset.liesBetween(5_000, 1_000 + (1L << 34)));
    assertTrue(RestoreOffset.liesBetween(5_000, first));
    assertTrue(
        RestoreOffset.liesBetween(first + 100, new RestoreOffset(YEAR + 2_000).lastSkippedSlot()));
    assertFalse(RestoreOffset.liesBetween(5_000, 1_000_000_000));
    assertFalse(RestoreOffset.liesBetween(first, first + 100));
  }
}
