package synod.paxos.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/** A follower of a leader whose first accept is for slot 10. */
class ProgressTest {
  private static final Batch BATCH = batch("a");
  private static final ReplicaId PEER = new ReplicaId(2);

  private final ProgressTracker tracker = new ProgressTracker(LinkView.UNLIMITED);
  private final Progress progress = tracker.of(PEER);

  @BeforeEach
  void lead() {
    tracker.lead(ballot(2, 1), List.of(PEER), 10);
  }

  private void accepts(long first, long last) {
    LongStream.rangeClosed(first, last).forEach(progress::sentAccept);
  }

  private void page(int slots) {
    progress.sentPage(Collections.nCopies(slots, BATCH), 0);
  }

  @Test
  void aFollowerThatGetsEachAcceptIsOwedNothing() {
    accepts(10, 12);

    assertEquals(13, progress.next());
    assertEquals(0, progress.owed(14, 0));
    assertTrue(progress.takesAccepts());
  }

  @Test
  void afterAWithheldAcceptItGetsTheLogAndThenAcceptsAgain() {
    progress.withheldAccept();
    assertEquals(3, progress.owed(12, 0));
    assertFalse(progress.takesAccepts());

    page(3);

    assertEquals(0, progress.owed(12, 0));
    assertTrue(progress.takesAccepts());
  }

  @Test
  void getsTheSlotsThatWereOpenWhenItCaughtUp() {
    accepts(12, 13);

    assertEquals(2, progress.owed(13, 0));
    page(2);
    assertEquals(14, progress.next());
  }

  @Test
  void aNeededFollowerGetsAcceptsWhileItCatchesUpAndNoSecondCopyOfThem() {
    progress.withheldAccept();
    progress.setNeeded(true);
    assertTrue(progress.takesAccepts());
    accepts(15, 17);
    page(2);

    progress.lost(10);

    assertEquals(5, progress.owed(17, 0));
    page(5);
    assertEquals(18, progress.next());
  }

  @Test
  void aFollowerThatLaggedBeforeTheBallotGetsOnlyTheEarlierSlots() {
    accepts(10, 12);

    progress.fetched(4, 0);

    assertEquals(6, progress.owed(12, 0));
    page(6);
    assertEquals(13, progress.next());
  }

  @Test
  void aFetchOfASlotInFlightMovesNothing() {
    accepts(10, 12);
    long question = progress.question();

    progress.fetched(11, 0);

    assertEquals(13, progress.next());
    assertEquals(question, progress.question());
    assertTrue(progress.takesAccepts());
  }

  @Test
  void aLossMovesTheCursorBackAndOutdatesTheQuestion() {
    accepts(10, 12);
    long question = progress.question();

    progress.lost(11);

    assertEquals(2, progress.owed(12, 0));
    assertNotEquals(question, progress.question());
  }

  @Test
  void aFetchAcknowledgesWholePages() {
    progress.fetched(1, 0);
    page(2);
    page(2);

    assertEquals(0, progress.fetched(2, 0));
    assertEquals(2L * BATCH.size(), progress.fetched(4, 0));
    assertEquals(0, progress.fetched(4, 0));
  }

  /** The fetch is before, at or beyond the cursor. */
  @ParameterizedTest
  @ValueSource(longs = {8, 11, 12, 15})
  void getsNothingBesideASnapshotAndTheLogAfterIt(long from) {
    accepts(10, 11);
    progress.takesSnapshot();
    assertEquals(0, progress.owed(20, 0));
    assertFalse(progress.takesAccepts());

    progress.fetched(from, 0);

    assertEquals(from, progress.next());
    assertEquals(21 - from, progress.owed(20, 0));
  }

  @Test
  void countsOnlyTheVotesForTheCurrentBallot() {
    tracker.accepted(PEER, new Message.Accepted(ballot(1, 1), 10));
    assertFalse(progress.hasAccepted(10));
    tracker.accepted(PEER, new Message.Accepted(ballot(2, 1), 10));
    assertTrue(progress.hasAccepted(10));

    tracker.lead(ballot(3, 1), List.of(PEER), 10);

    assertFalse(progress.hasAccepted(10));
  }
}
