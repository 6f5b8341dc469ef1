package synod.tools.top;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import synod.tools.top.ReplicaStatus.Presence;
import synod.tools.top.Verdict.Service;

/** Three voters, of which the first leads. {@code SeedsTest} tries simulated clusters. */
class VerdictTest {
  private final Map<Integer, ReplicaStatus> statuses = new TreeMap<>();

  VerdictTest() {
    List.of(1, 2, 3).forEach(this::reports);
  }

  private void reports(int id, String... more) {
    Map<String, String> fields = new TreeMap<>();
    fields.putAll(Map.of("leader", "1", "ballot", "4.1", "quorums", "2 2", "applied", "9"));
    fields.put("role.proposer", (id == 1 ? "leading" : "idle") + " restarts=0");
    fields.put("role.acceptor", "voting restarts=0");
    List.of(1, 2, 3).forEach(peer -> fields.put("peer." + peer, "reachable=yes"));
    for (int i = 0; i < more.length; i += 2) {
      fields.put(more[i], more[i + 1]);
    }
    statuses.put(id, ReplicaStatus.up(fields, 0));
  }

  private void are(Presence presence, Integer... ids) {
    List.of(ids).forEach(id -> statuses.put(id, ReplicaStatus.withoutAnswer(presence, 0)));
  }

  private Verdict verdict() {
    return new Verdict(statuses, Set.of());
  }

  private String said() {
    return String.join("\n", verdict().lines());
  }

  @Test
  void resumesAPausedReplicaBeforeItHealsTheLinks() {
    reports(1, "cut", "2", "peer.2", "reachable=no", "peer.3", "reachable=no");
    reports(2, "cut", "1", "peer.1", "reachable=no", "peer.3", "reachable=no");
    are(Presence.SILENT, 3);

    assertTrue(said().contains("type in the console: resume 3, heal"), said());
  }

  @Test
  void knowsWhichReplicasTheQuorumNeeds() {
    assertFalse(verdict().losesQuorumWithout(List.of(1)));
    assertTrue(verdict().losesQuorumWithout(List.of(2, 3)));

    are(Presence.DOWN, 3);
    assertTrue(verdict().losesQuorumWithout(List.of(1)));
    assertTrue(verdict().losesQuorumWithout(List.of(2)));
    assertFalse(verdict().losesQuorumWithout(List.of(3)));

    are(Presence.DOWN, 2);
    assertFalse(verdict().losesQuorumWithout(List.of(1)));
  }

  @Test
  void aWholeClusterSaysHowManyMayFail() {
    assertEquals(Service.WHOLE, verdict().service());
    assertEquals("the store serves, and survives the failure of 1 voter", said());
  }

  /** After an interrupted repair the replica takes itself for a non-voting member. */
  @Test
  void aVoterThatOnlyLearnsIsNoReserve() {
    reports(3, "role.acceptor", "learning restarts=0", "learners", "3", "applied", "2");

    assertEquals(Service.DEGRADED, verdict().service());
    assertEquals(
        "the store serves, and does not survive the failure of a voter\n"
            + "  replica 3 does not vote (learning): if its original directory is lost, let it"
            + " catch up and type 'member replace 3'",
        said());
  }

  @Test
  void neitherAStalledDiskNorABlockedTokenIsAReserve() {
    reports(3, "disk_wait_ms", "5000");
    assertEquals(0, verdict().reserve());

    reports(3, "peer.2", "reachable=yes token=blocked");
    assertEquals(0, verdict().reserve());
    assertEquals(Service.DEGRADED, verdict().service());
  }

  @Test
  void replicasWithAllTheirClientsAreNoOutage() {
    are(Presence.FULL, 1, 2);
    assertEquals(Service.DEGRADED, verdict().service());
    assertTrue(said().contains("might not survive") && said().contains("max-connections"), said());

    are(Presence.FULL, 3);
    assertEquals(Service.UNKNOWN, verdict().service());
    assertFalse(said().contains("recover"), said());
  }

  @Test
  void namesRecoverOnlyIfTheMissingVotersAreKnownToHaveEnded() {
    reports(1, "peer.2", "reachable=no", "peer.3", "reachable=no");
    are(Presence.DOWN, 2);
    are(Presence.SILENT, 3);
    assertEquals(Service.NO_QUORUM, verdict().service());
    assertFalse(said().contains("recover"), said());

    are(Presence.DOWN, 3);
    assertTrue(said().contains("'recover'"), said());
  }

  @Test
  void closedClientPortsOfReplicasThatOthersReachAreNoReasonToRecover() {
    are(Presence.DOWN, 2, 3);

    assertEquals(Set.of(2, 3), verdict().disputed());
    assertFalse(said().contains("recover"), said());
    assertEquals(Service.DEGRADED, verdict().believingPeers().service());
  }

  @Test
  void aReplicaOfAnotherMachineIsNotStartedInTheConsole() {
    reports(
        1,
        "peer.1",
        "host=a reachable=yes",
        "peer.2",
        "host=b reachable=no",
        "peer.3",
        "host=c reachable=no");
    are(Presence.DOWN, 2, 3);

    assertTrue(said().contains("start replica 3 on c, in the same way as before"), said());
    assertFalse(said().contains("console"), said());
  }

  @Test
  void aNewClusterSaysThatItWaitsForItsLastReplica() {
    for (int id : List.of(1, 2)) {
      reports(id, "role.acceptor", "fresh restarts=0", "leader", "", "peer.3", "reachable=no");
    }
    are(Presence.DOWN, 3);

    assertEquals(
        """
        the store does not serve: the replicas that run vote only when they have heard more of the others
          down: 3
          without a vote: 1 (fresh) 2 (fresh)
          type in the console: start 3\
        """,
        said());
  }

  @Test
  void anElectionThatNeedsAHiddenVoteIsAnOutage() {
    reports(1, "role.proposer", "preparing restarts=0", "leader", "", "peer.2", "reachable=no");
    are(Presence.DOWN, 2);
    are(Presence.FULL, 3);

    assertTrue(said().contains("type in the console: start 2"), said());
    assertFalse(said().contains("election runs") || said().contains("recover"), said());
  }

  @Test
  void aReplicaThatHasJustStartedMaySettle() {
    reports(3, "role.acceptor", "returning restarts=0", "uptime_ms", "900");
    assertTrue(verdict().isSettling());

    reports(3, "role.acceptor", "quarantined restarts=0", "uptime_ms", "900");
    assertFalse(verdict().isSettling());
  }

  @Test
  void anElectionSettlesAndADeadReplicaDoesNot() {
    are(Presence.DOWN, 3);
    assertFalse(verdict().isSettling());

    reports(1, "role.proposer", "preparing restarts=0");
    assertTrue(verdict().isSettling());

    are(Presence.DOWN, 2);
    assertFalse(verdict().isSettling());
  }

  @Test
  void aVoterThatCatchesUpSettlesAndABrokenLinkDoesNot() {
    reports(3, "role.acceptor", "repairing restarts=0", "uptime_ms", "60000");
    assertTrue(verdict().isSettling());

    reports(3, "peer.2", "reachable=no", "uptime_ms", "60000");
    assertFalse(verdict().isSettling());
  }

  @Test
  void aReplicaThatAnswersAndIsMissedMayHaveHadAPause() {
    assertFalse(verdict().missesOneThatAnswers());

    reports(3, "peer.2", "reachable=no");
    assertTrue(verdict().missesOneThatAnswers());

    are(Presence.DOWN, 2);
    assertFalse(verdict().missesOneThatAnswers());
  }

  @Test
  void theLimitOfADeadMemberIsBlamedOnThatMember() {
    reports(1, "full", "memory", "maxmemory", "1024", "maxmemory_of", "3");
    reports(2, "full", "memory", "maxmemory", "1024", "maxmemory_of", "3");
    are(Presence.DOWN, 3);

    assertEquals(
        List.of(
            "memory: replica 3: its limit of 1024 bytes holds for all, so they refuse to store"
                + " more: start it with a higher store.max-memory, or remove it from the members"),
        Problem.of(statuses).stream().map(Problem::line).toList());
  }
}
