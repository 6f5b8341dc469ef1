package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.sessions.SessionFixture.LIMITS;
import static synod.store.sessions.SessionFixture.alive;
import static synod.store.sessions.SessionFixture.applied;
import static synod.store.sessions.SessionFixture.increment;
import static synod.store.sessions.SessionFixture.refusal;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/** The owners of sessions and answers are part of the state. */
final class OwnedSessionsTest {
  private static final Caller BILLING = caller("billing");
  private static final Caller SHOP = caller("shop");
  private static final Answer ONE = new Answer.Replied(new Reply.Int(1));
  private static final Answer OF_OTHER = refusal(Reason.OTHER_USER);
  private static final long GATEWAY = new SessionId(new ReplicaId(2), 1).value();

  private final SessionFixture log = new SessionFixture();

  private static Caller caller(String name) {
    return new Caller(Caller.hash(Bytes.utf8(name)), Caller.Scope.OWN);
  }

  private static SessionRequest.Execute execute(long session, long number, Caller caller) {
    var numbered = new Command.Numbered(new CommandId(session, number, 0), increment("n"));
    return new SessionRequest.Execute(numbered, caller, 0);
  }

  private Answer outcome(long session, long number, Caller caller) {
    return log.request(new SessionRequest.GetOutcome(session, number, caller));
  }

  /** Loads the sessions from their records, as a restart or a snapshot does. */
  private void reload() {
    log.reopen();
    assertTrue(log.machine().audit().isConsistent());
  }

  @Test
  void aStrangerChangesNothingAndDoesNotKeepASessionAlive() {
    long session = alive(log.request(new SessionRequest.Open(LIMITS, BILLING))).session();
    log.apply(execute(session, 1, BILLING));
    reload();

    assertEquals(OF_OTHER, log.apply(execute(session, 2, SHOP)));
    assertEquals(OF_OTHER, outcome(session, 2, SHOP));
    assertEquals(OF_OTHER, log.request(new SessionRequest.Close(session, SHOP)));
    assertEquals(Optional.empty(), log.machine().firstAnswer(execute(session, 1, SHOP)));
    assertEquals(2, alive(log.request(new SessionRequest.Resume(session, BILLING))).nextNumber());
    assertEquals(applied(ONE), outcome(session, 1, BILLING));

    log.advance(LIMITS.timeoutMs() - 1);
    assertEquals(OF_OTHER, log.request(new SessionRequest.Resume(session, SHOP)));
    log.advance(2);
    assertEquals(refusal(Reason.EXPIRED), outcome(session, 1, BILLING));
  }

  @Test
  void anOlderSessionGoesToTheFirstUserWhoseCommandItApplies() {
    log.stampWith(Level.OWNED_SESSIONS - 1);
    long session = log.open();
    log.execute(session, 1, increment("n"));
    log.stampWith(Level.OWNED_SESSIONS);
    Command denied = SessionRequest.Refuse.of(execute(session, 1, SHOP), "NOPERM");

    assertEquals(refusal(Reason.WITHHELD), outcome(session, 1, SHOP));
    assertEquals(refusal(Reason.WITHHELD), log.apply(denied));
    assertEquals(ONE, log.apply(execute(session, 1, BILLING)));
    Answer two = log.apply(execute(session, 2, BILLING));
    reload();

    assertEquals(OF_OTHER, outcome(session, 1, SHOP));
    assertEquals(applied(two), outcome(session, 2, BILLING));
    assertEquals(refusal(Reason.WITHHELD), outcome(session, 1, BILLING));
    assertEquals(applied(ONE), outcome(session, 1, BILLING.trusted()));
  }

  // ---------------------------------------------------------------- the sessions of gateways

  private Answer ofGateway(long number, Command command) {
    return AnswerCodec.decode(
        log.apply(new CommandId(GATEWAY, number, 1), command).get(0).answer());
  }

  private static Command incrementAs(String user) {
    CallLimits limits = new CallLimits(64, 64, true, Bytes.utf8(user));
    return new Command.Call(List.of(Bytes.utf8("incr"), Bytes.utf8("n")), limits);
  }

  private void openGateway() {
    Optional<Bytes> rules = Optional.of(Bytes.utf8("on nopass ~* +@all"));
    ofGateway(1, new Command.ChangeUser(Bytes.utf8("billing"), Optional.empty(), rules));
  }

  @Test
  void theAnswerInAGatewaysSessionBelongsToTheUserOfItsCommand() {
    openGateway();
    ofGateway(2, incrementAs("billing"));
    reload();
    assertEquals(ONE, ofGateway(2, incrementAs("billing")));
    assertEquals(OF_OTHER, outcome(GATEWAY, 2, SHOP));
    assertEquals(applied(ONE), outcome(GATEWAY, 2, BILLING));

    ofGateway(2, new SessionRequest.GiveUp(LIMITS));
    log.apply(new CommandId(GATEWAY, 3, 3), increment("other"));
    reload();

    assertEquals(OF_OTHER, outcome(GATEWAY, 2, SHOP));
    assertEquals(OF_OTHER, log.request(new SessionRequest.Close(GATEWAY, SHOP)));
    assertEquals(applied(ONE), outcome(GATEWAY, 2, BILLING));
    assertEquals(applied(ONE), outcome(GATEWAY, 2, Caller.UNCHECKED));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aQuestionRulesOutOnlyACommandOfItsOwnUser(boolean reloads) {
    openGateway();
    for (long number = 2; number <= 4; number++) {
      assertEquals(refusal(Reason.SEALED), outcome(GATEWAY, number, SHOP));
    }
    outcome(GATEWAY, 3, BILLING);
    outcome(GATEWAY, 4, caller("default 17"));
    if (reloads) {
      reload();
    }

    assertEquals(List.of(), log.apply(new CommandId(GATEWAY, 5, 1), incrementAs("billing")));
    assertEquals(ONE, ofGateway(2, incrementAs("billing")));
    assertEquals(refusal(Reason.GIVEN_UP), ofGateway(3, incrementAs("billing")));
    assertEquals(refusal(Reason.GIVEN_UP), ofGateway(4, incrementAs("")));
    assertEquals(refusal(Reason.SEALED), outcome(GATEWAY, 3, BILLING));
    assertEquals(1, log.count("n"));
  }
}
