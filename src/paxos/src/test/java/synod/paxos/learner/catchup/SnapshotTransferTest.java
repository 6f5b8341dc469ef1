package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Learner;

/** A snapshot on its way from one learner to another. */
class SnapshotTransferTest {
  private static final Learner.Settings SETTINGS =
      new Learner.Settings(
          Probe.replicas(3), Quorums.majority(3), 4, 100, Learner.Settings.Retain.ALL);

  private final TestLearner old = new TestLearner(1, SETTINGS);
  private final TestLearner late = new TestLearner(2, SETTINGS);

  /** Delivers messages between the two until there are none, at most so many. */
  private int exchange(int most) {
    int handed = 0;
    boolean any = true;
    while (any && handed < most) {
      any = false;
      for (TestLearner from : List.of(late, old)) {
        TestLearner to = from == late ? old : late;
        for (Message message : from.probe.said(to.id)) {
          if (handed < most) {
            to.hear(from, message);
            handed++;
            any = true;
          }
        }
      }
    }
    return handed;
  }

  private void give(int slots) {
    old.apply(slots, "x".repeat(30_000));
    old.truncate();
  }

  private void fetch() {
    old.machine.snapshots().make();
    Snapshot made = old.machine.snapshots().newest().orElseThrow();
    late.hear(old, new Message.SnapshotOffer(made));
  }

  @Test
  void aFetchOfTruncatedSlotsHasASnapshotMadeAndOffered() {
    give(3);
    old.probe.all();

    old.hear(late, new Message.Fetch(1));
    List<Message> first = old.probe.said(2);
    old.hear(late, new Message.Fetch(1));

    Snapshot made = old.machine.snapshots().newest().orElseThrow();
    assertEquals(List.of(), first);
    assertEquals(List.of(new Message.SnapshotOffer(made)), old.probe.said(2));
  }

  @Test
  void aSnapshotFromBeforeTheTruncatedPrefixIsNotOffered() {
    give(3);
    old.machine.snapshots().make();
    give(2);
    old.probe.all();

    old.hear(late, new Message.Fetch(1));

    assertEquals(List.of(), old.probe.said(2));
    assertEquals(5, old.machine.snapshots().newest().orElseThrow().slot());
  }

  @Test
  void bringsAReplicaBehindTheLogToTheSameState() {
    give(40);

    fetch();
    exchange(Integer.MAX_VALUE);
    late.pass(10);

    assertEquals(40, late.machine.applied());
    assertEquals(old.machine.batches(), late.machine.batches());
    assertEquals(40, late.probe.journal().truncated());
    List<Message> said = late.probe.said(2);
    assertTrue(late.probe.events().contains(new Event.SnapshotInstalled(40, 40 * 30_033)));
    assertTrue(said.contains(new Message.Applied(40, List.of())), said::toString);
  }

  /** In each round trip the sender answers all that it has been asked. */
  private int roundTrips(long msEach) {
    int trips = 0;
    for (; late.machine.applied() == 0; trips++) {
      late.probe.said(old.id).forEach(asked -> old.hear(late, asked));
      old.probe.said(late.id).forEach(piece -> late.hear(old, piece));
      late.pass(msEach);
    }
    return trips;
  }

  @Test
  void doublesItsRequestsInEachRoundTripWhileTheyAreAnswered() {
    give(400);
    fetch();

    assertEquals(7, roundTrips(0));
  }

  @Test
  void asksForFewPiecesAtATimeOnASlowLink() {
    give(400);
    fetch();
    Deque<Message> queue = new ArrayDeque<>();

    for (int i = 0; i < 50; i++) {
      queue.addAll(asked(old.id));
      assertTrue(queue.size() <= 5, "pieces in flight: " + queue.size());
      late.pass(90);
      old.hear(late, queue.remove());
      old.probe.said(late.id).forEach(piece -> late.hear(old, piece));
    }

    assertEquals(50L * SnapshotSender.PIECE_BYTES, late.machine.snapshots().received());
  }

  @Test
  void appliesNoSlotWhileTheSnapshotIsLoadedAndHoldsThePeersLog() {
    give(3);
    late.machine.loads(false);
    fetch();
    exchange(Integer.MAX_VALUE);
    late.pass(10);

    late.restart();
    late.hear(old, new Message.Learned(1, old.machine.batches().subList(0, 1), 3));
    late.hear(old, new Message.Proposed(ballot(1, 1), 1, old.machine.batches().get(0), 1));
    late.probe.all();
    late.pass(100);
    assertEquals(0, late.machine.applied());
    assertEquals(1, late.probe.only(Message.FetchSnapshot.class).size());

    late.machine.loads(true);
    late.pass(10);
    assertEquals(old.machine.batches(), late.machine.batches());
  }

  @Test
  void goesOnWithSlotsFromThere() {
    give(3);
    fetch();
    exchange(Integer.MAX_VALUE);
    late.pass(10);
    old.apply(2, "y");
    late.hear(old, new Message.Chosen(ballot(1, 1), 5));

    for (int i = 0; i < 3; i++) {
      late.pass(100);
      exchange(Integer.MAX_VALUE);
    }

    assertEquals(5, late.machine.applied());
  }

  @Test
  void aLostPieceIsAskedForAgain() {
    give(40);
    fetch();
    exchange(5);
    long received = late.machine.snapshots().received();
    old.probe.all();
    late.probe.all();

    late.pass(100);
    exchange(Integer.MAX_VALUE);
    late.pass(10);

    assertTrue(received > 0 && received < 40 * 30_012, "a part: " + received);
    assertEquals(40, late.machine.applied());
  }

  /** While its disk is busy, a receiver has no room for more. */
  @Test
  void aPieceThatIsNotTakenIsNotAskedForAtOnce() {
    give(40);
    fetch();
    exchange(5);
    late.machine.snapshots().takePieces(false);

    assertTrue(exchange(1_000) < 5, "asks as fast as it is answered");

    late.machine.snapshots().takePieces(true);
    late.pass(100);
    exchange(Integer.MAX_VALUE);
    late.pass(10);
    assertEquals(40, late.machine.applied());
  }

  @Test
  void piecesWaitForABusyDiskAndNoneIsSentTwice() {
    give(40);
    fetch();
    late.machine.snapshots().takePieces(false);
    List<Message> requests = new ArrayList<>();

    for (int tick = 0; tick < 100 && late.machine.applied() == 0; tick++) {
      late.machine.snapshots().takePieces(tick >= 50);
      List<Message> asked = asked(old.id);
      requests.addAll(asked);
      assertTrue(tick >= 50 || requests.size() <= 3, "the pieces in memory are bounded");
      asked.forEach(request -> old.hear(late, request));
      old.probe.said(late.id).forEach(piece -> late.hear(old, piece));
      late.pass(10);
    }

    assertEquals(40, late.machine.applied());
    assertEquals(requests.stream().distinct().toList(), requests);
  }

  @Test
  void aSlowPieceIsNotAskedForAgain() {
    givenTheFirstHalf();
    late.links.receiving.add(1);

    assertEquals(List.of(), askedInTicks(20));
    assertTrue(late.machine.snapshots().incoming().isPresent());
  }

  @Test
  void tellsTheLeaderOfASnapshotThatAnotherReplicaSends() {
    givenTheFirstHalf();
    late.links.receiving.add(1);

    for (int i = 0; i < 2; i++) {
      hear(3, new Message.Chosen(ballot(1, 3), 20));
      late.pass(50);
    }

    assertEquals(List.of(new Message.FetchSnapshot(EIGHT, EIGHT.bytes())), asked(3));
  }

  @Test
  void aCrashOfEitherLearnerCostsNoPieceThatIsHere() {
    give(40);
    fetch();
    exchange(5);
    long received = late.machine.snapshots().received();
    old.probe.all();
    late.probe.all();

    late.restart();
    old.restart();
    late.probe.all();
    late.pass(100);
    List<Message> asked = late.probe.said(3);
    late.pass(100);
    exchange(Integer.MAX_VALUE);
    late.pass(10);

    Snapshot made = old.machine.snapshots().newest().orElseThrow();
    assertTrue(received > 0, "a part");
    assertTrue(late.probe.events().contains(new Event.SnapshotResumed(made, received)));
    assertTrue(asked.contains(new Message.FetchSnapshot(made, received)), asked::toString);
    assertEquals(40, late.machine.applied());
  }

  @Test
  void anotherSnapshotIsTakenWhenNoReplicaHasTheFirst() {
    give(40);
    fetch();
    exchange(5);
    old.probe.all();
    late.probe.all();
    old.apply(10, "z");
    old.truncate();
    old.machine.snapshots().make();

    for (int i = 0; i < 40; i++) {
      late.pass(100);
      late.probe.said(3);
      exchange(Integer.MAX_VALUE);
    }

    assertEquals(50, late.machine.applied());
    assertEquals(old.machine.batches(), late.machine.batches());
  }

  @Test
  void aSnapshotThatNoReplicaHasIsAbandonedAtOnce() {
    Snapshot snapshot = new Snapshot(9, 1, 8);
    late.hear(old, new Message.SnapshotOffer(snapshot));
    Message.SnapshotPiece none = new Message.SnapshotPiece(snapshot, 0, Bytes.EMPTY);

    late.hear(old, none);
    late.pass(1);
    boolean askedTheOther =
        late.probe.said(3).stream().anyMatch(Message.FetchSnapshot.class::isInstance);
    late.hear(old, none);
    boolean kept = late.machine.snapshots().incoming().isPresent();
    late.hear(3, none);

    assertTrue(askedTheOther);
    assertTrue(kept, "one says it twice");
    assertTrue(late.machine.snapshots().incoming().isEmpty());
  }

  @Test
  void aDamagedOneReplacesNothing() {
    give(2);
    old.machine.snapshots().make();
    Snapshot sound = old.machine.snapshots().newest().orElseThrow();
    Snapshot damaged = new Snapshot(sound.slot(), sound.id() + 1, sound.bytes());

    late.hear(old, new Message.SnapshotOffer(damaged));
    byte[] zeros = new byte[(int) damaged.bytes()];
    late.hear(old, new Message.SnapshotPiece(damaged, 0, Bytes.of(zeros)));
    late.pass(10);

    late.probe.all();
    assertEquals(0, late.machine.applied());
    assertTrue(late.probe.events().contains(new Event.SnapshotDamaged(damaged)));
    assertTrue(late.machine.snapshots().incoming().isEmpty());
  }

  @Test
  void anOlderStateIsNotTaken() {
    late.apply(7, "a");

    late.hear(old, new Message.SnapshotOffer(new Snapshot(7, 1, 10)));

    assertEquals(List.of(), late.probe.only(Message.FetchSnapshot.class));
  }

  @Test
  void aPieceThatComesTwiceCountsOnce() {
    Snapshot snapshot = new Snapshot(9, 1, 8);
    late.hear(old, new Message.SnapshotOffer(snapshot));

    late.hear(old, new Message.SnapshotPiece(snapshot, 0, Bytes.utf8("four")));
    late.hear(old, new Message.SnapshotPiece(snapshot, 0, Bytes.utf8("four")));
    late.hear(old, new Message.SnapshotPiece(snapshot, 6, Bytes.utf8("12")));

    assertEquals(4, late.machine.snapshots().received());
  }

  @Test
  void anotherOfferDoesNotReplaceASlowTransfer() {
    Snapshot first = new Snapshot(9, 1, 8);
    late.hear(old, new Message.SnapshotOffer(first));
    late.hear(old, new Message.SnapshotPiece(first, 0, Bytes.utf8("four")));
    late.pass(100);
    late.probe.all();

    late.hear(old, new Message.SnapshotOffer(new Snapshot(12, 2, 20)));

    assertEquals(4, late.machine.snapshots().received());
    assertEquals(first, late.machine.snapshots().incoming().orElseThrow());
    assertEquals(List.of(), asked(1), "the offer is not followed");
  }

  @Test
  void anotherOfferDoesNotDisturbOneThatMoves() {
    Snapshot first = new Snapshot(9, 1, 8);
    late.hear(old, new Message.SnapshotOffer(first));
    late.hear(old, new Message.SnapshotPiece(first, 0, Bytes.utf8("four")));

    late.hear(old, new Message.SnapshotOffer(new Snapshot(12, 2, 20)));

    assertEquals(4, late.machine.snapshots().received());
    assertEquals(first, late.machine.snapshots().incoming().orElseThrow());
  }

  @Test
  void theSenderOfTheSnapshotIsAskedForTheSlotsAfterIt() {
    give(30);
    fetch();
    exchange(1_000);
    Batch next = batch("next");
    old.apply(next);

    late.pass(100);
    exchange(1_000);

    assertEquals(31, late.machine.applied());
  }

  @Test
  void whileTheStateIsCheckedItsSenderIsToldThatItIsWanted() {
    give(30);
    late.machine.checkForEver();
    fetch();
    exchange(1_000);

    late.pass(100);

    assertEquals(1, late.probe.only(Message.FetchSnapshot.class).size());
  }

  // ---------------------------------------------------------------- choice of snapshot and sender

  private static final Snapshot EIGHT = new Snapshot(9, 1, 8);

  /** The requests for a piece to that replica since the last call. */
  private List<Message> asked(int of) {
    return late.probe.said(of).stream().filter(Message.FetchSnapshot.class::isInstance).toList();
  }

  private void hear(int from, Message.ToLearner message) {
    late.hear(from, message);
  }

  private void givenTheFirstHalf() {
    hear(1, new Message.SnapshotOffer(EIGHT));
    hear(1, new Message.SnapshotPiece(EIGHT, 0, Bytes.utf8("four")));
    late.probe.all();
  }

  /** The replicas that it asks in the next ticks, while none answers. */
  private List<Integer> askedInTicks(int ticks) {
    List<Integer> asked = new ArrayList<>();
    for (int i = 0; i < ticks; i++) {
      late.pass(100);
      asked(1).forEach(any -> asked.add(1));
      asked(3).forEach(any -> asked.add(3));
    }
    return asked;
  }

  @Test
  void theSenderIsAskedTwiceMoreAndThenAllInTurn() {
    givenTheFirstHalf();

    assertEquals(List.of(1, 1, 3, 1, 3, 1), askedInTicks(6));
  }

  @Test
  void isGivenUpAtTheFourthRoundWithoutAnAnswer() {
    givenTheFirstHalf();

    assertEquals(9, askedInTicks(9).size());
    assertTrue(late.machine.snapshots().incoming().isPresent());
    late.pass(100);

    late.probe.all();
    assertTrue(late.machine.snapshots().incoming().isEmpty());
    assertTrue(late.probe.events().contains(new Event.SnapshotAbandoned(EIGHT)));
    assertTrue(late.probe.events().contains(new Event.SnapshotBegun(EIGHT, new ReplicaId(1))));
  }

  @Test
  void aSenderThatHasItNoMoreIsNotAskedAgain() {
    givenTheFirstHalf();

    hear(1, new Message.SnapshotPiece(EIGHT, 4, Bytes.EMPTY));

    assertEquals(List.of(3), askedInTicks(1));
  }

  @Test
  void aSenderStaysTheSenderThoughAnotherHasNone() {
    givenTheFirstHalf();

    hear(3, new Message.SnapshotPiece(EIGHT, 4, Bytes.EMPTY));

    assertEquals(List.of(1), askedInTicks(1));
  }

  /** A replica that had none may have it by now: that all have none is found out anew. */
  @Test
  void aReplicaWithoutTheSnapshotIsAskedAgainOnceAPieceHasArrived() {
    hear(1, new Message.SnapshotOffer(EIGHT));
    hear(3, new Message.SnapshotPiece(EIGHT, 0, Bytes.EMPTY));
    hear(1, new Message.SnapshotPiece(EIGHT, 0, Bytes.utf8("four")));

    hear(1, new Message.SnapshotPiece(EIGHT, 4, Bytes.EMPTY));

    assertEquals(4, late.machine.snapshots().received());
  }

  @Test
  void aReplicaWithoutAnAbandonedSnapshotMayHaveTheNext() {
    hear(1, new Message.SnapshotOffer(EIGHT));
    for (int peer : List.of(1, 3)) {
      hear(peer, new Message.SnapshotPiece(EIGHT, 0, Bytes.EMPTY));
    }
    hear(1, new Message.SnapshotOffer(EIGHT));

    hear(3, new Message.SnapshotPiece(EIGHT, 0, Bytes.EMPTY));

    assertTrue(late.machine.snapshots().incoming().isPresent());
  }

  /** The same one, offered by another: while it moves, when it is stuck, when all of it is here. */
  @Test
  void theSameOfferIsFollowedOnlyIfNoReplicaAnswers() {
    givenTheFirstHalf();
    hear(3, new Message.SnapshotOffer(EIGHT));
    assertEquals(List.of(), asked(3));

    late.pass(100);
    hear(3, new Message.SnapshotOffer(EIGHT));
    assertEquals(List.of(new Message.FetchSnapshot(EIGHT, 4)), asked(3));

    late.machine.checkForEver();
    hear(3, new Message.SnapshotPiece(EIGHT, 4, Bytes.utf8("more")));
    hear(3, new Message.SnapshotOffer(EIGHT));
    assertEquals(List.of(), asked(3));
  }

  /** Caught up by slots meanwhile: to the slot before, to the very slot, beyond it. */
  @Test
  void isGivenUpOnceTheSlotsHaveGotAsFar() {
    givenTheFirstHalf();
    late.apply(8, "a");
    late.pass(10);
    assertTrue(late.machine.snapshots().incoming().isPresent());

    late.apply(1, "a");
    late.pass(10);

    assertTrue(late.machine.snapshots().incoming().isEmpty());
  }

  @Test
  void nothingIsSaidToBeAppliedWhileItComes() {
    givenTheFirstHalf();

    late.pass(10);

    assertEquals(List.of(), late.probe.said(2));
  }

  @Test
  void slotsHeldAfterTheSnapshotAreAppliedWithIt() {
    give(3);
    fetch();
    exchange(Integer.MAX_VALUE);
    hear(2, new Message.Journaled(ballot(1, 1), 4, batch("next"), 4));

    late.pass(10);

    assertEquals(4, late.machine.applied());
  }

  // ---------------------------------------------------------------- snapshots on demand

  /** Making one takes long. The disk may have had no room, so it is tried again after a while. */
  @Test
  void oneIsMadeForAllThatAskUnlessNoneComes() {
    give(3);
    old.machine.snapshots().holdMaking();

    old.hear(late, new Message.Fetch(1));
    old.hear(late, new Message.Fetch(3));
    old.pass(1_999);
    old.hear(late, new Message.Fetch(1));
    assertEquals(1, old.machine.snapshots().begun());

    old.pass(1);
    old.hear(late, new Message.Fetch(1));
    assertEquals(2, old.machine.snapshots().begun());
  }

  @Test
  void anotherIsMadeAtOnceIfTheLogHasLeftTheLastBehind() {
    give(3);
    old.hear(late, new Message.Fetch(1));
    give(3);

    old.hear(late, new Message.Fetch(1));

    assertEquals(6, old.machine.snapshots().newest().orElseThrow().slot());
  }
}
