package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.encoding.ByteWriter;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.AnswerCodec;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.Table;

/** Rule 17: a command is applied once, however often it is sent. A repeat gets the first answer. */
class GatewaySessionsTest {
  private static final Command DELETE = Command.Call.of("del", "key");

  private final MemoryState store = new MemoryState();
  private KvStateMachine machine = KvStateMachine.open(store);

  /**
   * Incarnation 5 of replica 1 has sent 10, which deleted the key, and 11, which acknowledged all
   * numbers below 10. Then the key was set again. Each row sends another delete and has its effect
   * and its answer.
   */
  @ParameterizedTest(name = "replica {0} incarnation {1} number {2}: deletes {3}, reply {4}")
  @CsvSource({
    "1, 5, 12, true,  1", // new
    "1, 5, 10, false, 1", // a repeat: what it got first, although there is a key now
    "1, 5, 11, false, 0",
    "1, 5, 9,  false, ", // forgotten
    "1, 5, 1,  false, ",
    "1, 4, 12, false, -5", // of an incarnation that is over: the answer names the later one
    "1, 4, 10, false, -5",
    "1, 6, 10, true,  1", // of the next incarnation: its numbers are its own
    "1, 6, 1,  true,  1",
    "2, 4, 10, true,  1", // of another replica
  })
  void theLogDecidesWhetherANumberTakesEffect(
      int replica, long incarnation, long number, boolean deletes, Long reply) {
    for (boolean reopened : new boolean[] {false, true}) {
      MemoryState fresh = new MemoryState();
      machine = KvStateMachine.open(fresh);
      apply(command(1, 4, 10, put("0")));
      apply(command(1, 5, 10, 10, DELETE));
      apply(command(1, 5, 11, 10, DELETE));
      apply(command(3, 1, 1, put("1")));
      machine = reopened ? KvStateMachine.open(fresh) : machine;

      List<CommandResult> results = apply(command(replica, incarnation, number, DELETE));

      assertEquals(deletes ? 0 : 1, machine.summary().keys());
      assertEquals(
          Optional.ofNullable(reply).map(GatewaySessionsTest::reply).map(AnswerCodec::encode),
          results.stream().map(CommandResult::answer).findFirst());
      assertEquals(machine.audit().counted(), machine.summary());
    }
  }

  private static Answer reply(long number) {
    return number < 0 ? superseded(-number) : Answers.integer(number);
  }

  private static Answer superseded(long incarnation) {
    return new SessionAnswer.Superseded(incarnation);
  }

  @Test
  void aCommandThatIsTwiceInOneBatchTakesEffectOnce() {
    apply(command(1, 1, 1, put("v")));
    Bytes delete = command(2, 1, 1, DELETE);

    List<CommandResult> results = apply(delete, command(1, 1, 2, put("w")), delete);

    Bytes one = AnswerCodec.encode(Answers.integer(1));
    assertEquals(
        List.of(one, AnswerCodec.encode(Answers.OK), one),
        results.stream().map(CommandResult::answer).toList());
    assertEquals(1, machine.summary().keys());
  }

  /** The message with number 2 is lost. Number 3 must not overtake it and is sent again. */
  @Test
  void commandsTakeEffectInTheOrderOfTheirNumbers() {
    apply(command(1, 1, 1, 1, put("1")));

    assertEquals(List.of(), apply(command(1, 1, 3, 1, DELETE)));
    assertEquals(1, machine.summary().keys());
    assertEquals(2, apply(command(1, 1, 2, 1, put("2")), command(1, 1, 3, 1, DELETE)).size());
    assertEquals(0, machine.summary().keys());
  }

  /** Number 2 is never sent. Number 3 says that all lower numbers are answered. */
  @Test
  void aNumberThatIsGivenUpDelaysNoOthersAndHasNoEffectLater() {
    apply(command(1, 1, 1, 1, put("1")));

    assertEquals(1, apply(command(1, 1, 3, 3, put("3"))).size());
    assertEquals(List.of(), apply(command(1, 1, 2, 1, DELETE)));
    assertEquals(1, machine.summary().keys());
  }

  @Test
  void aReplyContainsTheIdOfItsCommand() {
    List<CommandResult> results = apply(command(1, 1, 7, put("v")), command(2, 9, 3, put("w")));

    assertEquals(
        List.of(
            new CommandResult(
                new SessionId(new ReplicaId(1), 1).value(), 7, AnswerCodec.encode(Answers.OK)),
            new CommandResult(
                new SessionId(new ReplicaId(2), 9).value(), 3, AnswerCodec.encode(Answers.OK))),
        results);
  }

  @Test
  void aLaterIncarnationDeletesTheRecordsOfTheEarlierOne() {
    for (long number = 1; number <= 20; number++) {
      apply(command(1, 1, number, 1, put("v")));
    }
    assertEquals(20, store.tables().size(Table.SESSIONS));

    apply(command(1, 2, 1, put("v")));

    assertEquals(1, store.tables().size(Table.SESSIONS));
  }

  @Test
  void aLateCommandDoesNotReopenAnEndedSession() {
    apply(command(1, 2, 1, put("v")));
    apply(command(1, 1, 1, DELETE));
    machine = KvStateMachine.open(store);

    CommandResult late = apply(command(1, 1, 2, DELETE)).get(0);
    assertEquals(superseded(2), AnswerCodec.decode(late.answer()));
    assertEquals(1, apply(command(1, 2, 1, DELETE)).size());
    assertEquals(1, machine.summary().keys());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 64})
  void theTableGrowsOnlyWithUnansweredCommands(int open) {
    for (long number = 1; number <= 1_000; number++) {
      apply(command(1, 1, number, Math.max(1, number - open), put("v")));
    }

    assertTrue(
        store.tables().size(Table.SESSIONS) <= open + 2, "" + store.tables().size(Table.SESSIONS));
  }

  /** The command arrives out of order, so only its acknowledgement counts. */
  @Test
  void remembersAnsweredNumbersAfterARestart() {
    apply(command(1, 1, 1, 1, put("a")), command(1, 1, 2, 1, put("b")));
    assertEquals(List.of(), apply(command(1, 1, 5, 3, put("c"))));
    assertEquals(1, store.tables().size(Table.SESSIONS));
    machine = KvStateMachine.open(store);

    assertEquals(List.of(), apply(command(1, 1, 1, 1, DELETE)));

    assertEquals(1, machine.summary().keys());
  }

  @Test
  void aSlotWritesOneRecordForAllItsCommands() {
    apply(
        command(1, 1, 1, 1, put("a")), command(1, 1, 2, 1, put("b")), command(1, 1, 3, 1, DELETE));

    assertEquals(1, store.tables().size(Table.SESSIONS));
  }

  @Test
  void remembersAcknowledgementsInARepeatAfterARestart() {
    apply(command(1, 1, 1, 1, put("a")), command(1, 1, 2, 1, put("b")));
    apply(command(1, 1, 2, 2, put("b")));
    machine = KvStateMachine.open(store);

    assertEquals(List.of(), apply(command(1, 1, 1, 1, put("c"))));
    assertEquals(1, apply(command(1, 1, 2, 1, put("d"))).size());
  }

  private List<CommandResult> apply(Bytes... commands) {
    int size = List.of(commands).stream().mapToInt(Bytes::size).sum();
    ByteWriter payload = new ByteWriter(size);
    List.of(commands).forEach(payload::raw);
    return machine.apply(machine.applied() + 1, new Batch(1, payload.done()));
  }

  private static Command put(String value) {
    return Command.Call.of("set", "key", value);
  }

  private static Bytes command(int replica, long incarnation, long number, Command command) {
    long session = new SessionId(new ReplicaId(replica), incarnation).value();
    return CommandCodec.encode(new CommandId(session, number, number), command);
  }

  private static Bytes command(
      int replica, long incarnation, long number, long answeredBelow, Command command) {
    long session = new SessionId(new ReplicaId(replica), incarnation).value();
    return CommandCodec.encode(new CommandId(session, number, answeredBelow), command);
  }

  // ---------------------------------------------------------------- given up

  private static final SessionRequest.Limits LIMITS = new SessionRequest.Limits(1_000, 8);
  private static final Command GIVE_UP = new SessionRequest.GiveUp(LIMITS);
  private static final Answer SAVED = new SessionAnswer.OutcomeSaved();
  private static final long SESSION = new SessionId(new ReplicaId(1), 1).value();

  /** The first of the two messages with the number decides the outcome. */
  @ParameterizedTest(name = "done first: {0}, reopened: {1}")
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  void savesTheOutcomeOfACommandThatIsGivenUp(boolean doneFirst, boolean reopened) {
    apply(command(1, 1, 1, 1, put("v")));
    Bytes delete = command(1, 1, 2, 1, DELETE);
    Bytes giveUp = command(1, 1, 2, 1, GIVE_UP);

    List<CommandResult> results = doneFirst ? apply(delete, giveUp) : apply(giveUp, delete);
    assertEquals(SAVED, AnswerCodec.decode(results.get(doneFirst ? 1 : 0).answer()));
    apply(command(1, 1, 3, 3, put("w")));
    apply(command(1, 2, 1, 1, put("w")));
    machine = reopened ? KvStateMachine.open(store) : machine;

    Answer expected =
        doneFirst
            ? SessionFixture.applied(Answers.integer(1))
            : SessionFixture.refusal(SessionAnswer.Reason.SEALED);
    assertEquals(expected, outcome(2));
    assertEquals(superseded(2), AnswerCodec.decode(apply(delete).get(0).answer()));
    assertEquals(1, machine.summary().keys());
    assertEquals(machine.audit().counted(), machine.summary());
  }

  @Test
  void theSavedOutcomeExpiresLikeASession() {
    apply(command(1, 1, 1, 1, GIVE_UP));
    apply(command(1, 1, 2, 2, put("v")));
    assertEquals(SessionFixture.refusal(SessionAnswer.Reason.SEALED), outcome(1));

    machine.apply(machine.applied() + 1, Batch.noOp(LIMITS.timeoutMs() + 2));

    assertEquals(SessionFixture.refusal(SessionAnswer.Reason.EXPIRED), outcome(1));
    assertEquals(0, store.tables().size(Table.ANSWERS));
    assertEquals(0, store.tables().size(Table.CLIENTS));
  }

  /** Number 2 is still in flight when a question about number 3 arrives. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aQuestionRulesOutACommandThatHasNotArrived(boolean reopened) {
    apply(command(1, 1, 1, 1, put("1")));
    assertEquals(SessionFixture.refusal(SessionAnswer.Reason.SEALED), outcome(3));
    machine = reopened ? KvStateMachine.open(store) : machine;

    assertEquals(List.of(), apply(command(1, 1, 5, 1, DELETE)), "4 comes first");
    assertEquals(1, apply(command(1, 1, 2, 1, put("2"))).size());
    List<CommandResult> third = apply(command(1, 1, 3, 1, DELETE));
    List<CommandResult> fourth = apply(command(1, 1, 4, 1, put("4")));

    assertEquals(
        SessionFixture.refusal(SessionAnswer.Reason.GIVEN_UP),
        AnswerCodec.decode(third.get(0).answer()));
    assertEquals(AnswerCodec.encode(Answers.OK), fourth.get(0).answer());
    assertEquals(1, machine.summary().keys());
    assertEquals(machine.audit().counted(), machine.summary());
  }

  /** The answer to a request must differ from the answer to the question about it. */
  @Test
  void theOutcomeOfASessionRequestIsItsAnswer() {
    apply(command(1, 1, 1, 1, new SessionRequest.Open(LIMITS)));
    apply(command(2, 1, 1, 1, put("v")));
    long asked = new SessionId(new ReplicaId(2), 1).value();
    apply(command(1, 1, 2, 1, new SessionRequest.GetOutcome(asked, 1)));

    Answer alive = new SessionAnswer.Alive(1, LIMITS.timeoutMs(), 1);
    assertEquals(SessionFixture.applied(alive), outcome(1));
    assertEquals(SessionFixture.applied(Answers.OK), outcome(2));
  }

  @Test
  void aQuestionWithAnInventedIdHasNoEffect() {
    apply(command(1, 1, 1, 1, put("1")));
    long later = new SessionId(new ReplicaId(1), 99).value();
    Answer early = SessionFixture.refusal(SessionAnswer.Reason.TOO_EARLY);

    assertEquals(early, outcome(later, 1));
    assertEquals(early, outcome(SESSION, 3 + GatewaySessions.MAX_AHEAD));
    assertEquals(
        SessionFixture.refusal(SessionAnswer.Reason.SEALED),
        outcome(2 + GatewaySessions.MAX_AHEAD));
    assertEquals(1, apply(command(1, 1, 2, 1, put("2"))).size());
  }

  @Test
  void forgetsAnswersThatTheGatewayHasReceived() {
    apply(command(1, 1, 1, 1, put("1")));
    assertEquals(SessionFixture.applied(Answers.OK), outcome(1));

    apply(command(1, 1, 2, 2, put("2")));

    assertEquals(SessionFixture.refusal(SessionAnswer.Reason.EXPIRED), outcome(1));
  }

  private Answer outcome(long number) {
    return outcome(SESSION, number);
  }

  private long asked;

  /** Sends the question through another gateway. */
  private Answer outcome(long session, long number) {
    asked++;
    Command question = new SessionRequest.GetOutcome(session, number);
    return AnswerCodec.decode(apply(command(7, 1, asked, question)).get(0).answer());
  }
}
