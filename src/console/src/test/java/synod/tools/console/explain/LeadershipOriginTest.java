package synod.tools.console.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tools.console.remote.ReplicaFields;

/** Replica 2 has closed an election a minute ago, in round 4 of epoch 1, and replica 1 has won. */
class LeadershipOriginTest {
  private static final ReplicaFields CLOSER =
      fields(
          2, "elected.winner=1 elected.round=1099511627780 last.elected.at=1000000 now=61000000");

  private static ReplicaFields fields(int id, String arguments) {
    Map<String, String> fields = new TreeMap<>();
    for (String argument : arguments.split(" +", -1)) {
      fields.put(
          argument.substring(0, argument.indexOf('=')),
          argument.substring(argument.indexOf('=') + 1).replace(',', ' '));
    }
    return new ReplicaFields(id, fields);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          led.ballot=1.4.1                                                  | in round 4,
          led.ballot=1.5.1 stooddown.ballot=1.3.1                           | in round 4,
          led.ballot=1.4.1 takeover.leads=yes last.takeoverended.at=9       | in round 4,
          led.ballot=1.9.1 stooddown.ballot=1.4.1                           | no replica that
          led.ballot=1.9.1 uptime_ms=30000                                  | no replica that
          led.ballot=2.1.1 stooddown.ballot=1.4.1                           | members changed
          stooddown.ballot=1.4.1 takeover.leads=yes last.takeoverended.at=9 | asked to lead
          stooddown.ballot=1.4.1 takeover.leads=no last.takeoverended.at=9  | no replica that
          stooddown.ballot=1.4.1 takeover.leads=yes last.takeoverended.at=4 | no replica that
          """)
  void tellsOfAnElectionOnlyIfItsWinnerHasLedEverSince(String arguments, String expected) {
    ReplicaFields leader = fields(1, "uptime_ms=90000 last.stooddown.at=5 " + arguments);

    String first = LeadershipOrigin.lines(leader, List.of(leader, CLOSER)).get(0);

    assertTrue(first.contains(expected), first);
  }

  private static ReplicaFields successor(String more) {
    String slowness = "X.why=its,disk,is,slow X.leader_ms=400 X.successor=1 X.successor_ms=3 ";
    return fields(
        1,
        slowness.replace("X", "nominated")
            + slowness.replace("X", "staysslow")
            + "led.ballot=5.1 takeover.leads=yes nominated.ballot=4.2 last.nominated.at=1000000 "
            + more);
  }

  @Test
  void tellsTheFiguresByWhichASlowLeaderHandedOver() {
    ReplicaFields leader = successor("last.takeoverended.at=1200000");

    assertEquals(
        List.of(
            "leader 2 was slow, and handed over at " + leader.time("last.nominated.at"),
            "its disk is slow",
            "that added 400 ms to a write, and replica 1 would need 3 ms in all"),
        LeadershipOrigin.lines(leader, List.of(leader)).stream()
            .map(line -> line.substring(12))
            .toList());
  }

  @Test
  void anOldNominationDoesNotExplainTheMoveOfAnOperator() {
    ReplicaFields leader = successor("last.takeoverended.at=9000000");

    assertTrue(LeadershipOrigin.lines(leader, List.of(leader)).get(0).contains("asked to lead"));
  }

  @Test
  void tellsThatALeaderStaysSlowOnlyAtTheSameBallot() {
    String lines = String.join("\n", LeadershipOrigin.staysSlow(successor("staysslow.ballot=5.1")));

    assertTrue(lines.matches("(?s).*its disk is slow.*400 ms.*keeps the leadership.*"), lines);
    assertEquals(List.of(), LeadershipOrigin.staysSlow(successor("staysslow.ballot=3.1")));
  }

  private static List<String> route(String more, String ballot) {
    String known = "elected.round=4 closed.round=4 last.ringclosed.at=7 last.elected.at=9 ";
    return TokenRoute.steps(
        fields(3, known + "replicas=1,2,3,4,5,6 learners=6 " + more),
        fields(4, "led.ballot=" + ballot));
  }

  @Test
  void tellsEachHopOfTheTokenAndTheVotersThatItSkipped() {
    assertEquals(
        List.of(
            "replica 3 started it",
            "replica 3 passed it to replica 4",
            "replica 4 passed it to replica 1, skipping replica 5",
            "replica 1 passed it to replica 3, skipping replica 2",
            "replica 3 had seen it before, and closed the ring"),
        route("closed.path=3,4,1", "4.4"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          closed.path=1,2,3     | 4.4   | replica 3 found no replica that took it, and closed the ring
          closed.path=2,3,4     | 4.4   | replica 4 passed it to replica 3, skipping replicas 5 1
          closed.path=2,3,4     | 1.1.4 | replica 4 passed it to replica 3
          last.peersasked.at=8  | 4.4   | earlier rounds had failed, so replica 3 asked all others directly
          last.ringclosed.at=10 | 4.4   | replica 3 no longer remembers the token's route
          """)
  void inventsNoHop(String fields, String ballot, String step) {
    List<String> steps = route(fields, ballot);

    assertTrue(steps.contains(step), steps::toString);
  }

  @Test
  void namesTheQuorumOfPhase1() {
    ReplicaFields leader =
        fields(
            1,
            "led.ballot=4.1 recovered.ballot=4.1 recovered.by=1,3 recovered.from=8"
                + " recovered.adopted=1 recovered.gaps=2");

    List<String> lines = LeadershipOrigin.phase1(leader);

    assertTrue(lines.get(0).endsWith("replicas 1 3 promised ballot 4.1, which made a quorum"));
    assertEquals(
        "from slot 8 on, it adopted 1 accepted value and filled 2 gaps with no-ops",
        lines.get(1).strip());
  }
}
