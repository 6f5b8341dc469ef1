package synod.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Event.TakeoverEnded.Reason;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/** An operator wants this replica to lead, while replica 3 leads. */
class LeadershipRequestTest extends ElectorFixture {

  private void givenAFollower() {
    hear(THEIRS);
    pong(0);
    said.clear();
  }

  /** Time passes, and the leader is heard. */
  private void runFollowing(long from, long to) {
    for (long at = from; at < to; at += 100) {
      hear(THEIRS);
      pong(at);
      run(at, at + 90);
    }
  }

  private List<Reason> ends() {
    return events(Event.TakeoverEnded.class).stream().map(Event.TakeoverEnded::reason).toList();
  }

  @Test
  void theLeaderIsAskedToHandOverAndItsAnswerMakesACandidate() {
    givenAFollower();

    receive(new Message.TakeOver());
    assertEquals(List.of(new Message.HandOver(THEIRS)), said(Message.HandOver.class));
    receive(THREE, new Message.Successor(THEIRS));

    assertEquals(List.of(new Message.Lead(THEIRS.round(), 0)), said(Message.Lead.class));
    receive(new Message.Leading(new Ballot(6, SELF)));
    run(10, 10);
    assertEquals(List.of(Reason.LEADS), ends());
  }

  @Test
  void aQuestionThatIsLostIsAskedAgain() {
    givenAFollower();
    receive(new Message.TakeOver());

    runFollowing(10, 600);

    assertEquals(3, said(Message.HandOver.class).size());
  }

  /** The answer was delayed, and the request is over. */
  @Test
  void aLateAnswerMakesNoCandidate() {
    givenAFollower();

    receive(THREE, new Message.Successor(THEIRS));

    assertEquals(List.of(), said(Message.Lead.class));
  }

  @Test
  void theAnswerOfAnEarlierLeaderMakesNoCandidate() {
    givenAFollower();
    receive(new Message.TakeOver());

    receive(ONE, new Message.Successor(new Ballot(3, ONE)));

    assertEquals(List.of(), said(Message.Lead.class));
  }

  @Test
  void oneThatLeadsSaysSoAtOnce() {
    receive(new Message.Leading(OURS));

    receive(new Message.TakeOver());

    assertEquals(List.of(Reason.LEADS), ends());
  }

  @Test
  void oneWhoseDiskMayNotVoteSaysSoAtOnce() {
    givenAFollower();
    receive(new Message.Voting(false));

    receive(new Message.TakeOver());

    assertEquals(List.of(Reason.NOT_VOTING), ends());
  }

  @Test
  void oneThatIsBehindAsksOnceItHasCaughtUp() {
    givenAFollower();
    receive(new Message.Progress(5, true));
    receive(new Message.TakeOver());
    runFollowing(10, 1_000);
    assertEquals(List.of(), said(Message.HandOver.class));

    receive(new Message.Progress(50, false));
    runFollowing(1_010, 1_100);

    assertEquals(1, said(Message.HandOver.class).size());
  }

  @Test
  void afterAWhileItReportsTheObstacle() {
    givenAFollower();
    receive(new Message.Progress(5, true));

    receive(new Message.TakeOver());
    runFollowing(10, LeadershipRequest.TIMEOUT_MS + 100);

    assertEquals(List.of(Reason.BEHIND), ends());
  }

  @Test
  void oneThatReachesNoQuorumTellsWhomItReaches() {
    hear(THEIRS);
    receive(new Message.TakeOver());

    run(10, LeadershipRequest.TIMEOUT_MS + 10);

    assertEquals(
        List.of(new Event.TakeoverEnded(Reason.NO_QUORUM, List.of(new ReplicaId(2)))),
        events(Event.TakeoverEnded.class));
  }

  @Test
  void aLeaderThatDoesNotHandOverIsNamedAsTheReason() {
    givenAFollower();
    receive(new Message.TakeOver());

    runFollowing(10, LeadershipRequest.TIMEOUT_MS + 100);

    assertEquals(List.of(Reason.NOT_HANDED_OVER), ends());
    said.clear();
    runFollowing(LeadershipRequest.TIMEOUT_MS + 110, LeadershipRequest.TIMEOUT_MS + 900);
    assertTrue(said(Message.HandOver.class).isEmpty());
  }
}
