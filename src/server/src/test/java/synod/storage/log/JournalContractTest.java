package synod.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;

/** The contract of {@link Journal}, on disk and in memory. */
abstract class JournalContractTest {
  static final Ballot B1 = new Ballot(1, new ReplicaId(2));
  static final Ballot B2 = new Ballot(2, new ReplicaId(1));

  abstract Journal journal();

  /** The journal as a new process finds it after a crash. */
  abstract Journal afterCrash();

  static Acceptance acceptance(long slot, Ballot ballot, String commands) {
    return new Acceptance(slot, ballot, new Batch(slot * 10, Bytes.utf8(commands)));
  }

  @Test
  void isEmptyAtFirst() {
    assertEquals(Ballot.NONE, journal().promised());
    assertEquals(Ballot.NONE, journal().ownBallot());
    assertEquals(Optional.empty(), journal().accepted(1));
    assertEquals(List.of(), journal().accepted(1, 1_000));
  }

  @Test
  void returnsRecordsBeforeTheyAreSynced() {
    journal().promise(B1);
    journal().makeBallot(B2);
    journal().accept(acceptance(1, B1, "a"));

    assertEquals(B1, journal().promised());
    assertEquals(B2, journal().ownBallot());
    assertEquals(Optional.of(acceptance(1, B1, "a")), journal().accepted(1));
  }

  /** The slots cross 2^31, and many pages of the index of the log on disk. */
  @Test
  void findsTheLastAcceptanceOfEachSlotAmongGapsAndTruncations() {
    SplittableRandom random = new SplittableRandom(1);
    TreeMap<Long, Acceptance> expected = new TreeMap<>();
    long truncated = Integer.MAX_VALUE - 1_000;
    for (int round = 1; round <= 20; round++) {
      for (int i = 0; i < 100; i++) {
        long slot = truncated + 1 + random.nextInt(i % 20 == 0 ? 10_000 : 400);
        Ballot ballot = new Ballot(round, new ReplicaId(1));
        expected.put(slot, acceptance(slot, ballot, round + " " + i));
        journal().accept(expected.get(slot));
      }
      truncated += 1 + random.nextInt(200);
      journal().install(truncated);
      expected.headMap(truncated, true).clear();
      for (long from : List.of(1L, truncated + random.nextInt(500))) {
        assertEquals(
            List.copyOf(expected.tailMap(from).values()), journal().accepted(from, 1_000_000));
      }
      journal().sync();
    }
  }

  @Test
  void keepsSyncedRecordsInACrash() {
    journal().promise(B1);
    journal().makeBallot(B2);
    journal().accept(acceptance(1, B1, "a"));
    journal().accept(acceptance(2, B2, ""));
    journal().sync();

    Journal then = afterCrash();

    assertEquals(B1, then.promised());
    assertEquals(B2, then.ownBallot());
    assertEquals(
        List.of(acceptance(1, B1, "a"), acceptance(2, B2, "")), then.accepted(1, 1_000_000));
  }

  @Test
  void losesUnsyncedRecordsInACrash() {
    journal().promise(B1);
    journal().accept(acceptance(1, B1, "a"));
    journal().sync();
    journal().promise(B2);
    journal().accept(acceptance(1, B2, "b"));
    journal().accept(acceptance(2, B2, "c"));

    Journal then = afterCrash();

    assertEquals(B1, then.promised());
    assertEquals(List.of(acceptance(1, B1, "a")), then.accepted(1, 1_000_000));
  }

  @Test
  void returnsTheLastAcceptanceOfASlot() {
    journal().accept(acceptance(1, B1, "a"));
    journal().accept(acceptance(1, B2, "b"));

    assertEquals(Optional.of(acceptance(1, B2, "b")), journal().accepted(1));
  }

  @Test
  void aPageIsInSlotOrderWithoutTheGaps() {
    for (long slot : new long[] {256, 3, 1, 70_000, 255}) {
      journal().accept(acceptance(slot, B1, "x"));
    }

    List<Acceptance> page = journal().accepted(2, 1_000_000);

    assertEquals(List.of(3L, 255L, 256L, 70_000L), page.stream().map(Acceptance::slot).toList());
  }

  @Test
  void aPageHoldsAtLeastOneAcceptance() {
    Stream.of(1, 2, 3).forEach(slot -> journal().accept(acceptance(slot, B1, "x".repeat(100))));
    int size = acceptance(1, B1, "x".repeat(100)).size();

    assertEquals(1, journal().accepted(1, 0).size());
    assertEquals(1, journal().accepted(1, 2 * size - 1).size());
    assertEquals(2, journal().accepted(1, 2 * size).size());
    assertEquals(1, journal().accepted(3, 2 * size).size());
    assertEquals(0, journal().accepted(4, 2 * size).size());
  }

  @Test
  void promiseAndOwnBallotNeverFall() {
    journal().promise(B2);
    journal().makeBallot(B2);

    assertThrows(Invariant.Violation.class, () -> journal().promise(B1));
    assertThrows(Invariant.Violation.class, () -> journal().makeBallot(B1));
  }

  /** Accepts and applies slots up to this one. */
  private void apply(long slots) {
    for (long slot = journal().applied() + 1; slot <= slots; slot++) {
      journal().accept(acceptance(slot, B1, "x"));
      journal().apply(slot);
    }
  }

  private static Batch batch(String commands) {
    return acceptance(1, B1, commands).batch();
  }

  @Test
  void truncatedSlotsAreGoneAndCountAsAccepted() {
    apply(3);
    journal().truncate(2);
    journal().truncate(1);
    assertEquals(2, journal().truncated());
    assertEquals(3, journal().highest());
    assertEquals(Optional.empty(), journal().accepted(2));
    assertEquals(List.of(acceptance(3, B1, "x")), journal().accepted(1, 1_000));
    assertEquals(List.of(), journal().applied(2, 1_000));
    assertEquals(1, journal().applied(3, 1_000).size());
  }

  @Test
  void truncatesOnlyAppliedSlots() {
    apply(2);
    journal().accept(acceptance(3, B1, "x"));

    assertThrows(Invariant.Violation.class, () -> journal().truncate(3));
  }

  /** The batch that was chosen differs from the one that this acceptor holds. */
  @Test
  void neverTakesAnAcceptedSlotForAnAppliedOne() {
    journal().accept(acceptance(1, B1, "only accepted"));
    journal().learn(1, batch("chosen"));
    journal().apply(1);
    journal().accept(acceptance(2, B1, "only accepted"));
    journal().sync();

    for (Journal now : List.of(journal(), afterCrash())) {
      assertEquals(1, now.applied());
      assertEquals(List.of(batch("chosen")), now.applied(1, 1_000));
      assertEquals(List.of(), now.applied(2, 1_000));
      assertEquals(Optional.of(acceptance(1, B1, "only accepted")), now.accepted(1));
    }
  }

  /** The state of slot 10 came from a peer. The log has none of the slots before. */
  @Test
  void installingAStateRemovesAllSlotsBeforeIt() {
    journal().accept(acceptance(3, B1, "only accepted"));
    journal().install(10);

    assertEquals(10, journal().applied());
    assertEquals(10, journal().truncated());
    assertEquals(Optional.empty(), journal().accepted(3));
    assertEquals(List.of(), journal().applied(3, 1_000));
  }

  @Test
  void aPageOfAppliedBatchesHoldsAtLeastOne() {
    apply(3);
    int size = batch("x").size();

    assertEquals(1, journal().applied(1, 0).size());
    assertEquals(2, journal().applied(1, 2 * size + 10).size());
    assertEquals(List.of(), journal().applied(4, 1_000));
  }

  @Test
  void keepsTruncationAndMetIncarnationsInACrash() {
    apply(3);
    journal().truncate(2);
    journal().meet(new ReplicaId(1), new Incarnation(5, 1));
    journal().meet(new ReplicaId(1), new Incarnation(6, 2));
    journal().meet(new ReplicaId(300), new Incarnation(7, 3));
    journal().sync();

    Journal then = afterCrash();

    assertEquals(2, then.truncated());
    assertEquals(3, then.highest());
    assertEquals(Optional.of(new Incarnation(6, 2)), then.met(new ReplicaId(1)));
    assertEquals(Optional.of(new Incarnation(7, 3)), then.met(new ReplicaId(300)));
    assertEquals(Optional.empty(), then.met(new ReplicaId(2)));
  }

  @Test
  void keepsTheHighestSlotAfterItsTruncation() {
    apply(9);
    journal().truncate(9);
    journal().sync();

    assertEquals(9, afterCrash().highest());
  }

  @Test
  void keepsTheStatusAndReopensAVoterAsReturning() {
    for (DiskStatus status :
        List.of(
            DiskStatus.of(DiskStatus.Kind.QUARANTINED),
            DiskStatus.repairing(B2, 70),
            DiskStatus.of(DiskStatus.Kind.FRESH))) {
      journal().setDiskStatus(status);
      assertEquals(status, journal().diskStatus());
    }
    journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));

    assertEquals(DiskStatus.of(DiskStatus.Kind.RETURNING), afterCrash().diskStatus());
  }

  @Test
  void aRepairedAcceptorPromisesItsBounds() {
    journal().promise(B1);
    journal().accept(acceptance(5, B1, "x"));
    journal().setDiskStatus(DiskStatus.repairing(B2, 70));
    journal().install(70);

    journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));

    for (Journal now : List.of(journal(), afterCrash())) {
      assertEquals(B2, now.promised());
      assertEquals(B2, now.ownBallot());
      assertEquals(70, now.truncated());
      assertEquals(70, now.highest());
      assertEquals(List.of(), now.accepted(1, 1_000));
    }
  }

  @Test
  void readmissionLowersNeitherBallotNorSlot() {
    Ballot b3 = B2.next(new ReplicaId(1));
    journal().promise(B2);
    journal().makeBallot(b3);
    journal().install(80);
    journal().setDiskStatus(DiskStatus.repairing(B1.next(new ReplicaId(5)), 70));

    journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));

    assertEquals(b3, journal().ownBallot());
    assertEquals(80, journal().truncated());
  }
}
