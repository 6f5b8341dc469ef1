package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.time.TimeOfDay.MARGIN_MS;
import static synod.paxos.time.TimeOfDay.UNKNOWN;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Levels;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Event;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.Run;
import synod.paxos.time.LogClock;
import synod.paxos.time.LogTime;

/** The stamps of a leader, and what its process remembers for them. */
class StamperTest {
  private static final long DAY = 1_700_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final Ballot OURS = Probe.ballot(5, 1);
  private static final Ballot FORMER = Probe.ballot(4, 2);
  private static final List<ReplicaId> VOTERS = Probe.replicas(3);

  private long elapsed;
  private final Probe probe = new Probe(1);
  private final LogClock clock = Clocks.by(() -> elapsed, () -> DAY + elapsed);
  private Stamper stamper = stamper(3, true);

  private Stamper stamper(int voters, boolean countsDowntime) {
    return new Stamper(settings(voters, countsDowntime), clock);
  }

  private static ProposerSettings settings(int voters, boolean countsDowntime) {
    return new ProposerSettings(
        Probe.replicas(voters),
        Quorums.majority(voters),
        new ProposerSettings.Group(0, 1, List.of()),
        new ProposerSettings.Timing(100, 50, 500),
        new ProposerSettings.Sizes(2, 8, 16),
        new ProposerSettings.Stamps(Levels.SPOKEN, countsDowntime));
  }

  private boolean applied(long slot, long time, long timeOfDay) {
    return clock.applied(slot, new LogTime(time, timeOfDay, FORMER), Level.NEWEST);
  }

  private Batch open(long slot) {
    return stamper.open(OURS, slot, probe.outbox()).orElseThrow();
  }

  private List<Event> events() {
    probe.all();
    return probe.events();
  }

  @Test
  void anOpeningAddsTheTimeSinceTheLastSlotWasApplied() {
    elapsed += 400;
    applied(9, 7_000, DAY);
    elapsed += 1_000;

    assertEquals(
        new Batch(Level.NEWEST, 7_999, UNKNOWN, new Run(OURS, true), Bytes.EMPTY), open(10));
  }

  @Test
  void theRunContinuesByTheMonotonicClockAlone() {
    applied(9, 7_000, DAY);
    open(10);
    elapsed += 900;
    applied(10, 60_000, DAY);

    assertEquals(
        new Batch(Level.NEWEST, 7_900, UNKNOWN, new Run(OURS, false), Bytes.EMPTY), stamper.noOp());
  }

  @Test
  void anOpeningWaitsForTheSlotsBeforeItAndIsWokenOnce() {
    assertEquals(Optional.empty(), stamper.open(OURS, 10, probe.outbox()));

    assertFalse(applied(8, 6_000, DAY));
    assertTrue(applied(9, 7_000, DAY));
    assertFalse(applied(9, 7_000, DAY));
    assertEquals(7_000, open(10).time());
  }

  @Test
  void aLearnerThatRestartsLosesNoTime() {
    applied(9, 7_000, DAY);
    elapsed += 1_000;
    applied(9, 7_000, DAY);

    assertEquals(7_999, open(10).time());
  }

  // ---------------------------------------------------------------- downtime

  @ParameterizedTest
  @CsvSource({"3, 14, true", "2, 14, true", "1, 13, true", "1, 14, true", "3, 14, false"})
  void downtimeCountsAsTheOperatorWantsAndIsReported(int voters, int level, boolean counts) {
    stamper = stamper(voters, counts);
    clock.applied(9, new LogTime(7_000, DAY - HOUR, FORMER), level);
    clock.timeOfDay().agreed(DAY, VOTERS);

    Batch opening = open(10);

    assertEquals(counts ? 7_000 + HOUR - MARGIN_MS - 1 : 7_000, opening.time());
    assertEquals(DAY, opening.timeOfDay());
    assertEquals(List.of(new Event.Downtime(HOUR - MARGIN_MS, counts)), events());
  }

  @Test
  void theOpeningShowsAllOfItsDowntimeWhileTheClocksRun() {
    LogClock running = Clocks.by(() -> elapsed += 3, () -> DAY + elapsed);
    LogTime before = new LogTime(7_000, DAY - HOUR, FORMER);
    running.applied(9, before, Level.NEWEST);
    running.timeOfDay().agreed(DAY, VOTERS);

    Batch opening =
        new Stamper(settings(3, true), running).open(OURS, 10, probe.outbox()).orElseThrow();

    assertTrue(opening.time() >= 7_000 + HOUR - MARGIN_MS);
    assertEquals(opening.time() - 7_000, before.downtimeOf(opening));
  }

  @Test
  void anOutageThatTheLeaderHasMeasuredIsNoDowntime() {
    clock.timeOfDay().agreed(DAY, VOTERS);
    applied(9, 7_000, DAY);
    elapsed += HOUR;

    assertEquals(0, clock.last().time().downtimeOf(open(10)));
  }

  @Test
  void wallClocksThatDifferWithinTheMarginProveNoDowntime() {
    applied(9, 7_000, DAY);
    clock.timeOfDay().agreed(DAY + MARGIN_MS, VOTERS);
    elapsed += 1_000;

    assertEquals(7_999, open(10).time());
    assertEquals(List.of(), events());
  }

  @Test
  void downtimeNeedsAMajorityOfTheWallClocksNow() {
    applied(9, 7_000, DAY - HOUR);

    assertEquals(7_000, open(10).time());
  }

  @Test
  void downtimeNeedsATimeOfDayInTheLog() {
    applied(9, 7_000, UNKNOWN);
    clock.timeOfDay().agreed(DAY, VOTERS);

    assertEquals(7_000, open(10).time());
  }

  @Test
  void aCorrectionIsNoDowntimeEvenIfASlotFromBeforeItIsAppliedLater() {
    clock.timeOfDay().agreed(DAY - HOUR, VOTERS);
    clock.timeOfDay().agreed(DAY, VOTERS);
    applied(9, 7_000, DAY - HOUR);

    assertEquals(7_000, open(10).time());
  }

  @Test
  void otherVotersMayAgreeOnAnotherTimeAfterADispute() {
    clock.timeOfDay().agreed(DAY - HOUR, VOTERS);
    applied(9, 7_000, DAY - HOUR);
    clock.timeOfDay().disputed(Probe.replicas(5));
    assertEquals(UNKNOWN, clock.timeOfDay().now());
    clock.timeOfDay().agreed(DAY, Probe.replicas(5));

    assertEquals(7_000, open(10).time());
  }

  @Test
  void downtimeCountsAgainOnceTheLogHasTheCorrectedTime() {
    clock.timeOfDay().agreed(DAY - HOUR, VOTERS);
    clock.timeOfDay().agreed(DAY, VOTERS);
    applied(8, 7_000, DAY);
    elapsed += HOUR;
    applied(9, 7_000, DAY);

    assertEquals(7_000 + HOUR - MARGIN_MS - 1, open(10).time());
  }

  // ---------------------------------------------------------------- levels

  @Test
  void anOpeningRaisesAnOldLevelToThatOfTheLastRelease() {
    clock.applied(9, new LogTime(7_000, DAY, Ballot.NONE), Level.FIRST);

    assertEquals(
        new Batch(Level.OLDEST_SPOKEN, 7_000, UNKNOWN, new Run(OURS, true), Bytes.EMPTY), open(10));
  }

  @Test
  void aGapHasNoTimeAndNeverRaisesTheLevel() {
    Batch old = new Batch(Level.RUNS - 1, 5, DAY, Bytes.EMPTY);
    Batch gap = new Batch(Level.RUNS - 1, 0, UNKNOWN, Run.NONE, Bytes.EMPTY);
    assertEquals(gap, stamper.gap(old));

    clock.applied(9, LogTime.ZERO, Level.RUNS - 1);

    assertEquals(gap, stamper.gap(Batch.noOp(5)));
  }

  // ---------------------------------------------------------------- readers

  @Test
  void theLeaderKnowsItsTimeExactlyAndOthersFromTheLastSlot() {
    applied(9, 7_000, DAY);
    open(10);
    elapsed += 30;
    clock.applied(10, new LogTime(7_000, DAY, OURS), Level.NEWEST);
    assertEquals(7_030, clock.time());

    applied(11, 7_010, DAY);
    elapsed += 5;

    assertEquals(7_015, clock.time());
  }

  @Test
  void aStateIsAsOldAsTheLogOrTheWallClockSays() {
    applied(9, 7_000, DAY);
    elapsed += 300;

    assertEquals(300, clock.since(7_000, DAY));
    assertEquals(HOUR + 300, clock.since(7_000, DAY - HOUR));
    assertEquals(300, clock.since(7_000, UNKNOWN));
    assertEquals(0, clock.since(8_000, DAY + HOUR));
  }

  @Test
  void aLeapOutlastsAnEarlierSlotThatIsAppliedAfterIt() {
    applied(9, 7_000, DAY);
    clock.leap(HOUR);
    applied(10, 7_001, DAY);

    assertEquals(7_000 + HOUR, open(11).time());
  }
}
