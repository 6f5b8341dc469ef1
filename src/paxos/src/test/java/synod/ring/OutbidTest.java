package synod.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.Message;

/** Some acceptors have promised a higher ballot than the own proposer's, which has a quorum. */
class OutbidTest extends ElectorFixture {
  private static final Message.Outbid OUTBID = new Message.Outbid(OURS, new Ballot(7, THREE));

  private List<Message.Lead> leads() {
    List<Message.Lead> leads = said(Message.Lead.class);
    said.clear();
    return leads;
  }

  @Test
  void aLeaderMakesAHigherBallotAtOnce() {
    receive(new Message.Leading(OURS));
    receive(new Message.Progress(9, false));

    receive(OUTBID);

    assertEquals(List.of(new Message.Lead(7, 9, List.of(THREE, ONE))), leads());
  }

  /** Two that do not hear each other would go on for ever. */
  @Test
  void itDoesSoOnceInAWhile() {
    receive(new Message.Leading(OURS));
    receive(OUTBID);
    leads();
    receive(new Message.Leading(new Ballot(8, SELF)));

    receive(new Message.Outbid(new Ballot(8, SELF), new Ballot(9, THREE)));
    assertEquals(List.of(), leads());

    now = 2 * ElectorSettings.DEFAULTS.backoff().maxMs();
    elector.tick(now, outbox);
    receive(new Message.Leading(new Ballot(10, SELF)));
    receive(new Message.Outbid(new Ballot(10, SELF), new Ballot(11, THREE)));
    assertEquals(List.of(new Message.Lead(11, 0, List.of(THREE, ONE))), leads());
  }

  /** An operator may have asked for the election. */
  @Test
  void aLeaderDoesNotOutbidOneThatWasElected() {
    receive(new Message.Leading(OURS));
    receive(ONE, new Message.Coordinator(5, ONE, THREE, List.of(entryAt(OURS))));

    receive(OUTBID);

    assertEquals(List.of(), leads());
  }

  @Test
  void oneThatFollowsAnotherDoesNotStand() {
    receive(new Message.Leading(OURS));
    hear(THEIRS);

    receive(OUTBID);

    assertEquals(List.of(), leads());
  }

  /** The gateway may wait for seconds before it tries again. */
  @Test
  void theGatewayIsToldWhenTheLinkToTheLeaderWorksAgain() {
    hear(THEIRS);
    pong(0);
    run(0, 0);
    for (long at = 100; at < 1_000; at += 100) {
      hear(THEIRS);
      run(at, at);
    }
    said.clear();

    pong(1_000);
    run(1_000, 1_000);

    assertEquals(List.of(new Message.Leader(THEIRS)), said(Message.Leader.class));
  }
}
