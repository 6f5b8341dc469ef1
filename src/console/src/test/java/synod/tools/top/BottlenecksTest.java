package synod.tools.top;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three voters, of which the first leads. They begin without figures. */
class BottlenecksTest {
  private final Map<Integer, ReplicaStatus> statuses = new TreeMap<>();

  BottlenecksTest() {
    for (int id = 1; id <= 3; id++) {
      Map<String, String> fields = new TreeMap<>();
      fields.putAll(Map.of("leader", "1", "ballot", "4.1", "quorums", "2 2", "applied", "1000"));
      fields.put("role.proposer", (id == 1 ? "leading" : "idle") + " restarts=0");
      fields.put("role.acceptor", "voting restarts=0");
      List.of(1, 2, 3).forEach(peer -> fields.put("peer." + peer, "reachable=yes"));
      statuses.put(id, ReplicaStatus.up(fields, 0));
    }
  }

  private void reports(int id, Map<String, String> more) {
    statuses.computeIfPresent(
        id,
        (same, status) -> {
          Map<String, String> fields = new TreeMap<>(status.fields());
          fields.putAll(more);
          return ReplicaStatus.up(fields, 0);
        });
  }

  private void isSlow(int id, String kind, String peers) {
    reports(id, Map.of("bottleneck", kind, "bottleneck_peers", peers, "bottleneck_text", kind));
  }

  private void assertSays(String... expected) {
    Bottlenecks bottlenecks = new Bottlenecks(statuses, new Verdict(statuses, Set.of()));
    List<String> lines = new ArrayList<>(bottlenecks.sentence().stream().toList());
    bottlenecks.problems().forEach(problem -> lines.add(problem.line()));
    assertEquals(List.of(expected), lines);
  }

  @Test
  void theMachineOfTheLeaderLimitsTheCluster() {
    assertSays();

    isSlow(1, "clients", "");
    isSlow(2, "disk", "");

    assertSays("the cluster is limited by leader 1: clients", "slow: replica 2: disk");
  }

  @Test
  void aFollowerLimitsItOnlyIfTheQuorumNeedsIt() {
    isSlow(2, "disk", "");
    assertSays("slow: replica 2: disk; a quorum does without it");

    isSlow(3, "processor", "");
    assertSays("the cluster is limited by replica 2: disk; and by replica 3: processor");

    statuses.put(3, ReplicaStatus.withoutAnswer(ReplicaStatus.Presence.DOWN, 0));
    assertSays("the cluster is limited by replica 2: disk");
  }

  @Test
  void aNonVotingMemberIsNoWayAroundASlowVoter() {
    List.of(1, 2, 3).forEach(id -> reports(id, Map.of("learners", "3")));
    reports(3, Map.of("role.acceptor", "learning restarts=0"));
    isSlow(2, "disk", "");

    assertSays("the cluster is limited by replica 2: disk");
  }

  @Test
  void linksLimitItOnlyIfTheQuorumNeedsOne() {
    isSlow(1, "link", "3");
    isSlow(2, "link", "3");
    assertSays(
        "slow: replica 1: link; a quorum does without it",
        "slow: replica 2: link; a quorum does without it");

    isSlow(2, "link", "1");
    assertSays("the cluster is limited by leader 1: link; and by replica 2: link");
  }

  @Test
  void withoutALeaderNothingIsSaidOfAQuorum() {
    reports(1, Map.of("role.proposer", "preparing restarts=0"));
    isSlow(1, "disk", "");

    assertSays("slow: replica 1: disk");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          150 | will have caught up in about 6 s
          52  | will have caught up in about 5 minutes
          50  | does not catch up
          30  | falls further behind
          """)
  void tellsWhenAFollowerWillHaveCaughtUp(String rate, String outlook) {
    reports(1, Map.of("slots_per_second", "50"));
    reports(3, Map.of("applied", "400", "role.learner", "catching-up", "slots_per_second", rate));

    assertSays(
        "behind: replica 3: by 600 slots; it applies "
            + rate
            + " a second and the leader 50, so it "
            + outlook);
  }

  @Test
  void predictsNothingAfterAStartOrDuringASnapshot() {
    reports(3, Map.of("applied", "400", "role.learner", "catching-up"));
    reports(1, Map.of("slots_per_second", "50"));
    reports(3, Map.of("slots_per_second", "0", "uptime_ms", "900"));
    assertSays("behind: replica 3: by 600 slots");

    reports(3, Map.of("role.learner", "receiving", "uptime_ms", "9000"));
    assertSays("behind: replica 3: by 600 slots, and receives a snapshot");
  }

  @Test
  void slotsInFlightAreNoLag() {
    reports(2, Map.of("applied", "400", "role.learner", "following"));
    reports(3, Map.of("applied", "910", "role.learner", "catching-up"));
    reports(1, Map.of("slots_per_second", "50"));

    assertSays();
  }
}
