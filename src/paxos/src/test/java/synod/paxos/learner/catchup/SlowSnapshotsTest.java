package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.memory.MemorySnapshots;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.Snapshot;
import synod.paxos.learner.Learner;

/**
 * A replica that was away comes back while clients write, however long its snapshot takes. In each
 * step clients write ten slots, and the log keeps fifty.
 */
class SlowSnapshotsTest {
  private static final int STEP_MS = 100;
  private static final int WRITTEN = 10;
  private static final int KEPT = 50;

  /** More than any of these tests needs. */
  private static final int MANY = 1_000;

  /** The steps after which a replica that was not heard is given up. */
  private static final int TIMEOUT = 60;

  private static final Batch SMALL = Probe.batch("x");
  private static final Learner.Settings SETTINGS =
      new Learner.Settings(
          Probe.replicas(3),
          Quorums.majority(3),
          4,
          STEP_MS,
          new Learner.Settings.Retain(KEPT, 100_000));

  private final TestLearner sender = new TestLearner(1, SETTINGS);
  private final TestLearner away = new TestLearner(2, SETTINGS);
  private final TestLearner alsoAway = new TestLearner(3, SETTINGS);
  private final Deque<Message> toAway = new ArrayDeque<>();
  private final MemorySnapshots snapshots = sender.machine.snapshots();
  private int stepsToMake;
  private int stepsOfMaking;

  /** The state takes ten pieces of a snapshot. */
  @BeforeEach
  void theLogNoLongerHasTheFirstSlots() {
    write(Collections.nCopies(40, Probe.batch("x".repeat(30_000))));
    for (int i = 0; i < KEPT; i++) {
      write();
      sender.pass(STEP_MS);
    }
    assertTrue(sender.probe.journal().truncated() > 40);
    snapshots.holdMaking();
  }

  private void write(List<Batch> batches) {
    long next = sender.machine.applied() + 1;
    sender.hear(3, new Message.Learned(next, batches, next + batches.size() - 1));
  }

  private void write() {
    write(Collections.nCopies(WRITTEN, SMALL));
  }

  /** A snapshot is finished so many steps after it was begun. */
  private void makeSnapshots() {
    if (snapshots.isMaking() && ++stepsOfMaking > stepsToMake) {
      snapshots.finishMaking();
      snapshots.holdMaking();
      stepsOfMaking = 0;
    }
  }

  private void step() {
    write();
    sender.pass(STEP_MS);
    makeSnapshots();
  }

  private void exchange(TestLearner peer) {
    peer.pass(STEP_MS);
    peer.probe.said(1).forEach(said -> sender.hear(peer, said));
    sender.probe.said(peer.id).forEach(said -> peer.hear(sender, said));
  }

  private boolean isBack(TestLearner peer) {
    return peer.machine.applied() >= sender.machine.applied() - 3 * WRITTEN;
  }

  private void comesBack(TestLearner peer) {
    for (int i = 0; i < MANY && !isBack(peer); i++) {
      step();
      exchange(peer);
    }
    assertTrue(isBack(peer), () -> peer.machine.applied() + " of " + sender.machine.applied());
  }

  @ParameterizedTest(name = "{0} steps")
  @ValueSource(ints = {0, 5, 15, 25, 45, 200})
  void howeverLongItIsMade(int steps) {
    stepsToMake = steps;

    comesBack(away);

    assertEquals(1, away.machine.snapshots().installed(), "one snapshot is enough");
  }

  /** One answer in three steps gets through. */
  @Test
  void howeverLongItIsOnItsWay() {
    stepsToMake = 25;

    for (int i = 0; i < MANY && !isBack(away); i++) {
      step();
      away.pass(STEP_MS);
      away.probe.said(1).forEach(said -> sender.hear(away, said));
      toAway.addAll(sender.probe.said(away.id));
      toAway.removeIf(Message.Fetch.class::isInstance);
      if (i % 3 == 0 && !toAway.isEmpty()) {
        away.hear(sender, toAway.remove());
        toAway.clear();
      }
    }

    assertTrue(isBack(away));
    assertEquals(1, away.machine.snapshots().installed());
  }

  /** Even if it begins to check the snapshot anew in another incarnation. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void howeverLongItIsChecked(boolean restarts) {
    away.machine.snapshots().checkForEver();
    for (int i = 0; i < 2 * TIMEOUT; i++) {
      step();
      exchange(away);
    }
    if (restarts) {
      away.restart();
    }
    for (int i = 0; i < 2 * TIMEOUT; i++) {
      step();
      exchange(away);
    }

    away.machine.snapshots().finishChecking();

    comesBack(away);
    assertEquals(1, away.machine.snapshots().installed());
  }

  @Test
  void thoughAnotherOneAskedBefore() {
    stepsToMake = 45;
    for (int i = 0; i < 30; i++) {
      step();
      exchange(alsoAway);
    }

    for (int i = 0; i < MANY && !(isBack(away) && isBack(alsoAway)); i++) {
      step();
      exchange(alsoAway);
      exchange(away);
    }

    assertTrue(isBack(away) && isBack(alsoAway));
    assertEquals(1, away.machine.snapshots().installed());
    assertEquals(1, alsoAway.machine.snapshots().installed());
  }

  /** That one will do, though it was begun before the replica asked. */
  @Test
  void withASnapshotThatIsMadeForAnotherReason() {
    stepsToMake = 45;
    snapshots.make();
    long begun = sender.machine.applied();
    step();

    comesBack(away);

    assertEquals(begun, snapshots.newest().map(Snapshot::slot).orElseThrow());
  }

  @Test
  void theLogDoesNotStayForAReplicaThatAsksAndDies() {
    stepsToMake = MANY;
    exchange(away);
    exchange(away);
    long before = sender.probe.journal().truncated();

    for (int i = 1; i < TIMEOUT; i++) {
      step();
    }
    assertEquals(before, sender.probe.journal().truncated());
    step();

    assertEquals(sender.machine.applied() - KEPT, sender.probe.journal().truncated());
  }

  /** No disk has room for all that is written while a snapshot is never finished. */
  @Test
  @Tag("slow")
  void theLogThatStaysForAReplicaHasABound() {
    stepsToMake = Integer.MAX_VALUE;
    long longest = 0;

    for (int i = 0; i < 2 * MANY; i++) {
      step();
      exchange(away);
      longest = Math.max(longest, sender.machine.applied() - sender.probe.journal().truncated());
    }

    assertTrue(longest > MANY, () -> "it stays for a while");
    assertTrue(longest * SMALL.size() <= 101_000 + KEPT * SMALL.size(), "slots: " + longest);
  }
}
