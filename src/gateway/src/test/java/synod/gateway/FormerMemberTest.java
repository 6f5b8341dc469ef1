package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.store.log.Outcome;

/** The members change while a command and a read of replica 4 are on their way to replica 1. */
class FormerMemberTest extends GatewayFixture {
  @BeforeEach
  void requestsAreOnTheirWay() {
    leader(LEADER);
    put("a");
    read();
    assertEquals(List.of("1 submit [1]", "1 read 1"), sent());
  }

  private void membersBecome(Integer... ids) {
    Epoch now = members.epoch;
    List<Epoch.Member> next =
        now.members().stream().filter(one -> List.of(ids).contains(one.id().number())).toList();
    members.epoch = now.next(now.level(), next, Quorums.majority(ids.length));
  }

  @Test
  void theyGoToTheFirstVoterIfTheLeaderHasLeftAsWell() {
    membersBecome(2, 3, 5);

    tick(10);
    tick(20);
    assertEquals(List.of("2 read 2", "2 submit [1]"), sent());
    receive(index(2, 7));
    applied(7, 1);

    assertEquals(2, outcomes.size());
    outcomes.forEach(outcome -> assertInstanceOf(Outcome.Done.class, outcome));
  }

  @Test
  void theyAreRepeatedAtOnceIfTheLeaderStays() {
    membersBecome(5, 1, 3);

    tick(10);

    assertEquals(List.of("1 read 2", "1 submit [1]"), sent());
  }

  @Test
  void theyGoToAnotherLeaderThatTheFirstVoterNames() {
    membersBecome(2, 3, 5);
    tick(10);
    sent();

    receive(new Message.NotLeading(new Ballot(Ballot.roundBefore(1) + 2, new ReplicaId(5))));
    tick(20);

    // An empty command takes the place of the read.
    assertEquals(List.of("5 submit [1, 2]"), sent());
  }

  @Test
  void theyEndSoonIfNobodyAnswers() {
    membersBecome(2, 3, 5);

    tick(0);
    tick(RETRY);
    tick(2 * RETRY - 1);
    assertEquals(List.of(), outcomes);
    tick(2 * RETRY);
    assertInstanceOf(Outcome.Unknown.class, outcomes.get(0));
    tick(3 * RETRY);

    assertEquals(2, outcomes.size());
    assertInstanceOf(Outcome.NotDone.class, outcomes.get(1));
  }

  @Test
  void aReplicaThatStaysWaitsForItsElector() {
    membersBecome(2, 3, 4);

    tick(10);
    assertEquals(List.of(), sent());
    tick(GIVE_UP - 1);

    assertEquals(List.of(), outcomes);
  }
}
