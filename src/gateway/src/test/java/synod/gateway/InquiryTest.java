package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.flow.LinkView;
import synod.store.log.Outcome;

/** A command has no answer, and the gateway has asked the leader where it is. */
class InquiryTest extends GatewayFixture {
  private long question;

  @BeforeEach
  void ask() {
    leader(LEADER);
    put("a");
    tick(RETRY);
    question = question();
    assertEquals(List.of("1 submit [1]", "1 ask"), sent());
  }

  private void receipt(long slot) {
    receive(new Message.Receipt(question, slot, false));
  }

  /** Returns when the command times out, while this repeats after each tick. */
  private long timesOutAt(Runnable eachTick) {
    long now = RETRY;
    while (outcomes.isEmpty() && now < 20 * GIVE_UP) {
      eachTick.run();
      now += 100;
      tick(now);
    }
    assertInstanceOf(Outcome.Unknown.class, outcomes.get(0));
    return now;
  }

  @Test
  void aRefusalByABusyLeaderIsNoLossButALossOfTheRepeatedCommandIs() {
    int before = host.losses;
    receive(new Message.Busy(LEADER));
    receipt(0);
    assertEquals(List.of("1 submit [1]"), sent());
    assertEquals(before, host.losses);

    tick(4 * RETRY);
    commandsAreLost();

    assertEquals(before + 1, host.losses);
  }

  @Test
  void aRefusalOfAnAnsweredCommandExplainsNoLaterLoss() {
    int before = host.losses;
    receive(new Message.Busy(LEADER));
    applied(1, 1);
    put("b");

    tick(4 * RETRY);
    commandsAreLost();

    assertEquals(before + 1, host.losses);
  }

  @Test
  void sendsTheCommandAgainOnlyWhenTheNamedSlotIsAppliedWithoutIt() {
    receipt(Message.Receipt.QUEUED);
    receipt(5);
    applied(4);
    assertEquals(List.of(), sent());

    applied(5);

    assertEquals(List.of("1 submit [1]"), sent());
  }

  @Test
  void aLaterCommandIsNotLostBecauseThatSlotLacksIt() {
    put("b");
    sent();
    receipt(5);

    applied(5, 1);
    receipt(5);

    assertEquals(List.of(), sent());
  }

  @Test
  void sendsOneCopyHoweverManyQuestionsWereInFlight() {
    receipt(0);
    receipt(0);
    tick(3 * RETRY);
    receipt(0);

    assertEquals(List.of("1 submit [1]", "1 ask"), sent());
  }

  @Test
  void aReceiptOfTheOldLeaderSaysNothingAboutTheCopyForTheNewOne() {
    receipt(5);
    leader(new Ballot(4, new ReplicaId(5)));
    sent();

    receipt(5);
    applied(5);

    assertEquals(List.of(), sent());
  }

  /** The leader would otherwise wait for the end of a queue that keeps growing. */
  @Test
  void repeatsTheSameQuestion() {
    put("b");

    tick(3 * RETRY);

    assertEquals(question, question());
  }

  @Test
  void asksAtOnceWhenTheLinkToTheLeaderIsRestored() {
    leader(LEADER);

    assertEquals(List.of("1 ask"), sent());
  }

  @Test
  void theTimeoutIsTheUsualOneIfTheLeaderMakesNoProgress() {
    assertEquals(GIVE_UP, timesOutAt(() -> receipt(5)));
  }

  @Test
  void theTimeoutIsTenTimesAsLongWhileTheLeaderMakesProgress() {
    long at = timesOutAt(() -> receive(new Message.Receipt(question, 5, true)));

    assertEquals(RETRY + 10 * (GIVE_UP - RETRY), at);
  }

  @Test
  void oneReceiptVouchesOnlyForAShortTime() {
    receive(new Message.Receipt(question, 5, true));

    assertTrue(timesOutAt(() -> {}) <= GIVE_UP + 2 * RETRY);
  }

  @Test
  void theTimeoutIsTenTimesAsLongWhileBytesMoveToTheLeader() {
    host.links =
        new LinkView() {
          @Override
          public boolean isSending(ReplicaId peer) {
            return peer.equals(LEADER.replica());
          }
        };

    assertEquals(RETRY + 10 * (GIVE_UP - RETRY), timesOutAt(() -> {}));
  }
}
