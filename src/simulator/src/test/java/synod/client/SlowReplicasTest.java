package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Replicas that have just started on a busy machine greet quickly, but need more than a third of a
 * term for each write.
 */
final class SlowReplicasTest extends ClientFixture {
  private long writeMs = 2_200;
  private int writes;
  private Candidate candidate;

  @Override
  ClientSettings clientSettings() {
    return super.clientSettings().withTimeout(Duration.ofSeconds(30));
  }

  @BeforeEach
  void campaign() {
    local.intercept(this::delayWrites);
    candidate = client.election("e", TIME_TO_LIVE).whileLeading("ann", this::lead);
    pass(2 * TIME_TO_LIVE.toMillis());
  }

  private Optional<String> delayWrites(List<String> words) {
    if (writeMs > 0 && (words.contains("DO") || words.contains("RENEW"))) {
      int write = ++writes;
      // A reply that is already due on the other connection still arrives.
      world.timeline().in(1, local::holdReplies);
      world.timeline().in(1_000 * writeMs, () -> answer(write));
    }
    return Optional.empty();
  }

  private void answer(int write) {
    if (write == writes) {
      local.heal();
    }
  }

  private void lead(HeldLock leadership) throws InterruptedException {
    events.add("leads");
    local.block(1_000_000);
  }

  @Test
  void aCandidateLeadsWithinTwoTermsAndStaysLeaderBesideQuickReads() {
    assertTrue(candidate.isLeader());
    for (int i = 0; i < 100; i++) {
      client.get("k");
      pass(300);
    }

    assertTrue(candidate.isLeader());
    assertEquals(List.of("leads"), events);
  }

  @Test
  void afterTheirRecoveryTheLeaderOutlastsASilentReplica() {
    writeMs = 0;
    pass(10_000);

    local.cutOff(List.of(local.connected().orElseThrow()));
    pass(10_000);

    assertTrue(candidate.isLeader());
    assertEquals(List.of("leads"), events);
  }
}
