package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.time.TimeOfDay.MARGIN_MS;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Batch;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** Only wall clocks measure downtime, and no wall clock shortens a lock. */
class LocksInDowntimeTest {
  private static final long HOUR = 3_600_000;
  private static final CallLimits LIMITS = new CallLimits(1000, 100_000, true);

  private final StateMachineFixture store = new StateMachineFixture();
  private int level = Level.NEWEST;
  private long day = 1_700_000_000_000L;

  @AfterEach
  void theChecksumsAreRight() {
    assertTrue(store.machine().audit().isConsistent());
  }

  private String call(String request) {
    return call(0, request);
  }

  private String call(int database, String request) {
    Command command = new Command.Call(argumentsOf(request), LIMITS.in(database));
    return shown(store.applyAt(level, day, command));
  }

  /** Opens a run after so many ms by the log and by the wall clocks. */
  private void open(long byLog, long byDay) {
    day += byDay;
    long time = store.advance(byLog).machine().time() + byLog;
    store.apply(new Batch(level, time, day, Bytes.EMPTY));
  }

  private void pass(long ms) {
    open(ms, ms);
  }

  /** The opening that a leader makes if only the wall clocks have measured this time. */
  private void downtime(long ms) {
    open(ms - MARGIN_MS - 1, ms);
  }

  @ParameterizedTest
  @ValueSource(longs = {MARGIN_MS + 2, HOUR, 100_000 * HOUR})
  void aLockKeepsItsOwnerTokenVersionAndTimeLeft(long ms) {
    String token = call("synod lock report ann px 600000");
    pass(1_000);
    long version = store.version("report");

    downtime(ms);

    assertEquals("[" + token + " ann 599000]", call("synod token report"));
    assertEquals(version, store.version("report"));
    assertEquals("[ann 599000]", call("synod lock report bob px 1000"));
    pass(599_001);
    assertEquals("0", call("dbsize"));
  }

  @Test
  void otherKeysExpire() {
    call("synod lock report ann px 600000");
    call("set code 1234 px 600000");
    call("set session s px " + 2 * HOUR);

    downtime(HOUR);

    assertEquals("none", store.describe("code"));
    assertEquals("s " + (HOUR + MARGIN_MS + 1), store.describe("session"));
  }

  @Test
  void aWaiterKeepsItsPlaceAndTheTimeOfItsLock() {
    call("synod lock report ann px 1000");
    call("synod lock report bob px 5000 wait");
    call("synod lock report cy px 5000 wait");

    downtime(HOUR);
    pass(1_001);

    assertEquals("bob 3999", store.describe("report"));
    call("synod unlock report bob");
    assertEquals("cy 3999", store.describe("report"));
  }

  @Test
  void allLocksAndWaitersOfAllDatabasesAreKept() {
    int[] databases = {0, 3, 7};
    for (int database : databases) {
      for (int i = 0; i < 700; i++) {
        call(database, "synod lock l" + i + " ann px 1000");
        call(database, "synod lock l" + i + " bob px " + (2000 + i) + " wait");
        call(database, "set l" + i + "x v");
      }
    }

    downtime(HOUR);

    for (int database : databases) {
      IntStream.range(0, 700).forEach(i -> assertEquals("1000", call(database, "pttl l" + i)));
      for (int i = 0; i < 700; i++) {
        call(database, "synod unlock l" + i + " ann");
        assertEquals("" + (2000 + i), call(database, "pttl l" + i));
      }
    }
  }

  @Test
  void aLongOwnerAnotherExpiryAndNoExpiryAreKept() {
    String owner = "o".repeat(70_000);
    call("synod lock long " + owner + " px 1000");
    call("synod lock absolute ann px 1000");
    call("pexpireat absolute " + (day + 9_000));
    call("synod lock endless ann px 1000");
    call("persist endless");
    call("set renewed ann nx px 1000");
    call("synod renew renewed ann px 2000");

    downtime(HOUR);

    assertEquals(owner + " 1000", store.describe("long"));
    assertEquals("ann 9000", store.describe("absolute"));
    assertEquals("ann", store.describe("endless"));
    assertEquals("ann 2000", store.describe("renewed"));
  }

  @Test
  void theTimestampOfALockMovesWithItsExpiry() {
    call("synod lock report ann px 600000");

    downtime(HOUR);

    assertEquals("" + (day + 600_000), call("pexpiretime report"));
  }

  @Test
  void anOutageThatAMonotonicClockHasMeasuredCounts() {
    call("synod lock report ann px 600000");

    open(100_000, 100_000 + MARGIN_MS);

    assertEquals("ann 500000", store.describe("report"));
  }

  @Test
  void aLockFromBeforeTheUpgradeIsKeptToo() {
    level = Level.LOCKS_IN_DOWNTIME - 1;
    call("synod lock report ann px 600000");
    downtime(100_000 + MARGIN_MS + 1);
    assertEquals("ann 500000", store.describe("report"));

    level++;
    downtime(HOUR);

    assertEquals("ann 500000", store.describe("report"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pexpireat report %d", "pexpireat report %d gt", "getex report pxat %d"})
  void anAbsoluteTimeDoesNotShortenALockAfterTheClocksWereStepped(String request) {
    call("synod lock report ann px 600000");
    long later = day + 900_000;
    day += HOUR;

    assertEquals(
        "ERR an absolute time cannot shorten a lock: use PEXPIRE or SYNOD UNLOCK",
        call(request.formatted(later)));
    assertEquals("ann 600000", store.describe("report"));
  }
}
