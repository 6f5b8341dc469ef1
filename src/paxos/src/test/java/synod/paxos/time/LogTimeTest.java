package synod.paxos.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static synod.paxos.time.TimeOfDay.UNKNOWN;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.Run;

class LogTimeTest {
  private static final Ballot KEEPER = new Ballot(2, new ReplicaId(1));
  private static final Ballot OTHER = new Ballot(1, new ReplicaId(3));
  private static final long DAY = 1_700_000_000_000L;
  private static final Bytes COMMANDS = Bytes.utf8("x");
  private static final int OLD = Level.RUNS - 1;

  private final LogTime before = new LogTime(7_000, DAY, KEEPER);

  private static Batch stamped(Ballot by, long time, long timeOfDay, Bytes commands) {
    return new Batch(Level.RUNS, time, timeOfDay, new Run(by, false), commands);
  }

  private LogTime after(Batch... batches) {
    LogTime time = before;
    for (Batch batch : batches) {
      time = time.after(batch, Level.RUNS);
    }
    return time;
  }

  @Test
  void theKeeperContinuesItsRun() {
    assertEquals(
        new LogTime(7_100, DAY + 99, KEEPER), after(stamped(KEEPER, 7_100, DAY + 99, COMMANDS)));
  }

  @Test
  void anOpeningMakesItsStamperTheKeeper() {
    Batch opening = new Batch(Level.RUNS, 8_000, DAY - 5, new Run(OTHER, true), Bytes.EMPTY);

    assertEquals(new LogTime(8_000, DAY - 5, OTHER), after(opening));
  }

  @Test
  void aStrayAddsNoTimeAndEndsTheRun() {
    LogTime time =
        after(stamped(OTHER, 60_000, DAY, COMMANDS), stamped(KEEPER, 9_000, DAY, COMMANDS));

    assertEquals(new LogTime(7_000, DAY, Ballot.NONE), time);
  }

  @Test
  void gapsDoNotContinueEachOther() {
    Batch gap = new Batch(Level.RUNS, 0, UNKNOWN, Run.NONE, Bytes.EMPTY);

    assertEquals(new LogTime(7_000, DAY, Ballot.NONE), after(gap, gap));
  }

  @Test
  void onlyTheCommandsOfAStrayMoveTheTimeOfDay() {
    assertEquals(DAY + 50, after(stamped(OTHER, 0, DAY + 50, COMMANDS)).timeOfDay());
    assertEquals(DAY, after(stamped(OTHER, 0, DAY - 50, COMMANDS)).timeOfDay());
    assertEquals(DAY, after(stamped(OTHER, 0, DAY + 50, Bytes.EMPTY)).timeOfDay());
  }

  @Test
  void aStrayCannotEndOrHideAnUnknownTimeOfDay() {
    Batch unknown = stamped(OTHER, 0, UNKNOWN, COMMANDS);

    assertEquals(UNKNOWN, after(unknown).timeOfDay());
    assertEquals(UNKNOWN, after(unknown, stamped(OTHER, 0, DAY, COMMANDS)).timeOfDay());
  }

  @Test
  void aLogWithoutRunsTakesTheGreatestTime() {
    LogTime old = new LogTime(7_000, DAY, Ballot.NONE);

    assertEquals(old, old.after(new Batch(OLD, 6_999, DAY + 1, COMMANDS), OLD));
    assertEquals(
        new LogTime(60_000, DAY + 1, Ballot.NONE),
        old.after(new Batch(OLD, 60_000, DAY + 1, COMMANDS), OLD));
  }

  @Test
  void theSlotThatRaisesTheLevelStillCounts() {
    LogTime old = new LogTime(7_000, DAY, Ballot.NONE);

    assertEquals(9_000, old.after(stamped(KEEPER, 9_000, UNKNOWN, COMMANDS), OLD).time());
  }

  @Test
  void aBatchOfAnEarlierLevelIsAStrayInALogWithRuns() {
    assertEquals(7_000, after(new Batch(OLD, 60_000, DAY, COMMANDS)).time());
  }

  @Test
  void aRunIsReadAsItWasWritten() {
    Run run = new Run(new Ballot(Ballot.roundBefore(3) + 7, new ReplicaId(1_000)), true);
    byte[] bytes = run.encode(Level.RUNS).array();

    assertEquals(run, Run.decode(Level.RUNS, ByteBuffer.wrap(bytes)));
    bytes[bytes.length - 1] = 2;
    assertThrows(
        IllegalArgumentException.class, () -> Run.decode(Level.RUNS, ByteBuffer.wrap(bytes)));
  }
}
