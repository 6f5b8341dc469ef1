package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static synod.store.sessions.SessionFixture.LIMITS;
import static synod.store.sessions.SessionFixture.alive;
import static synod.store.sessions.SessionFixture.applied;
import static synod.store.sessions.SessionFixture.increment;
import static synod.store.sessions.SessionFixture.refusal;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.store.legacy.OldEncoding;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;
import synod.store.tables.Changes;
import synod.store.tables.Table;

/** Rule 17 for the sessions of clients: a number takes effect once. */
class ClientSessionsTest {
  private static final NotDone NO_MEMORY = NotDone.of(Cause.NO_MEMORY);
  private static final Answer ONE = Answers.integer(1);
  private static final Answer TWO = Answers.integer(2);

  private final SessionFixture log = new SessionFixture();

  /**
   * Number 5 of session 1 has incremented a key, number 7 was ruled out, and all numbers below 3
   * are acknowledged. Session 9 was never opened. Each row sends an increment and has its answer
   * and the sum after it.
   */
  @ParameterizedTest(name = "session {0} number {1} key {2}: {3}, sum {4}")
  @CsvSource({
    "1, 5, a, ONE,           1", // a repeat
    "1, 5, b, OTHER_COMMAND, 1",
    "1, 6, a, TWO,           2", // new
    "1, 4, a, TWO,           2", // new, in whatever order
    "1, 3, a, TWO,           2",
    "1, 2, a, FORGOTTEN,     1",
    "1, 1, a, FORGOTTEN,     1",
    "1, 7, a, SEALED,        1",
    "1, 7, b, SEALED,        1",
    "1, 9, a, TWO,           2",
    "2, 5, a, TWO,           2", // another session
    "3, 5, a, EXPIRED,       1", // closed
    "9, 5, a, EXPIRED,       1",
    "0, 5, a, EXPIRED,       1",
  })
  void theLogDecidesWhetherANumberTakesEffect(
      long session, long number, String key, String answer, long sum) {
    for (boolean reopened : new boolean[] {false, true}) {
      SessionFixture fresh = prepared(reopened);

      Answer got = fresh.execute(session, number, increment(key));

      assertEquals(answer(answer), got);
      assertEquals(sum, fresh.count("a"));
      assertEquals(0, fresh.count("b"));
      assertEquals(got, fresh.execute(session, number, increment(key)), "a repeat");
      assertEquals(fresh.machine().audit().counted(), fresh.machine().summary());
    }
  }

  /** The same history. A question about the number arrives first, then the command. */
  @ParameterizedTest(name = "session {0} number {1}: {2}, then {3}")
  @CsvSource({
    "1, 5, DONE,      ONE,       1",
    "1, 6, SEALED,    SEALED,    1",
    "1, 3, SEALED,    SEALED,    1",
    "1, 2, FORGOTTEN, FORGOTTEN, 1",
    "1, 7, SEALED,    SEALED,    1",
    "3, 5, EXPIRED,   EXPIRED,   1",
    "9, 5, EXPIRED,   EXPIRED,   1",
  })
  void theOutcomeOfANumberIsFinalOnceItWasAskedFor(
      long session, long number, String outcome, String answer, long sum) {
    for (boolean reopened : new boolean[] {false, true}) {
      SessionFixture fresh = prepared(reopened);

      assertEquals(
          outcome.equals("DONE") ? applied(ONE) : answer(outcome), fresh.outcome(session, number));
      assertEquals(answer(answer), fresh.execute(session, number, increment("a")));
      assertEquals(
          outcome.equals("DONE") ? applied(ONE) : answer(outcome), fresh.outcome(session, number));
      assertEquals(sum, fresh.count("a"));
      assertEquals(fresh.machine().audit().counted(), fresh.machine().summary());
    }
  }

  private static SessionFixture prepared(boolean reopened) {
    SessionFixture log = new SessionFixture();
    long first = log.open();
    log.open();
    long closed = log.open();
    log.execute(closed, 5, increment("c"));
    log.request(new SessionRequest.Close(closed));
    log.execute(first, 2, increment("c"));
    log.outcome(first, 7);
    log.execute(first, 5, 3, increment("a"));
    if (reopened) {
      log.reopen();
    }
    return log;
  }

  private static Answer answer(String name) {
    return switch (name) {
      case "ONE" -> ONE;
      case "TWO" -> TWO;
      default -> refusal(Reason.valueOf(name));
    };
  }

  @Test
  void neverReusesASessionIdAfterARestart() {
    long first = log.open();
    log.request(new SessionRequest.Close(first));
    log.reopen();
    long second = log.open();
    log.advance(LIMITS.timeoutMs() + 1);
    log.reopen();

    assertEquals(1, first);
    assertEquals(2, second);
    assertEquals(3, log.open());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSessionEndsAfterItsTimeout(boolean reopened) {
    long session = log.open();
    log.advance(LIMITS.timeoutMs());
    assertEquals(ONE, log.execute(session, 1, increment("a")));
    log.advance(LIMITS.timeoutMs());
    assertEquals(2, alive(log.request(new SessionRequest.Resume(session))).nextNumber());
    log.advance(LIMITS.timeoutMs() + 1);
    if (reopened) {
      log.reopen();
    }

    assertEquals(refusal(Reason.EXPIRED), log.execute(session, 1, increment("a")));
    assertEquals(refusal(Reason.EXPIRED), log.request(new SessionRequest.Resume(session)));
    assertEquals(refusal(Reason.EXPIRED), log.outcome(session, 1));
    assertEquals(1, log.count("a"));
    assertEquals(0, log.size(Table.ANSWERS));
  }

  @Test
  void manySessionsEndAtOnceAndAreRemovedGradually() {
    SessionRequest.Limits many = new SessionRequest.Limits(1_000, 100);
    for (int i = 1; i <= 100; i++) {
      log.request(new SessionRequest.Open(many));
    }
    assertEquals(100, log.machine().clientSessions());
    log.advance(1_001);

    assertEquals(refusal(Reason.EXPIRED), log.execute(100, 1, increment("a")));
    assertEquals(
        1 + 100 - Rules.NEWEST.prices().quotas().expiredSessions(), log.size(Table.CLIENTS));
    for (int slot = 0; slot < 20; slot++) {
      log.apply(increment("b"));
    }
    assertEquals(1, log.size(Table.CLIENTS), "the number of sessions that were opened stays");
    assertEquals(log.machine().audit().counted(), log.machine().summary());
  }

  @Test
  void level10RefusesToOpenMoreSessionsThanTheLimit() {
    log.stampWith(Level.SESSION_EVICTION - 1);
    for (int i = 0; i < LIMITS.maxSessions(); i++) {
      log.open();
    }
    assertEquals(refusal(Reason.TOO_MANY_SESSIONS), log.request(new SessionRequest.Open(LIMITS)));

    log.request(new SessionRequest.Close(2));

    assertEquals(LIMITS.maxSessions() + 1, log.open());
  }

  @Test
  void aFullSessionForgetsTheLowestNumbersAndRefusesThem() {
    long session = log.open();
    int most =
        ClientSession.ANSWERS
            * SavedAnswer.MAX_ANSWER_BYTES
            / (SavedAnswer.OVERHEAD + AnswerCodec.encode(ONE).size());
    for (int number = 1; number <= most + 10; number++) {
      assertEquals(ONE, log.execute(session, number, increment("k" + number)));
    }
    log.reopen();

    for (int number = 1; number <= most + 10; number++) {
      Answer expected = number <= 10 ? refusal(Reason.FORGOTTEN) : ONE;
      assertEquals(expected, log.execute(session, number, increment("k" + number)), "" + number);
      assertEquals(1, log.count("k" + number));
    }
    assertEquals(most, log.size(Table.ANSWERS));
    assertEquals(log.machine().audit().counted(), log.machine().summary());
  }

  @Test
  void aCommandWithALargeAnswerIsNotAppliedAgain() {
    long session = log.open();
    Bytes large = Bytes.of(new byte[SavedAnswer.MAX_ANSWER_BYTES + 1]);
    Command take = Command.Call.of("getdel", "a");
    put("a", large);

    Answer first = log.execute(session, 1, take);
    put("a", large);

    assertNotEquals(refusal(Reason.ANSWER_NOT_SAVED), first);
    assertEquals(refusal(Reason.ANSWER_NOT_SAVED), log.execute(session, 1, take));
    assertEquals(refusal(Reason.ANSWER_NOT_SAVED), log.outcome(session, 1));
    assertEquals(1, log.machine().summary().keys());
  }

  private void put(String key, Bytes value) {
    log.apply(
        new Command.Call(List.of(Bytes.utf8("set"), Bytes.utf8(key), value), CallLimits.NONE));
  }

  @Test
  void forgetsAcknowledgedAnswers() {
    long session = log.open();
    for (int number = 1; number <= 50; number++) {
      log.execute(session, number, Math.max(0, number - 3), increment("a"));
    }

    assertEquals(4, log.size(Table.ANSWERS));
    assertEquals(51, alive(log.request(new SessionRequest.Resume(session))).nextNumber());
    assertEquals(50, log.count("a"));
  }

  @Test
  void aRepeatGetsTheFirstAnswerWhateverItsLimitsAre() {
    long session = log.open();
    CallLimits limits = new CallLimits(9, 9, true);
    Answer first = log.execute(session, 1, call("hincrby h f 1", limits));
    log.execute(session, 2, append("a", 9));

    for (CallLimits later :
        List.of(
            limits,
            new CallLimits(9, 9, false),
            new CallLimits(1, 9, true),
            new CallLimits(9, 9, true, Bytes.utf8("ann")))) {
      assertEquals(first, log.execute(session, 1, call("hincrby h f 1", later)));
    }
    assertEquals(ONE, log.execute(session, 2, append("a", 5)));
    assertEquals(
        refusal(Reason.OTHER_COMMAND), log.execute(session, 1, call("hincrby h f 2", limits)));
    assertEquals(refusal(Reason.OTHER_COMMAND), log.execute(session, 2, append("b", 9)));
  }

  private static Command call(String arguments, CallLimits limits) {
    return new Command.Call(Stream.of(arguments.split(" ")).map(Bytes::utf8).toList(), limits);
  }

  private static Command append(String text, int longest) {
    return call("append k " + text, new CallLimits(9, longest, true));
  }

  /** Answers of the first level have a hash of the limits, too. */
  @Test
  void aRepeatGetsTheAnswerThatTheFirstLevelSaved() {
    log.stampWith(Level.FIRST);
    long session = log.open();
    CallLimits limits = new CallLimits(9, 9, true);
    CallLimits later = new CallLimits(9, 9, false, Bytes.utf8("ann"));
    Answer first = log.execute(session, 1, call("hincrby h f 1", limits));
    log.execute(session, 2, old("incr a"));
    Answer unknown = refusal(Reason.OTHER_COMMAND);
    assertEquals(unknown, log.execute(session, 1, call("hincrby h f 1", later)), "as it was");

    log.stampWith(Level.NEWEST);
    log.reopen();

    assertEquals(first, log.execute(session, 1, call("hincrby h f 1", limits)));
    assertEquals(applied(first), log.execute(session, 1, call("hincrby h f 1", later)));
    assertEquals(ONE, log.execute(session, 2, increment("a")));
    assertEquals(unknown, log.execute(session, 2, increment("b")));
  }

  private static Command old(String arguments) {
    Command.Call call = (Command.Call) call(arguments, CallLimits.NONE);
    return new Command.OldCall(OldEncoding.of(call.arguments(), Integer.MAX_VALUE).orElseThrow());
  }

  /** The first copy came before the upgrade, the second one comes after it. */
  @ParameterizedTest
  @CsvSource({
    "set k v",
    "SET k v NX PX 50",
    "set k v PXAT 9000000000000 IFNE w GET",
    "set k v xx keepttl",
    "setnx k v",
    "getset k v",
    "setex k 5 v",
    "synod cas k 0 v EX 9",
    "mset k v l w",
    "msetnx k v l w",
    "del k l",
    "decrby k 7",
    "append k v",
    "getdel k",
    "expire k 5 XX LT",
    "pexpireat k 9000000000000",
    "persist k"
  })
  void aRepeatIsKnownInItsOldEncoding(String arguments) {
    for (int level : new int[] {Level.FIRST, Level.ARGUMENTS}) {
      SessionFixture before = new SessionFixture();
      before.stampWith(level);
      long session = before.open();
      Answer first = before.execute(session, 1, old(arguments));
      before.stampWith(Level.NEWEST);
      before.reopen();

      Answer again = before.execute(session, 1, call(arguments, CallLimits.NONE));

      SessionFixture today = new SessionFixture();
      today.stampWith(Level.COUNTED_VERSIONS - 1); // numbers its versions as the old levels do
      Answer expected = today.execute(today.open(), 1, call(arguments, CallLimits.NONE));
      assertEquals(expected, again, first::toString);
      assertEquals(
          refusal(Reason.OTHER_COMMAND),
          before.execute(session, 1, call("getdel other", CallLimits.NONE)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLogDecidesWhetherARefusalOrTheCommandCameFirst(boolean refusedFirst) {
    long session = log.open();
    Command.Numbered add = new Command.Numbered(new CommandId(session, 1, 0), increment("a"));
    Command copy = new SessionRequest.Execute(add);
    Command refusal =
        SessionRequest.Refuse.inPlaceOf(copy, NO_MEMORY)
            .orElseThrow(() -> new AssertionError("the refusal does not go to the log"));
    Answer first = refusedFirst ? new Answer.Refused(NO_MEMORY.error()) : ONE;

    assertEquals(first, log.apply(refusedFirst ? refusal : copy));
    log.reopen();

    assertEquals(first, log.apply(copy));
    assertEquals(first, log.apply(refusal));
    assertEquals(refusedFirst ? refusal(Reason.SEALED) : applied(ONE), log.outcome(session, 1));
    assertEquals(Optional.of(first), log.machine().firstAnswer(copy));
    assertEquals(refusedFirst ? 0 : 1, log.count("a"));
    assertEquals(log.machine().audit().counted(), log.machine().summary());
  }

  @Test
  void aRefusalIsNoAnswerToAnotherCommand() {
    long session = log.open();
    log.execute(session, 1, increment("a"));
    var other = new Command.Numbered(new CommandId(session, 1, 0), increment("b"));

    assertEquals(
        refusal(Reason.OTHER_COMMAND), log.request(SessionRequest.Refuse.of(other, "OOM no room")));
    assertEquals(
        applied(ONE), log.request(SessionRequest.Refuse.ofUnread(other.id(), "ERR too long")));
  }

  @Test
  void aReplicaThatAsksToTryAgainSavesNoRefusal() {
    var add =
        new SessionRequest.Execute(new Command.Numbered(new CommandId(1, 1, 0), increment("a")));

    assertEquals(
        Optional.empty(), SessionRequest.Refuse.inPlaceOf(add, NotDone.of(Cause.DISK_FULL)));
    assertEquals(Optional.empty(), SessionRequest.Refuse.inPlaceOf(increment("a"), NO_MEMORY));
  }

  @Test
  void savesARefusalLikeEveryOtherAnswer() {
    long session = log.open();
    put("a", Bytes.utf8("no number"));

    Answer refused = log.execute(session, 1, increment("a"));
    put("a", Bytes.utf8("5"));

    assertEquals(Answer.Refused.class, refused.getClass());
    assertEquals(refused, log.execute(session, 1, increment("a")));
    assertEquals(applied(refused), log.outcome(session, 1));
    assertEquals(5, log.count("a"));
  }

  @Test
  void theDigestDependsOnTheSessions() {
    SessionFixture other = new SessionFixture();
    log.open();
    other.open();
    assertEquals(other.machine().summary().sessions(), log.machine().summary().sessions());

    log.outcome(1, 5);
    other.outcome(1, 6);

    assertNotEquals(other.machine().summary().sessions(), log.machine().summary().sessions());
    assertEquals(other.machine().summary().digest(), log.machine().summary().digest());
  }

  @Test
  void remembersTheLastUseAfterARestart() {
    long session = log.open();
    log.advance(LIMITS.timeoutMs());
    log.request(new SessionRequest.Resume(session));
    log.reopen();
    log.advance(LIMITS.timeoutMs());

    assertEquals(ONE, log.execute(session, 1, increment("a")));
  }

  /** Acknowledges numbers that never arrived, so no saved answer is removed. */
  @Test
  void remembersAnAcknowledgementAfterARestart() {
    long session = log.open();
    log.execute(session, 5, 3, increment("a"));
    log.reopen();

    assertEquals(refusal(Reason.FORGOTTEN), log.execute(session, 2, increment("a")));
  }

  /** Deletes a value of 125 bytes. The saved answer counts as 256 bytes. */
  private Answer take(long session, long number) {
    put("a", Bytes.of(new byte[125]));
    return log.execute(session, number, Command.Call.of("getdel", "a"));
  }

  @Test
  void savedAnswersFillTheLimitButDoNotExceedIt() {
    long session = log.open();
    int most = ClientSession.ANSWERS * SavedAnswer.MAX_ANSWER_BYTES / 256;
    for (int number = 1; number <= most; number++) {
      take(session, number);
    }
    assertEquals(most, log.size(Table.ANSWERS));
    log.reopen();

    take(session, most + 1);

    assertEquals(most, log.size(Table.ANSWERS));
    assertEquals(refusal(Reason.FORGOTTEN), log.outcome(session, 1));
    assertNotEquals(refusal(Reason.FORGOTTEN), log.outcome(session, 2));
  }

  @Test
  void savesAnswersUpToTheSizeLimit() {
    long session = log.open();
    put("a", Bytes.of(new byte[SavedAnswer.MAX_ANSWER_BYTES - 4]));
    Command take = Command.Call.of("getdel", "a");

    Answer first = log.execute(session, 1, take);

    assertEquals(SavedAnswer.MAX_ANSWER_BYTES, AnswerCodec.encode(first).size());
    assertEquals(first, log.execute(session, 1, take));
  }

  /** Some answers have records, some have none yet, and some records are still to be deleted. */
  @Test
  void aSessionThatIsClosedInTheSlotThatChangedItLeavesNoRecords() {
    long session = log.open();
    log.execute(session, 1, increment("a"));
    log.execute(session, 2, increment("a"));

    log.applyTogether(
        SessionFixture.execute(new CommandId(session, 3, 2), increment("a")),
        new SessionRequest.Close(session));

    assertEquals(0, log.size(Table.ANSWERS));
    assertEquals(1, log.size(Table.CLIENTS), "the number of sessions that were opened stays");
    assertEquals(log.machine().audit().counted(), log.machine().summary());
  }

  @Test
  void theDigestOfARecordDependsOnItsTable() {
    Bytes bytes = Bytes.utf8("a");

    assertNotEquals(
        Changes.digest(Table.CLIENTS, bytes, bytes), Changes.digest(Table.ANSWERS, bytes, bytes));
  }

  @Test
  void rejectsNumbersThatADoubleCannotRepresent() {
    long greatest = SessionRequest.MAX_NUMBER;

    assertDoesNotThrow(() -> new SessionRequest.GetOutcome(1, greatest));
    assertDoesNotThrow(() -> once(greatest));
    assertThrows(IllegalArgumentException.class, () -> new SessionRequest.GetOutcome(1, 0));
    assertThrows(
        IllegalArgumentException.class, () -> new SessionRequest.GetOutcome(1, greatest + 1));
    assertThrows(IllegalArgumentException.class, () -> once(greatest + 1));
  }

  private static Command once(long number) {
    return SessionFixture.execute(new CommandId(1, number, 0), increment("a"));
  }
}
