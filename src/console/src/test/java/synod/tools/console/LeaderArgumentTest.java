package synod.tools.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tools.console.remote.ClusterClient;

final class LeaderArgumentTest extends ConsoleFixture {
  private static String status(int leader, int round) {
    return FakeReplica.items("leader", "" + leader, "ballot", round + "." + leader);
  }

  @Test
  void theHighestBallotNamesTheLeaderOnceForEachLine() throws Exception {
    AtomicInteger round = new AtomicInteger(6);
    try (FakeReplica one = new FakeReplica(asked -> status(1, round.get()));
        FakeReplica two = new FakeReplica(asked -> status(2, 7))) {
      ClusterClient client = new ClusterClient(List.of(one.address(1), two.address(2)));
      assertEquals(2, client.find("leader").id());

      round.set(8);
      assertEquals(2, client.find("LEADER").id());

      client.forgetMembers();
      assertEquals(1, client.find("leader").id());
    }
  }

  @Test
  void aDeadLeaderIsNone() throws IOException {
    try (FakeReplica one = new FakeReplica(asked -> status(2, 7))) {
      assertFalse(commands(one.address(1), FakeReplica.closed(2)).run("member remove leader"));

      assertTrue(output().contains("no replica leads at the moment"), this::output);
      assertTrue(one.requests().stream().noneMatch(asked -> asked.contains("MEMBER")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "remove leader, remove 5",
    "replace 1 leader, replace 1 5",
    "set 1 leader 2 3 4, set 1 5 2 3 4",
    "set 1 priority 2 leader non-voting, set 1 priority 2 5 non-voting",
    "set 6 host 7001 7002 7003 leader, set 6 host 7001 7002 7003 5",
    "set 6 leader 7001 7002 7003 leader, set 6 leader 7001 7002 7003 5",
    "add 6 leader 1 2 3, add 6 leader 1 2 3",
    "move leader leader 1 2 3, move 5 leader 1 2 3",
    "move leader announce leader 80, move 5 announce leader 80",
    "set 1 priority leader quorums 1 leader, set 1 priority leader quorums 1 leader",
  })
  void memberReplacesItOnlyInThePlaceOfAnId(String typed, String sent) throws IOException {
    try (FakeReplica five = new FakeReplica(asked -> status(5, 7))) {
      assertTrue(commands(five.address(5)).run("member " + typed), this::output);

      List<List<String>> requests = five.requests();
      assertEquals("SYNOD MEMBER " + sent, String.join(" ", requests.getLast()));
    }
  }
}
