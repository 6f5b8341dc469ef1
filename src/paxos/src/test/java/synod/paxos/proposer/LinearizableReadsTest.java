package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.LinearizableReads.LeaderState;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/** Five replicas, of which 1 leads; a gateway at 4 asks, and one at 5. */
class LinearizableReadsTest {
  private static final ReplicaId GATEWAY = new ReplicaId(4);
  private static final ReplicaId OTHER = new ReplicaId(5);
  private static final Ballot BALLOT = ballot(3, 1);
  private static final int RETRANSMIT = 50;
  private static final int TIMEOUT = 20;
  private static final int DISTANT = 2;
  private static final ProposerSettings SETTINGS =
      new ProposerSettings(
          Probe.replicas(5),
          Quorums.majority(5),
          new Timing(100, 100, RETRANSMIT, 500, TIMEOUT, 0, DISTANT),
          new Sizes(4, 8, 16));

  private final Probe probe = new Probe(1);
  private long elapsed;
  private final NetworkDelay delay = new NetworkDelay(Clocks.by(() -> elapsed).source(), DISTANT);
  private final LinearizableReads reads =
      new LinearizableReads(
          SETTINGS, new QuorumSelector(Probe.replicas(5), 3, TIMEOUT), delay, confirmation -> {});

  @BeforeEach
  void theFirstHundredSlotsAreChosen() {
    reads.chosen(100, probe.outbox());
  }

  private static LeaderState idle(long lastProposed) {
    return at(lastProposed, 0);
  }

  private static LeaderState at(long lastProposed, long now) {
    return new LeaderState(BALLOT, lastProposed, false, now);
  }

  private static LeaderState busy(long lastProposed) {
    return new LeaderState(BALLOT, lastProposed, true, 0);
  }

  /** Returns whether one of them completed the confirmation. */
  private boolean confirm(long confirmation, int... acceptors) {
    boolean completed = false;
    for (int acceptor : acceptors) {
      completed |=
          reads.confirmed(new ReplicaId(acceptor), confirmation, idle(100), probe.outbox());
    }
    return completed;
  }

  /** The number of the confirmation that begins now. */
  private long serve(long lastProposed) {
    reads.serve(idle(lastProposed), probe.outbox());
    return probe.last(Message.Confirm.class).orElseThrow().number();
  }

  private void ride(long lastProposed) {
    reads.piggyback(busy(lastProposed), probe.outbox());
  }

  private List<Message.ReadIndex> chosen(long slot) {
    reads.chosen(slot, probe.outbox());
    return answers();
  }

  /** Those since the last time. */
  private List<Message.ReadIndex> answers() {
    return probe.only(Message.ReadIndex.class);
  }

  private static Message.ReadIndex index(long id, long slot) {
    return new Message.ReadIndex(id, slot);
  }

  // ---------------------------------------------------------------- confirmations

  @Test
  void oneConfirmationServesAllThatWaitedWhenItBegan() {
    reads.add(GATEWAY, 1);
    reads.add(GATEWAY, 2);
    long confirmation = serve(9);
    assertEquals(List.of(new Event.ReadRound(BALLOT, confirmation, 2)), probe.events());

    assertTrue(confirm(confirmation, 1, 2, 3));

    assertEquals(List.of(index(1, 9), index(2, 9)), answers());
  }

  @Test
  void aReadThatArrivesInAConfirmationWaitsForTheNext() {
    reads.add(GATEWAY, 1);
    long first = serve(9);
    reads.add(GATEWAY, 2);

    assertTrue(confirm(first, 1, 2, 3));
    assertEquals(List.of(index(1, 9)), answers());

    assertTrue(confirm(first + 1, 1, 2, 3));
    assertEquals(List.of(index(2, 100)), answers());
  }

  @Test
  void aNearQuorumGetsOneConfirmationAtATime() {
    reads.add(GATEWAY, 1);
    serve(9);
    reads.add(GATEWAY, 2);

    reads.serve(idle(9), probe.outbox());

    assertEquals(List.of(), probe.all());
  }

  @Test
  void anEarlierAndALaterConfirmationCountForNothing() {
    reads.add(GATEWAY, 1);
    long first = serve(9);
    confirm(first, 1, 2, 3);
    reads.add(GATEWAY, 2);
    long second = serve(9);

    assertFalse(confirm(first, 1, 2, 3));
    assertFalse(confirm(second + 1, 1, 2, 3));
    assertEquals(List.of(), answers());

    assertTrue(confirm(second, 1, 2, 3));
    assertEquals(List.of(index(2, 9)), answers());
  }

  @Test
  void aQuorumIsOfDifferentAcceptors() {
    reads.add(GATEWAY, 1);
    long confirmation = serve(9);

    assertFalse(confirm(confirmation, 1, 1, 1, 2));
    assertTrue(confirm(confirmation, 5));
  }

  @Test
  void aConfirmationThatIsCompleteIsNotCompletedAgain() {
    reads.add(GATEWAY, 1);
    long confirmation = serve(9);
    confirm(confirmation, 1, 2, 3);

    assertFalse(confirm(confirmation, 4, 5));
  }

  @Test
  void aConfirmationThatWasClearedIsNeverConfirmed() {
    reads.add(GATEWAY, 1);
    long confirmation = serve(9);
    reads.clear();

    assertFalse(confirm(confirmation, 1, 2, 3));
    assertEquals(List.of(), answers());
    reads.add(GATEWAY, 2);
    assertTrue(serve(9) > confirmation);
  }

  @Test
  void clearedReadsAreNotAnsweredByALaterConfirmation() {
    reads.add(GATEWAY, 1);
    serve(9);
    reads.add(GATEWAY, 2);
    reads.clear();
    reads.serve(idle(9), probe.outbox());
    assertEquals(List.of(), probe.all());

    reads.add(GATEWAY, 3);
    confirm(serve(9), 1, 2, 3);

    assertEquals(List.of(index(3, 9)), answers());
  }

  @Test
  void aConfirmationAsksAQuorumAndAllOnceItIsOverdue() {
    reads.add(GATEWAY, 1);
    reads.serve(idle(9), probe.outbox());
    assertEquals(3, probe.only(Message.Confirm.class).size());

    assertFalse(reads.isOverdue(at(9, TIMEOUT - 1)));
    assertTrue(reads.isOverdue(at(9, TIMEOUT)));
    reads.askAll(at(9, TIMEOUT), probe.outbox());

    assertEquals(5, probe.only(Message.Confirm.class).size());
  }

  @Test
  void isSentAgainOnceItsTimeHasPassed() {
    reads.askAgain(at(9, 100), probe.outbox());
    assertEquals(List.of(), probe.all());
    reads.add(GATEWAY, 1);
    long confirmation = serve(9);

    reads.askAgain(at(9, RETRANSMIT - 1), probe.outbox());
    assertEquals(List.of(), probe.all());
    reads.askAgain(at(9, RETRANSMIT), probe.outbox());
    assertEquals(
        new Message.Confirm(BALLOT, confirmation), probe.last(Message.Confirm.class).orElseThrow());

    reads.askAgain(at(9, 2 * RETRANSMIT - 1), probe.outbox());
    assertEquals(List.of(), probe.all());
  }

  @Test
  void pastItsBoundNoMoreReadsWaitUntilAConfirmationBegins() {
    for (int id = 1; id <= LinearizableReads.MAX_WAITING; id++) {
      assertTrue(reads.add(GATEWAY, id));
    }
    assertFalse(reads.add(GATEWAY, 0));

    long confirmation = serve(9);

    assertTrue(reads.add(GATEWAY, 0));
    confirm(confirmation, 1, 2, 3);
    assertEquals(LinearizableReads.MAX_WAITING, answers().size());
  }

  // ---------------------------------------------------------------- a distant quorum

  private void measure(long roundTripMs) {
    elapsed += roundTripMs;
    delay.slotChosen(elapsed - roundTripMs);
  }

  /** A read arrives. Returns the number of the confirmation that it begins. */
  private long read(long id, long lastProposed) {
    reads.add(GATEWAY, id);
    return serve(lastProposed);
  }

  @Test
  void aReadThatArrivesInAConfirmationBeginsTheNext() {
    measure(10);
    long first = read(1, 8);
    long second = read(2, 9);

    assertTrue(confirm(first, 1, 2, 3));
    assertEquals(List.of(index(1, 8)), answers());
    assertFalse(confirm(first, 4, 5));

    assertTrue(confirm(second, 1, 2, 3));
    assertEquals(List.of(index(2, 9)), answers());
  }

  @Test
  void anAnswerCountsForEarlierConfirmationsToo() {
    measure(10);
    long first = read(1, 9);
    long second = read(2, 9);
    long third = read(3, 9);

    assertFalse(confirm(third, 1, 2));
    assertFalse(confirm(first, 2));
    assertTrue(confirm(second, 3));

    assertEquals(List.of(index(1, 9), index(2, 9)), answers());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 16", "10, 80", "1000, 256"})
  void theRoundTripBoundsTheOpenConfirmations(long roundTripMs, int most) {
    measure(roundTripMs);

    for (int id = 1; id <= 300; id++) {
      reads.add(GATEWAY, id);
      reads.serve(idle(9), probe.outbox());
    }

    assertEquals(most, probe.last(Message.Confirm.class).orElseThrow().number());
  }

  @Test
  void laterConfirmationsDoNotHideThatTheOldestIsOverdue() {
    measure(10);
    read(1, 9);
    reads.add(GATEWAY, 2);
    reads.serve(at(9, TIMEOUT), probe.outbox());

    assertTrue(reads.isOverdue(at(9, TIMEOUT)));
  }

  @Test
  void anIndexIsNamedOnlyWhenItIsChosen() {
    measure(10);
    long confirmation = read(1, 101);
    reads.add(GATEWAY, 2);
    ride(102);

    assertTrue(confirm(confirmation, 1, 2, 3));

    assertEquals(List.of(), answers());
    assertEquals(List.of(index(1, 101)), chosen(101));
  }

  // ---------------------------------------------------------------- rides

  @Test
  void whileSlotsAreOpenNoConfirmationBegins() {
    reads.add(GATEWAY, 1);

    reads.serve(busy(9), probe.outbox());

    assertEquals(List.of(), probe.all());
  }

  @Test
  void aSlotServesThoseThatRideOnItOrOnOneBefore() {
    reads.add(GATEWAY, 1);
    ride(7);
    ride(8);
    reads.add(OTHER, 2);
    ride(9);

    assertEquals(List.of(), chosen(6));
    assertEquals(List.of(index(1, 7)), chosen(8));
    assertEquals(List.of(index(2, 9)), chosen(9));
    assertEquals(List.of(), chosen(9));
  }

  @Test
  void oneSlotServesAllAtOnce() {
    reads.add(GATEWAY, 1);
    ride(7);
    reads.add(OTHER, 2);
    ride(9);
    reads.chosen(10, probe.outbox());

    assertEquals(List.of(index(1, 7)), probe.said(4));
    assertEquals(List.of(index(2, 9)), probe.said(5));
  }

  @Test
  void noReadRidesOnceTheBallotIsOver() {
    reads.add(GATEWAY, 1);
    ride(7);
    reads.clear();

    assertEquals(List.of(), chosen(7));
  }
}
