package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.paxos.Ballot;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.SessionId;

class GatewayTest extends GatewayFixture {
  @Test
  void commandsWaitUntilALeaderIsKnown() {
    put("a");
    put("b");
    assertEquals(List.of(), sent());

    leader(LEADER);

    assertEquals(List.of("1 submit [1, 2]"), sent());
  }

  @Test
  void answersACommandOnceThisReplicaHasAppliedIt() {
    leader(LEADER);
    put("a");
    assertEquals(List.of(), outcomes);

    applied(7, 1);

    assertEquals(List.of(new Outcome.Done(Answers.OK)), outcomes);
  }

  @Test
  void sendsADeferredCommandAndTheLaterOnesAgainAtOnce() {
    leader(LEADER);
    List.of("a", "b", "c").forEach(this::put);
    sent();

    CommandResult first = new CommandResult(SESSION, 2, AnswerCodec.DONE);
    receive(new Message.Applied(7, List.of(first, CommandResult.deferred(SESSION, 3))));

    assertEquals(1, outcomes.size());
    assertEquals(List.of("1 submit [2, 3]"), sent());
  }

  @Test
  void commandsWaitUntilTheirAnswersHaveRoom() {

    leader(LEADER);
    host.isShortOfMemory = true;
    put("a");
    tick(1);
    assertEquals(List.of(), sent());

    host.isShortOfMemory = false;
    tick(2);

    assertEquals(List.of("1 submit [1]"), sent());
  }

  @Test
  void aClientThatDoesNotReadKeepsNoCommandFromItsOutcome() {
    leader(LEADER);
    host.isShortOfMemory = true;
    put("a");
    tick(GIVE_UP / 2 - 1);
    assertEquals(List.of(), sent());

    tick(GIVE_UP / 2);

    assertEquals(List.of("1 submit [1]"), sent());
  }

  @Test
  void aDuplicateReplyCausesNoSecondOutcome() {
    leader(LEADER);
    put("a");

    applied(7, 1);
    applied(8, 1);

    assertEquals(1, outcomes.size());
  }

  @Test
  void ignoresRepliesToOtherSessions() {
    leader(LEADER);
    put("a");

    receive(new Message.Applied(7, List.of(new CommandResult(SESSION + 1, 1, AnswerCodec.DONE))));

    assertEquals(List.of(), outcomes);
  }

  @Test
  void sendsUnansweredCommandsToANewLeader() {
    leader(LEADER);
    put("a");
    put("b");
    applied(1, 1);
    sent();

    leader(new Ballot(4, new ReplicaId(5)));

    assertEquals(List.of("5 submit [2]"), sent());
  }

  @Test
  void sendsAllAgainWhenTheLeaderHasAHigherBallot() {
    leader(LEADER);
    put("a");
    sent();

    leader(LEADER.next(LEADER.replica()));

    assertEquals(List.of("1 submit [1]"), sent());
  }

  @Test
  void retriesWithExponentialBackoff() {
    leader(LEADER);
    put("a");
    sent();

    List<Long> at = new ArrayList<>();
    for (long now = 0; now < GIVE_UP; now += 25) {
      tick(now);
      if (!sent().isEmpty()) {
        at.add(now);
      }
    }

    assertEquals(List.of(500L, 1_500L, 3_500L, 7_500L), at);
  }

  @Test
  void retriesSoonAfterTheReplicaRefusesToLead() {
    leader(LEADER);
    put("a");
    sent();

    receive(new Message.NotLeading(LEADER));
    tick(25);
    commandsAreLost();

    assertEquals(List.of("1 submit [1]"), sent());
  }

  @Test
  void splitsCommandsIntoMessagesInOrder() {
    leader(LEADER);
    for (int i = 0; i < 5; i++) {
      gateway.write(command("x".repeat(60)), outcomes::add);
    }

    gateway.flush(out);
    release();

    assertEquals(List.of("1 submit [1, 2]", "1 submit [3, 4]", "1 submit [5]"), sent());
  }

  @Test
  void retriesBeginWithOneMessageAndGrowWithTheAnswers() {
    leader(LEADER);
    for (int i = 0; i < 10; i++) {
      put("x".repeat(110));
    }
    sent();

    leader(LEADER.next(LEADER.replica()));
    assertEquals(List.of("1 submit [1]"), sent());
    applied(1, 1);
    assertEquals(List.of("1 submit [2]", "1 submit [3]"), sent());
    applied(2, 2);
    assertEquals(List.of("1 submit [4]", "1 submit [5]"), sent());

    leader(new Ballot(9, LEADER.replica()));
    assertEquals(List.of("1 submit [3]"), sent());
  }

  @Test
  void newCommandsWaitForRetriedOnes() {
    leader(LEADER);
    put("x".repeat(110));
    put("x".repeat(110));
    leader(LEADER.next(LEADER.replica()));
    sent();

    put("c");
    assertEquals(List.of(), sent());
    applied(1, 1);
    assertEquals(List.of("1 submit [2, 3]"), sent());
  }

  @Test
  void refusesCommandsWhileItIsFull() {
    leader(LEADER);
    put("x".repeat(1_100));
    put("y");

    assertEquals(1, outcomes.size());
    Outcome.NotDone busy = assertInstanceOf(Outcome.NotDone.class, outcomes.get(0));
    assertEquals(Outcome.Cause.OVERLOAD, busy.cause());

    applied(1, 1);
    put("z");
    applied(2, 2);
    assertEquals(3, outcomes.size());
    assertInstanceOf(Outcome.Done.class, outcomes.get(2));
  }

  @Test
  void aSentCommandWithoutAnAnswerIsUnknown() {
    leader(LEADER);
    put("a");

    tick(GIVE_UP - 1);
    assertEquals(List.of(), outcomes);
    tick(GIVE_UP);

    Outcome.Unknown unknown = assertInstanceOf(Outcome.Unknown.class, outcomes.get(0));
    assertEquals(SESSION, unknown.session());
    assertEquals(2, unknown.number());
  }

  @Test
  void aCommandThatWasNeverSentIsNotDone() {
    put("a");

    tick(GIVE_UP);
    leader(LEADER);

    assertInstanceOf(Outcome.NotDone.class, outcomes.get(0));
    assertEquals(List.of(), sent());
    put("b");
    assertEquals(List.of("1 submit [1]"), sent(), "no number is left out");
  }

  /** The gateway must not stop before the log has saved the outcome for later questions. */
  @Test
  void givesUpAnUnknownCommandUntilItsOutcomeIsSaved() {
    leader(LEADER);
    put("a");
    sent();

    tick(GIVE_UP);
    commandsAreLost();
    Command.Numbered resent =
        CommandCodec.decode(((Message.Submit) sent.get(0).message()).commands()).get(0);
    assertEquals(2, resent.id().number());
    assertEquals(new SessionRequest.GiveUp(LIMITS), resent.command());
    applied(1, 1);
    sent();
    tick(2 * GIVE_UP);
    commandsAreLost();
    assertEquals(List.of("1 submit [1]"), sent());

    receive(new Message.Applied(2, List.of(result(1, new SessionAnswer.OutcomeSaved()))));
    tick(3 * GIVE_UP);

    assertEquals(List.of(), sent());
    assertEquals(1, outcomes.size());
  }

  @Test
  void aCommandThatAQuestionRuledOutIsNotDone() {
    leader(LEADER);
    put("a");

    SessionAnswer givenUp = new SessionAnswer.Refusal(SessionAnswer.Reason.GIVEN_UP);
    receive(new Message.Applied(1, List.of(result(1, givenUp))));

    assertInstanceOf(Outcome.NotDone.class, outcomes.get(0));
  }

  /** The question itself succeeds, although the command in question was ruled out. */
  @Test
  void answersAQuestionAboutACommandThatWasRuledOut() {
    leader(LEADER);
    SessionRequest question = new SessionRequest.GetOutcome(SESSION + 1, 1);
    gateway.write(question, outcomes::add);
    gateway.flush(out);
    release();

    SessionAnswer never = new SessionAnswer.Refusal(SessionAnswer.Reason.SEALED);
    receive(new Message.Applied(1, List.of(result(1, never))));

    assertEquals(List.of(new Outcome.Done(never)), outcomes);
  }

  @Test
  void answersAReadOnceThisReplicaHasAppliedItsSlot() {
    leader(LEADER);
    read();
    read();
    assertEquals(List.of("1 read 1", "1 read 2"), sent());

    receive(new Message.ReadIndex(FIRST_READ + 1, 5, 7_000));
    applied(4);
    assertEquals(List.of(), outcomes);
    applied(5);
    assertEquals(List.of(Confirmation.at(7_000)), outcomes);
    receive(index(2, 5));

    assertEquals(2, outcomes.size());
  }

  @Test
  void aDuplicateReadIndexCausesNoSecondOutcome() {
    leader(LEADER);
    read();

    receive(index(1, 0));
    receive(index(1, 0));

    assertEquals(1, outcomes.size());
  }

  /** A delayed answer to a dead process may reach its successor. */
  @Test
  void ignoresAReadIndexForAnEarlierProcess() {
    Gateway next =
        new Gateway(
            new Gateway.Settings(
                new SessionId(SELF, 2).value(),
                200,
                1_000,
                new Gateway.Settings.Timing(RETRY, GIVE_UP),
                LIMITS),
            new Members(),
            TestHost.unlimited(),
            host);
    next.start(0, out);
    next.receive(new Envelope<>(SELF, SELF, new Message.Leader(LEADER)), out);
    next.read(outcomes::add);
    next.flush(out);

    next.receive(new Envelope<>(SELF, SELF, index(1, 0)), out);

    assertEquals(List.of(), outcomes);
  }

  @Test
  void asksANewLeaderForTheSlotOfAPendingRead() {
    leader(LEADER);
    read();
    sent();

    leader(new Ballot(4, new ReplicaId(5)));

    assertEquals(List.of("5 read 2"), sent());
    receive(index(1, 0));
    assertEquals(List.of(), outcomes, "the old leader's answer may be too early a slot");
  }

  @Test
  void aReadWithoutAReadIndexTakesASlot() {
    leader(LEADER);
    read();
    sent();

    tick(RETRY);
    assertEquals(List.of("1 submit [1]"), sent());
    applied(9, 1);

    assertEquals(List.of(Confirmation.BY_SLOT), outcomes);
  }

  @Test
  void stoppingGivesEveryClientOneOutcome() {
    leader(LEADER);
    put("a");
    read();
    gateway.write(command("b"), outcomes::add);

    gateway.stop();
    gateway.stop();

    assertEquals(3, outcomes.size());
    assertEquals(2, assertInstanceOf(Outcome.Unknown.class, outcomes.get(0)).number());
    assertEquals(List.of(Gateway.STOPPED, Gateway.STOPPED), outcomes.subList(1, 3));
  }

  @Test
  void aReadThatTimesOutIsNotDone() {
    read();

    tick(GIVE_UP);

    assertEquals(1, outcomes.size());
    assertInstanceOf(Outcome.NotDone.class, outcomes.get(0));
    assertEquals(Optional.empty(), outcomes.stream().skip(1).findFirst());
  }
}
