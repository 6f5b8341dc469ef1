package synod.replica.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.paxos.ReplicaId;

class TokenPathsTest {
  private static final ReplicaId PEER = new ReplicaId(2);

  private final TokenPaths paths = new TokenPaths();

  @Test
  void aPathThatWorksIsProbedEveryFiveSeconds() {
    List<Long> probes = new ArrayList<>();
    for (long now = 0; now <= 12_000; now += 250) {
      if (paths.takeProbe(PEER, now)) {
        probes.add(now);
        paths.answered(PEER, now);
      }
    }

    assertEquals(List.of(0L, 5_000L, 10_000L), probes);
    assertFalse(paths.isBlocked(PEER));
  }

  @Test
  void aPathIsBlockedUntilTheNextAnswerIfANewConnectionFailsToo() {
    hasWorked();

    assertEquals(9_000, loseProbesUntilBlocked());
    assertTrue(paths.isBlocked(PEER));

    paths.answered(PEER, 9_100);

    assertFalse(paths.isBlocked(PEER));
  }

  @Test
  void aSlowFirstHandshakeIsNotReportedAsAFirewall() {
    assertEquals(21_000, loseProbesUntilBlocked());
  }

  @Test
  void aSlowFirstHandshakeIsNotInterrupted() {
    assertEquals(List.of(16_000L, 32_000L), reconnectsInAMinute());
  }

  @Test
  void aBlockedPathGetsNewConnectionsLessAndLessOften() {
    hasWorked();

    assertEquals(List.of(4_000L, 8_000L, 16_000L, 32_000L), reconnectsInAMinute());
  }

  @Test
  void theTimeThatAPeerWasDownDoesNotCount() {
    paths.takeProbe(PEER, 0);

    paths.takeProbe(PEER, 3_600_000);

    assertFalse(paths.isBlocked(PEER));
  }

  /** The next probe is due at the time 0. */
  private void hasWorked() {
    paths.takeProbe(PEER, -5_000);
    paths.answered(PEER, -5_000);
  }

  private long loseProbesUntilBlocked() {
    for (long now = 0; now <= 60_000; now += 250) {
      if (paths.takeProbe(PEER, now) && paths.isBlocked(PEER)) {
        return now;
      }
    }
    throw new AssertionError("the path is not blocked after a minute");
  }

  private List<Long> reconnectsInAMinute() {
    List<Long> reconnects = new ArrayList<>();
    for (long now = 0; now <= 60_000; now += 250) {
      if (paths.takeProbe(PEER, now) && paths.needsNewConnection(PEER)) {
        reconnects.add(now);
      }
    }
    return reconnects;
  }
}
