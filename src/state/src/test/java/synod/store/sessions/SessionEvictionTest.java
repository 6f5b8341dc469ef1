package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.sessions.SessionFixture.alive;
import static synod.store.sessions.SessionFixture.increment;
import static synod.store.sessions.SessionFixture.refusal;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.heap.HeapPlan;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.SessionId;
import synod.store.tables.Footprint;

/** Idle sessions give way to new ones, by their number and by their memory. */
class SessionEvictionTest {
  private static final long MIB = 1 << 20;
  private static final long HOUR = 3_600_000;
  private static final int MANY = 100_000;
  private static final Answer EXPIRED = refusal(Reason.EXPIRED);

  private final SessionFixture log = new SessionFixture();

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertEquals(log.machine().audit().counted(), log.machine().summary());
  }

  private static long open(SessionFixture log, long timeoutMs, int maxSessions) {
    log.advance(1);
    var limits = new SessionRequest.Limits(timeoutMs, maxSessions);
    return alive(log.request(new SessionRequest.Open(limits))).session();
  }

  private static Command limit(long bytes) {
    return new Command.Announce(new ReplicaId(1), new Capacity(bytes, 16 * MIB, MIB));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void evictsTheLeastRecentlyUsedSessionWhateverItsIdAndDeadline(boolean restarts) {
    long busy = open(log, 1_000, 2);
    long idle = open(log, HOUR, 2);
    log.execute(idle, 1, increment("a"));
    log.advance(1);
    log.execute(busy, 1, increment("a"));
    if (restarts) {
      log.reopen();
    }

    open(log, 1_000, 2);

    assertEquals(EXPIRED, log.execute(idle, 1, increment("a")));
    assertEquals(EXPIRED, log.outcome(idle, 1));
    assertEquals(Answers.integer(2), log.execute(busy, 1, increment("a")));
    assertEquals(2, log.count("a"));
  }

  @Test
  void theNumberFallsGraduallyToALoweredLimit() {
    for (int i = 0; i < 5; i++) {
      open(log, HOUR, MANY);
    }

    for (long expected : List.of(4, 3, 2, 1, 1)) {
      open(log, HOUR, 1);
      assertEquals(expected, log.machine().clientSessions());
    }
  }

  @Test
  void answersEvictOtherSessionsAtTheQuotaAlsoAfterARestart() {
    SessionFixture restarting = new SessionFixture();
    for (SessionFixture each : List.of(log, restarting)) {
      each.apply(limit(MIB));
    }

    for (int client = 0; client < 50; client++) {
      restarting.reopen();
      for (SessionFixture each : List.of(log, restarting)) {
        long session = open(each, HOUR, MANY);
        for (int number = 1; number <= 50; number++) {
          each.execute(session, number, number / 10, increment("a"));
        }
      }
      assertTrue(log.tables().footprint() < MIB / 3 + 2_000);
    }

    assertEquals(log.machine().summary(), restarting.machine().summary());
    assertTrue(log.tables().footprint() > MIB / 3 - 15_000);
    assertEquals(EXPIRED, log.execute(1, 50, increment("a")));
    assertEquals(2_500, log.count("a"));
  }

  @Test
  void aFullStoreOpensSessionsWithinItsReserve() {
    log.apply(Command.Call.of("setrange", "large", "" + 4 * MIB, "x"));
    log.apply(limit(4 * MIB));
    long before = log.tables().footprint();

    for (int id = 1; id <= 1_500; id++) {
      assertEquals(id, open(log, HOUR, MANY));
    }

    assertEquals(MIB / 4.0, (double) (log.tables().footprint() - before), 20_000);
    assertEquals(Answers.integer(1), log.execute(1_000, 1, Command.Call.of("del", "large")));
  }

  @Test
  void aHeapOf512MibHolds100000SessionsWithOneAnswerEach() {
    for (int i = 0; i < MANY / 1_000; i++) {
      log.execute(open(log, HOUR, MANY), 1, Command.Call.of("synod", "lock", "k", "a", "ex", "9"));
    }

    Capacity agreed = new Capacity(HeapPlan.fullState(512 * MIB), 512 * MIB, MIB);
    assertTrue(1_000 * log.tables().footprint() < SessionQuota.of(agreed, 100 * MIB));
  }

  @Test
  void anUpgradeCountsTheObjectsOfTheOpenSessions() {
    log.stampWith(Level.SESSION_EVICTION - 1);
    for (int i = 0; i < 100; i++) {
      open(log, HOUR, MANY);
    }
    assertTrue(log.tables().footprint() < 100 * Footprint.SESSION_OBJECTS);

    log.stampWith(Level.SESSION_EVICTION);
    log.apply(increment("a"));

    assertTrue(log.tables().footprint() > 100 * Footprint.SESSION_OBJECTS);
    assertEquals(log.tables().footprint(), log.tables().copy().footprint());
    assertEquals(log.tables().footprint(), log.tables().footprintWithinSlot());
  }

  /** With a limit of one session, a second number always fits. */
  @ParameterizedTest
  @CsvSource({"10, EXPIRED", "11, SEALED"})
  void theNumberOfSessionsLimitsSavedOutcomesOnlyWithoutEviction(int level, Reason ofSecond) {
    log.stampWith(level);
    Command giveUp = new SessionRequest.GiveUp(new SessionRequest.Limits(1_000, 1));
    long first = new SessionId(new ReplicaId(1), 1).value();
    long second = new SessionId(new ReplicaId(2), 1).value();
    for (long gateway : List.of(first, second)) {
      log.apply(new CommandId(gateway, 1, 1), giveUp);
      log.apply(new CommandId(gateway, 2, 2), giveUp);
      log.apply(new CommandId(gateway, 3, 3), increment("a"));
    }

    assertEquals(refusal(Reason.SEALED), log.outcome(first, 1));
    assertEquals(refusal(Reason.SEALED), log.outcome(first, 2));
    assertEquals(refusal(ofSecond), log.outcome(second, 1));
  }
}
