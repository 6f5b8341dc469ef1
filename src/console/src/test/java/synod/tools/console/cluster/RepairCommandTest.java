package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.console.FakeReplica.items;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;

final class RepairCommandTest extends ConsoleFixture {
  private final AtomicInteger questions = new AtomicInteger();
  private final AtomicInteger incarnation = new AtomicInteger();

  /** The console looks for a leader before the replica ends, and after it has learned. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aReplicaGetsItsVoteAlthoughAnElectionRuns(int leaderlessAt) throws IOException {
    try (FakeReplica leader = new FakeReplica(request -> answerAsLeader(request, leaderlessAt));
        FakeReplica diverged = new FakeReplica(this::answerAsDiverged)) {
      assertTrue(commands(leader.address(1), diverged.address(2)).run("repair 2"), this::output);

      assertTrue(
          leader.requests().contains(List.of("SYNOD", "MEMBER", "replace", "2")), this::output);
    }
  }

  private String answerAsLeader(List<String> request, int leaderlessAt) {
    if (!request.contains("STATUS")) {
      return request.contains(MemberCommands.DRY_RUN) ? items("a new disk") : "+OK\r\n";
    }
    return questions.incrementAndGet() == leaderlessAt
        ? items("applied", "7")
        : items(
            "applied",
            "7",
            "leader",
            "1",
            "ballot",
            "1.1",
            "peer.2",
            "reachable=yes",
            "quorums",
            "1 1",
            "role.proposer",
            "leading",
            "role.acceptor",
            "voting");
  }

  private String answerAsDiverged(List<String> request) {
    if (request.contains("REPAIR")) {
      incarnation.incrementAndGet();
    }
    return request.contains("STATUS")
        ? items("applied", "7", "incarnation", incarnation.toString())
        : "+OK\r\n";
  }
}
