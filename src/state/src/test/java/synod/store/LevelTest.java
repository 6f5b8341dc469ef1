package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.base.StoreException;
import synod.commands.Reply;
import synod.memory.state.MemoryState;
import synod.paxos.Batch;
import synod.store.legacy.SessionRecount;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.SessionRequest;
import synod.store.sessions.SessionFixture;
import synod.store.tables.Changes;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;

/** The level of the log decides by which rules a slot is applied. */
class LevelTest {
  private static final SessionRequest.Limits LIMITS = new SessionRequest.Limits(1_000, 100);

  /** More expired sessions than one slot removes. */
  private static final int MANY = Rules.NEWEST.prices().quotas().expiredSessions() + 4;

  private final SessionFixture log = new SessionFixture();

  /** The session of the saved outcome is still here when the same gateway gives up again. */
  private void giveUpAfterTheSavedOutcomeExpired(SessionFixture on) {
    for (int i = 0; i < MANY; i++) {
      on.request(new SessionRequest.Open(LIMITS));
    }
    on.apply(new SessionRequest.GiveUp(LIMITS));
    on.advance(LIMITS.timeoutMs() + 1);
    on.apply(new SessionRequest.GiveUp(LIMITS));
  }

  private static void applySome(SessionFixture on) {
    for (int i = 0; i < MANY; i++) {
      on.apply(SessionFixture.increment("a"));
    }
  }

  @Test
  void aSavedOutcomeReplacesAnExpiredOneWhole() {
    giveUpAfterTheSavedOutcomeExpired(log);

    assertTrue(log.machine().audit().isConsistent());
    assertEquals(1, log.size(Table.ANSWERS));
  }

  @Test
  void expiredSessionsGoAfterASavedOutcomeWasReplaced() {
    giveUpAfterTheSavedOutcomeExpired(log);
    log.advance(LIMITS.timeoutMs() + 1);
    applySome(log);

    assertEquals(1, log.size(Table.CLIENTS), "only the last id");
    log.reopen();
  }

  @Test
  void aLogOfTheFirstLevelIsReplayedAsItWasApplied() {
    log.stampWith(Level.FIRST);
    giveUpAfterTheSavedOutcomeExpired(log);

    Audit audit = log.machine().audit();
    assertFalse(audit.isConsistent(), "the fault of that level");
    assertTrue(audit.isUsable());
    assertEquals(Level.FIRST, log.machine().summary().level());
  }

  @Test
  void theNextLevelCountsTheChecksumsOverSessionsAnew() {
    log.stampWith(Level.FIRST);
    giveUpAfterTheSavedOutcomeExpired(log);

    log.stampWith(Level.ARGUMENTS);
    log.apply(SessionFixture.increment("a"));

    assertTrue(log.machine().audit().isConsistent());
  }

  /** One replica has loaded a snapshot of the faulty state, the other one has replayed the log. */
  @Test
  void replicasAgreeAtTheNextLevelWhereverTheyStarted() {
    SessionFixture other = new SessionFixture();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      one.stampWith(Level.FIRST);
      giveUpAfterTheSavedOutcomeExpired(one);
    }
    other.reopen();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      one.advance(LIMITS.timeoutMs() + 1);
      applySome(one);
      one.stampWith(Level.ARGUMENTS);
      applySome(one);
    }

    assertEquals(log.machine().summary(), other.machine().summary());
    assertTrue(log.machine().audit().isConsistent());
    assertTrue(other.machine().audit().isConsistent());
  }

  /** The replayed log ends the new session with the deadline of the old one. */
  @Test
  void replicasAgreeAtTheNextLevelBeforeTheSavedOutcomeExpires() {
    SessionFixture other = new SessionFixture();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      one.stampWith(Level.FIRST);
      giveUpAfterTheSavedOutcomeExpired(one);
    }
    other.reopen();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      applySome(one);
      one.stampWith(Level.ARGUMENTS);
      applySome(one);
    }

    assertEquals(log.machine().summary(), other.machine().summary());
  }

  /** Expired sessions stay after the fault, so there is no room for another one. */
  @Test
  void aReplicaThatLoadedTheFaultRefusesTheSessionsThatTheOthersRefused() {
    SessionRequest.Limits full = new SessionRequest.Limits(1_000, MANY + 1);
    SessionFixture other = new SessionFixture();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      one.stampWith(Level.FIRST);
      giveUpAfterTheSavedOutcomeExpired(one);
      applySome(one);
      for (int i = 0; i < MANY; i++) {
        one.request(new SessionRequest.Open(full));
      }
      one.advance(LIMITS.timeoutMs() + 1);
    }
    other.reopen();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      for (int i = 0; i < MANY; i++) {
        one.request(new SessionRequest.Open(full));
      }
      one.stampWith(Level.ARGUMENTS);
      applySome(one);
    }

    assertEquals(log.machine().summary(), other.machine().summary());
  }

  /** The first slot of the next level has counted the sessions, and is not applied yet. */
  @Test
  void aSnapshotMayBeginWhileTheChecksumsAreCounted() {
    SessionFixture other = new SessionFixture();
    for (SessionFixture one : new SessionFixture[] {log, other}) {
      one.stampWith(Level.FIRST);
      one.request(new SessionRequest.Open(LIMITS));
      one.advance(LIMITS.timeoutMs());
      one.apply(new SessionRequest.GiveUp(LIMITS));
      one.advance(LIMITS.timeoutMs());
      one.stampWith(Level.ARGUMENTS);
    }
    SessionRecount.run(
        other.machine().summary(), other.tables(), other.machine().time() + LIMITS.timeoutMs());
    other.reopen();
    log.apply(SessionFixture.increment("a"));
    other.apply(SessionFixture.increment("a"));

    assertEquals(log.machine().summary(), other.machine().summary());
    assertEquals(1, log.size(Table.ANSWERS), "the saved outcome");
  }

  @Test
  void answersWithoutASessionDoNotKeepAReplicaDown() {
    log.stampWith(Level.FIRST);
    giveUpAfterTheSavedOutcomeExpired(log);
    log.advance(LIMITS.timeoutMs() + 1);
    applySome(log);

    log.reopen();
    log.stampWith(Level.ARGUMENTS);
    log.apply(SessionFixture.increment("a"));

    assertEquals(0, log.size(Table.ANSWERS));
    assertTrue(log.machine().audit().isConsistent());
  }

  /** Processors propagate such bits in different ways. */
  @Test
  void scriptsSeeTheBitsOfANanAtTheFirstLevelOnly() {
    String script = "return bit.tobit(struct.unpack('>d', '\\127\\248\\0\\0\\0\\0\\0\\7'))";
    Command bits =
        new Command.Call(
            List.of(Bytes.utf8("eval"), Bytes.utf8(script), Bytes.utf8("0")),
            new CallLimits(1_000, 1_000, true));

    log.stampWith(Level.FIRST);
    Answer first = log.apply(bits);
    log.stampWith(Level.ARGUMENTS);

    assertEquals(new Answer.Replied(new Reply.Int(7)), first);
    assertEquals(new Answer.Replied(new Reply.Int(0)), log.apply(bits));
  }

  private static Command eval(String script) {
    return new Command.Call(
        List.of(Bytes.utf8("eval"), Bytes.utf8(script), Bytes.utf8("0")),
        new CallLimits(1_000, 1_000, true));
  }

  @Test
  void scriptsReturnNoBigNumberBeforeLevel5() {
    Command number = eval("return {big_number = '12'}");
    Command flag = eval("redis.setresp(3) return false");

    log.stampWith(Level.FIRST);
    assertEquals(new Answer.Replied(new Reply.Array(List.of())), log.apply(number));
    assertEquals(new Answer.Replied(Reply.NIL), log.apply(flag));

    log.stampWith(Level.ARGUMENTS);
    assertEquals(new Answer.Replied(new Reply.BigNumber(Bytes.utf8("12"))), log.apply(number));
    assertEquals(new Answer.Replied(new Reply.Bool(false)), log.apply(flag));
  }

  @Test
  void aLongStatusIsALargeReplySinceLevel5() {
    Command status = eval("return {ok = ('x'):rep(9e6)}");

    log.stampWith(Level.FIRST);
    assertTrue(log.apply(status) instanceof Answer.Replied);

    log.stampWith(Level.ARGUMENTS);
    assertTrue(log.apply(status) instanceof Answer.Refused);
  }

  @Test
  void conversionsCostMoreSinceLevel5() {
    Command numbers = eval("for i = 1, 400000 do local x = '1.5' + 1 end return 1");

    log.stampWith(Level.FIRST);
    assertEquals(new Answer.Replied(new Reply.Int(1)), log.apply(numbers));

    log.stampWith(Level.ARGUMENTS);
    assertTrue(log.apply(numbers) instanceof Answer.Refused);
  }

  /** A replica of the version before answers the same. */
  @Test
  void aNewCommandIsUnknownBelowItsLevel() {
    Command push = Command.Call.of("rpush", "list", "a");

    log.stampWith(Level.MEMBERS);
    assertEquals(new Answer.Refused("ERR unknown command 'rpush'"), log.apply(push));

    log.stampWith(Level.LISTS);
    assertEquals(new Answer.Replied(new Reply.Int(1)), log.apply(push));
  }

  @Test
  void aLevelThatNoReleaseWroteIsRefused() {
    for (int level : new int[] {2, 3, 4, 6}) {
      KvStateMachine machine = KvStateMachine.open(new MemoryState());
      Batch batch = new Batch(level, 1, 1, Bytes.EMPTY);

      StoreException refusal = assertThrows(StoreException.class, () -> machine.apply(1, batch));

      assertTrue(refusal.getMessage().contains("level " + level + " of the log, which no release"));
    }
  }

  @Test
  void scriptsDoNotHearOfCommandsThatAreNewer() {
    Command question = eval("return redis.acl_check_cmd('LPUSH', 'q', 'x') and 1 or 0");

    log.stampWith(Level.MEMBERS);
    assertTrue(log.apply(question).toString().contains("Invalid command"));

    log.stampWith(Level.LISTS);
    assertEquals(new Answer.Replied(new Reply.Int(1)), log.apply(question));
  }

  @Test
  void neverFalls() {
    log.apply(SessionFixture.increment("a"));
    log.stampWith(Level.FIRST);
    log.apply(SessionFixture.increment("a"));
    log.reopen();

    assertEquals(Level.NEWEST, log.machine().summary().level());
  }

  @Test
  void sumsThatTheLogMadeWrongCanBeCountedAnew() {
    MemoryState state = new MemoryState();
    KvStateMachine machine = Transfers.filled(state, 5);
    StateSummary right = machine.summary();
    WrongChecksums.ofKeys(state.tables());

    machine.countAnew();
    machine.apply(6, Transfers.put(6, "another"));

    assertTrue(machine.audit().isConsistent());
    assertEquals(right.keys() + 1, machine.summary().keys());
  }

  @Test
  void aReplicaThatIsTooOldEndsAndSaysWhatToDo() {
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    Batch later = new Batch(Level.NEWEST + 1, 1, 1, Bytes.EMPTY);

    StoreException refusal = assertThrows(StoreException.class, () -> machine.apply(1, later));

    assertTrue(String.valueOf(refusal.getMessage()).contains("start the version"));
  }

  /** A snapshot may be all that is left of the slots that this version does not understand. */
  @Test
  void aStateOfALaterLevelNeedsTheLaterVersionWhateverTheLogSays() {
    MemoryState later = new MemoryState();
    Changes changes = new Changes();
    new StateSummary(7, 0, 0, 0, 0, 0, 0, Level.NEWEST + 1).stage(changes);
    later.tables().commit(changes);

    StoreException refusal = assertThrows(StoreException.class, () -> KvStateMachine.open(later));

    assertTrue(String.valueOf(refusal.getMessage()).startsWith("slot 7 needs level "));
  }

  /** A new leader may propose a batch again that an old one has stamped. */
  @Test
  void aBatchOfAnEarlierLevelDoesNotLowerThatOfTheState() {
    StateSummary later = new StateSummary(7, 0, 0, 0, 0, 0, 0, Level.NEWEST + 1);

    assertEquals(Level.NEWEST + 1, later.levelWith(new Batch(Level.NEWEST, 1, 1, Bytes.EMPTY)));
  }
}
