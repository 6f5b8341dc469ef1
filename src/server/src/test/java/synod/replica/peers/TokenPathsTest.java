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
  void aPathIsBlockedFromFiveLostProbesToTheNextAnswer() {
    for (long now = 0; now <= 5_000; now += 250) {
      assertFalse(paths.isBlocked(PEER));
      paths.takeProbe(PEER, now);
    }
    assertTrue(paths.isBlocked(PEER));

    paths.answered(PEER, 5_100);

    assertFalse(paths.isBlocked(PEER));
  }

  @Test
  void aBlockedPathGetsNewConnectionsLessAndLessOften() {
    List<Long> reconnects = new ArrayList<>();
    for (long now = 0; now <= 60_000; now += 250) {
      if (paths.takeProbe(PEER, now) && paths.needsNewConnection(PEER)) {
        reconnects.add(now);
      }
    }

    assertEquals(List.of(4_000L, 8_000L, 16_000L, 32_000L), reconnects);
  }

  @Test
  void theTimeThatAPeerWasDownDoesNotCount() {
    paths.takeProbe(PEER, 0);

    paths.takeProbe(PEER, 3_600_000);

    assertFalse(paths.isBlocked(PEER));
  }
}
