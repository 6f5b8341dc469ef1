package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import synod.memory.ForwardingJournal;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.Probe;
import synod.paxos.RecordingMachine;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Learner;

/** The part of the log that is kept. */
class LogRetentionTest {
  private final Probe probe = new Probe(1);
  private final RecordingMachine machine = new RecordingMachine((slot, batch) -> {});

  private void apply(LogRetention retention, int slots, int bytes) {
    for (int i = 0; i < slots; i++) {
      long slot = machine.applied() + 1;
      Batch batch = batch("x".repeat(bytes));
      probe.journal().accept(new Acceptance(slot, ballot(1, 1), batch));
      probe.journal().apply(slot);
      machine.apply(slot, batch);
      retention.applied(slot, batch);
    }
  }

  /** Up to where it truncates in a tick, if it does. */
  private OptionalLong tick(LogRetention retention) {
    long before = probe.journal().truncated();
    retention.tick(0, probe.outbox());
    long after = probe.journal().truncated();
    return after > before ? OptionalLong.of(after) : OptionalLong.empty();
  }

  private LogRetention retain(long slots, long bytes) {
    return new LogRetention(probe.journal(), machine, new Learner.Settings.Retain(slots, bytes));
  }

  @Test
  void truncatesBySlotsOnceAQuarterMoreHasGathered() {
    LogRetention retention = retain(100, Long.MAX_VALUE / 2);
    apply(retention, 125, 1);
    OptionalLong early = tick(retention);

    apply(retention, 1, 1);
    OptionalLong due = tick(retention);

    assertEquals(OptionalLong.empty(), early);
    assertEquals(OptionalLong.of(26), due);
    assertEquals(26, probe.journal().truncated());
    assertTrue(probe.journal().accepted(26).isEmpty());
    assertTrue(probe.journal().accepted(27).isPresent());
  }

  @Test
  void truncatesByBytes() {
    LogRetention retention = retain(Long.MAX_VALUE / 2, 100_000);
    apply(retention, 200, 1_000);

    tick(retention);
    tick(retention);

    long left = machine.applied() - probe.journal().truncated();
    assertTrue(left * 1_016 <= 100_000, "left: " + left);
    assertTrue(left * 1_016 >= 100_000 - 2 * 100_000 / 16, "left: " + left);
  }

  private LogRetention retainForBackup(long backedUp) {
    var journal =
        new ForwardingJournal(probe.journal()) {
          @Override
          public long backedUp() {
            return backedUp;
          }
        };
    return new LogRetention(
        journal, machine, new Learner.Settings.Retain(Long.MAX_VALUE / 2, 100_000));
  }

  @Test
  void slotsThatTheBackupLacksStayForAWhile() {
    LogRetention retention = retainForBackup(10);
    apply(retention, 100, 1_000);
    tick(retention);

    apply(retention, 290, 1_000);
    OptionalLong held = tick(retention);
    apply(retention, 10, 1_000);
    long givenUp = tick(retention).orElseThrow();
    apply(retention, 50, 1_000);

    assertEquals(OptionalLong.of(10), held);
    assertTrue(givenUp >= 400 - 125, "truncated: " + givenUp);
    assertTrue(tick(retention).isPresent());
  }

  private static final ReplicaId PEER = new ReplicaId(2);

  @Test
  void theLogAfterASnapshotStaysUntilThePeerHasIt() {
    LogRetention retention = retain(10, 1_000_000);
    apply(retention, 50, 1);
    retention.takes(PEER, new Snapshot(50, 7, 1_000), 100);
    apply(retention, 50, 1);

    retention.tick(0, probe.outbox());
    long taking = probe.journal().truncated();
    retention.fetches(PEER, 81, 0, 100);
    retention.tick(0, probe.outbox());
    long fetching = probe.journal().truncated();
    retention.tick(100, probe.outbox());

    assertEquals(50, taking);
    assertEquals(80, fetching);
    assertEquals(90, probe.journal().truncated());
  }

  @Test
  void repeatedRequestsDoNotEnlargeTheLogThatStaysForAPeer() {
    LogRetention retention = retain(10, 1_000);
    apply(retention, 50, 1);
    Snapshot state = new Snapshot(50, 7, 2_000);
    retention.takes(PEER, state, 100);
    apply(retention, 50, 1);
    retention.takes(PEER, state, 100);
    retention.tick(0, probe.outbox());
    long shorter = probe.journal().truncated();

    apply(retention, 130, 1);
    retention.takes(PEER, state, 100);
    retention.tick(0, probe.outbox());

    assertEquals(50, shorter);
    assertEquals(220, probe.journal().truncated());
  }

  /** Up to where it has truncated after a tick. */
  private long truncated(LogRetention retention) {
    tick(retention);
    return probe.journal().truncated();
  }

  /** Batches of 20 bytes: 1,600 may stay, marked every 100; a quarter more is 2,000. */
  @Test
  void truncatesByBytesInStepsOnceAQuarterMoreHasGathered() {
    LogRetention retention = retain(Long.MAX_VALUE / 2, 1_600);
    apply(retention, 100, 4);
    assertEquals(0, truncated(retention));
    apply(retention, 5, 4);
    assertEquals(25, truncated(retention));

    apply(retention, 20, 4);
    assertEquals(25, truncated(retention));
    apply(retention, 1, 4);
    assertEquals(50, truncated(retention));
  }

  @Test
  void countsSlotsFromTheTruncatedOnesOn() {
    LogRetention retention = retain(100, Long.MAX_VALUE / 2);
    apply(retention, 126, 1);
    assertEquals(26, truncated(retention));

    apply(retention, 25, 1);
    assertEquals(26, truncated(retention));
    apply(retention, 1, 1);
    assertEquals(52, truncated(retention));
  }

  /** Batches of 20 bytes: the log may grow by a state of 2,000 and by the usual 1,000. */
  @Test
  void theLogGrowsForAPeerByTheStateAndTheUsualBytes() {
    LogRetention retention = retain(10, 1_000);
    apply(retention, 50, 4);
    retention.takes(PEER, new Snapshot(50, 7, 2_000), 100);
    apply(retention, 150, 4);
    assertEquals(50, truncated(retention));

    apply(retention, 1, 4);

    assertEquals(191, truncated(retention));
  }

  @Test
  void forAPeerThatTakesALaterStateTheLogIsMeasuredAnew() {
    LogRetention retention = retain(10, 1_000);
    apply(retention, 50, 4);
    retention.takes(PEER, new Snapshot(50, 7, 2_000), 100);
    apply(retention, 90, 4);
    retention.takes(PEER, new Snapshot(140, 8, 2_000), 100);
    apply(retention, 90, 4);

    assertEquals(140, truncated(retention));
  }
}
