package synod.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.paxos.Ballot;
import synod.paxos.CommandResult;
import synod.paxos.Message;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;

/** The limits, the timeouts and the retries of a gateway. */
class GatewayWaitsTest extends GatewayFixture {
  /** Four reads reach the limit of 1,000 bytes. */
  private static final int MAX_READS = 4;

  @BeforeEach
  void aLeaderIsKnown() {
    leader(LEADER);
  }

  /** The number of requests that were refused because the gateway was full. */
  private long busy() {
    return outcomes.stream()
        .filter(outcome -> outcome instanceof Outcome.NotDone not && not.cause() == Cause.OVERLOAD)
        .count();
  }

  private void reads(int count) {
    for (int i = 0; i < count; i++) {
      read();
    }
  }

  /** The lost command may be the one that opens the session, and all others wait for it. */
  @Test
  void aLostCommandIsSentAgainWhileReadsAreAnswered() {
    put("a");
    for (int i = 1; i <= 5; i++) {
      tick(i * RETRY / 5);
      read();
      receive(index(i, 0));
    }

    commandsAreLost();

    assertEquals(List.of("1 submit [1]"), sent());
  }

  @Test
  void aLostReadIsAnsweredWhileOtherRequestsAreAnswered() {
    List<Outcome> lost = new ArrayList<>();
    gateway.read(lost::add);
    gateway.flush(out);
    for (int i = 1; i <= 5; i++) {
      tick(i * RETRY / 5);
      read();
      receive(index(i + 1, 0));
      put("a");
      applied(i, i);
    }

    assertEquals(List.of(Confirmation.BY_SLOT), lost);
  }

  // ---------------------------------------------------------------- how much

  /** A command that reaches the limit, and one that is a byte smaller. */
  @ParameterizedTest
  @CsvSource({"1000, 1", "999, 0"})
  void isFullWhenPendingCommandsReachTheLimit(int size, long refused) {
    int around = CommandCodec.size(command("x".repeat(900))) - 900;
    put("x".repeat(size - around));

    put("a");

    assertEquals(refused, busy());
  }

  @Test
  void readsCountTowardsTheLimit() {
    reads(MAX_READS);
    assertEquals(0, busy());

    read();
    put("a");

    assertEquals(2, busy());
  }

  @Test
  void anAnsweredReadMakesRoom() {
    reads(MAX_READS);
    receive(index(1, 0));

    read();

    assertEquals(0, busy());
  }

  @Test
  void aReadThatTimesOutMakesRoom() {
    reads(MAX_READS);
    tick(GIVE_UP);

    reads(MAX_READS);

    assertEquals(0, busy());
  }

  /** Neither the leader nor the log answers. */
  @Test
  void readsThatWaitForALostCommandTimeOutAndMakeRoom() {
    reads(2);
    tick(RETRY);
    tick(RETRY + GIVE_UP - 1);
    assertEquals(List.of(), outcomes);

    tick(RETRY + GIVE_UP);

    assertEquals(2, outcomes.size());
    outcomes.forEach(outcome -> assertInstanceOf(Outcome.NotDone.class, outcome));
    reads(2);
    assertEquals(0, busy());
  }

  /** Each command that was given up counts as 256 bytes until the log has answered. */
  @Test
  void aCommandThatIsGivenUpCountsUntilItsOutcomeIsSaved() {
    for (int i = 0; i < 4; i++) {
      put("a");
    }
    tick(GIVE_UP);
    put("b");
    assertEquals(1, busy());

    receive(new Message.Applied(1, List.of(result(1, new SessionAnswer.OutcomeSaved()))));
    put("c");

    assertEquals(1, busy());
  }

  // ---------------------------------------------------------------- how long

  @Test
  void eachCommandHasItsOwnTimeout() {
    put("a");
    tick(100);
    put("b");

    tick(GIVE_UP);
    assertEquals(1, outcomes.size());
    tick(GIVE_UP + 100);

    assertEquals(
        List.of(2L, 3L), outcomes.stream().map(o -> ((Outcome.Unknown) o).number()).toList());
  }

  @Test
  void aReadThatTimesOutTakesNoSlot() {
    read();
    sent();

    tick(GIVE_UP);
    tick(GIVE_UP + RETRY);

    assertEquals(1, outcomes.size());
    assertInstanceOf(Outcome.NotDone.class, outcomes.get(0));
    assertEquals(List.of(), sent());
  }

  /** Two reads wait for the same slot. The later one has the later deadline. */
  @Test
  void readsForTheSameSlotHaveTheirOwnTimeouts() {
    read();
    tick(100);
    read();
    receive(index(1, 5));
    receive(index(2, 5));

    tick(GIVE_UP);
    assertEquals(1, outcomes.size());
    assertInstanceOf(Outcome.NotDone.class, outcomes.get(0));
    applied(5);

    assertEquals(2, outcomes.size());
    assertInstanceOf(Outcome.Done.class, outcomes.get(1));
  }

  // ---------------------------------------------------------------- when it asks again

  /** Checks that the gateway sends everything again exactly this long after time 400. */
  private void assertAsksAgainAfter(long ms) {
    sent();
    tick(400 + ms - 1);
    assertEquals(List.of(), sent());
    tick(400 + ms);
    assertEquals(1, sent().size());
  }

  @Test
  void anAnswerToAnyCommandRestartsTheRetryTimer() {
    put("a");
    put("b");
    tick(400);

    applied(1, 1);

    assertAsksAgainAfter(RETRY);
  }

  /** The backoff has reached four seconds. */
  @Test
  void sendsAtOnceWhenTheLeaderIsReachableAgain() {
    put("a");
    long now = 0;
    for (int wait = RETRY; wait <= 8 * RETRY; wait *= 2) {
      now += wait;
      tick(now);
    }
    sent();

    leader(LEADER);
    assertEquals(1, sent().size());

    tick(now + RETRY);
    assertEquals(1, sent().size());
  }

  @Test
  void aRepeatedLeaderMessageSendsNothingAgain() {
    put("a");
    sent();

    leader(LEADER);

    assertEquals(List.of(), sent());
  }

  @Test
  void anUnexpectedAnswerDoesNotRestartTheRetryTimer() {
    put("a");
    tick(400);

    receive(new Message.Applied(1, List.of(new CommandResult(SESSION, 9, AnswerCodec.DONE))));

    assertAsksAgainAfter(RETRY - 400);
  }

  @Test
  void aBusyLeaderGetsNothingUntilTheRegularRetry() {
    put("a");
    tick(400);
    sent();

    receive(new Message.Busy(LEADER));
    put("b");

    assertEquals(List.of(), sent());
    assertAsksAgainAfter(RETRY - 400);
  }

  @Test
  void sendsAgainAtOnceIfTheLeaderWasOnlyTooBusyForACopy() {
    put("a");
    sent();
    receive(new Message.Busy(LEADER));
    put("b");

    applied(1, 1);
    assertEquals(List.of("1 submit [2]"), sent());

    applied(2, 2);
    receive(new Message.Busy(LEADER));
    put("c");
    assertEquals(List.of("1 submit [3]"), sent());
  }

  @Test
  void anIdleGatewayResetsItsBackoff() {
    for (long now = 0; now <= 8_000; now += 100) {
      tick(now);
    }
    put("a");
    sent();

    tick(8_000 + RETRY);

    assertEquals(List.of("1 ask"), sent());
  }

  /** The first command takes 76 bytes, which leaves 124 for the next one. */
  @ParameterizedTest
  @CsvSource({"90, '1 submit [1, 2]'", "91, 1 submit [1]"})
  void addsTheNextCommandToAMessageIfItFits(int length, String first) {
    leader(Ballot.NONE);
    put("x".repeat(60));
    put("x".repeat(length));

    leader(LEADER);

    assertEquals(first, sent().get(0));
  }

  /** The first command only opens the session. Its answer comes when the replica has caught up. */
  @Test
  void saysWhyACommandWasNotSent() {
    gateway.write(command("a"), outcomes::add);
    gateway.flush(out);
    gateway.tick(GIVE_UP, out);

    assertEquals(List.of(Cause.BEHIND), causes());

    leader(Ballot.NONE);
    gateway.write(command("b"), outcomes::add);
    gateway.tick(2 * GIVE_UP, out);

    assertEquals(List.of(Cause.BEHIND, Cause.NO_LEADER), causes());
  }

  private List<Cause> causes() {
    return outcomes.stream().map(it -> ((Outcome.NotDone) it).cause()).toList();
  }
}
