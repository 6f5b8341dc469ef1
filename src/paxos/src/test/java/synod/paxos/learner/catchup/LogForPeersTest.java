package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.fixtures.Clocks;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.RecordingMachine;
import synod.paxos.Snapshot;
import synod.paxos.learner.Learner;
import synod.paxos.learner.Learner.Settings.Retain;

/** A learner truncates the log, but keeps the slots after a snapshot that a peer receives. */
class LogForPeersTest {
  private static final long TIMEOUT = 6_000;

  private final Probe probe = new Probe(1);
  private final RecordingMachine machine = new RecordingMachine((slot, batch) -> {});
  private CatchUpLearner learner = learner(new Retain(10, 1_000_000));

  private CatchUpLearner learner(Retain retain) {
    return new CatchUpLearner(
        probe.journal(),
        machine,
        Clocks.standing(),
        new Learner.Settings(Probe.replicas(3), Quorums.majority(3), 4, 100, retain));
  }

  @BeforeEach
  void timeDoesNotBeginAtZero() {
    learner.tick(1_000, probe.outbox());
  }

  private void apply(int slots) {
    List<Batch> batches = Collections.nCopies(slots, Probe.batch("abcd"));
    long last = machine.applied() + slots;
    probe.tell(learner, 2, new Message.Learned(machine.applied() + 1, batches, last));
  }

  /** Up to where the log is truncated then. */
  private long truncatedAt(long now) {
    learner.tick(now, probe.outbox());
    return probe.journal().truncated();
  }

  /** Twenty slots are applied and gone; replica 3 is offered a state, and twenty more follow. */
  private Snapshot givenAPeerThatTakesAState() {
    apply(20);
    probe.journal().truncate(20);
    probe.tell(learner, 3, new Message.Fetch(20));
    probe.tell(learner, 3, new Message.Fetch(20));
    Snapshot offered = probe.last(Message.SnapshotOffer.class).orElseThrow().snapshot();
    apply(20);
    return offered;
  }

  @Test
  void theLogIsTruncatedOnceItHasTooManySlots() {
    apply(40);

    assertEquals(30, truncatedAt(1_010));
  }

  @Test
  void theLogIsTruncatedOnceItHasTooManyBytes() {
    learner = learner(new Retain(Long.MAX_VALUE / 2, 160));
    apply(40);

    assertEquals(32, truncatedAt(1_010));
  }

  @Test
  void theLogStaysForWhomAStateWasOfferedUntilItHasBeenSilentForLong() {
    givenAPeerThatTakesAState();

    assertEquals(20, truncatedAt(1_010));
    assertEquals(20, truncatedAt(1_000 + TIMEOUT - 1));
    assertEquals(30, truncatedAt(1_000 + TIMEOUT));
  }

  @Test
  void theLogWaitsLongerForAPeerThatPullsAPiece() {
    Snapshot offered = givenAPeerThatTakesAState();
    learner.tick(3_000, probe.outbox());
    probe.tell(learner, 3, new Message.FetchSnapshot(offered, 0));

    assertEquals(20, truncatedAt(3_000 + TIMEOUT - 1));
    assertEquals(30, truncatedAt(3_000 + TIMEOUT));
  }

  @Test
  void nothingStaysForOneThatPullsAStateBeforeTheLog() {
    apply(40);
    probe.journal().truncate(6);

    probe.tell(learner, 3, new Message.FetchSnapshot(new Snapshot(5, 9, 100), 0));

    assertEquals(30, truncatedAt(1_010));
  }

  @Test
  void theLogStaysForOneThatPullsAStateFromAnotherReplica() {
    apply(40);

    probe.tell(learner, 3, new Message.FetchSnapshot(new Snapshot(5, 9, 100), 100));

    assertEquals(5, truncatedAt(1_010));
  }

  @Test
  void aPeerThatFetchesSlotsDoesNotNeedEarlierOnes() {
    givenAPeerThatTakesAState();

    probe.tell(learner, 3, new Message.Fetch(26));

    assertEquals(25, truncatedAt(1_010));
  }
}
