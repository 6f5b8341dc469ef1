package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.base.Bytes;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;
import synod.paxos.time.LogClock;

class ProposerTest {
  private static final ProposerSettings SETTINGS =
      new ProposerSettings(
          Probe.replicas(3), Quorums.majority(3), new Timing(100, 50, 500), new Sizes(2, 8, 16));

  private final Probe probe = new Probe(1);
  private long elapsed;
  private final LogClock clock = Clocks.by(() -> elapsed);
  private Proposer proposer = new Proposer(probe.journal(), SETTINGS, Clocks.standing());

  /** How far a leadership has got. */
  enum Stage {
    IDLE,
    PREPARING,
    RECOVERING,
    LEADING
  }

  private Ballot given(Stage stage) {
    if (stage != Stage.IDLE) {
      lead(0);
    }
    Ballot ballot = probe.journal().ownBallot();
    if (stage == Stage.RECOVERING || stage == Stage.LEADING) {
      promise(1, ballot);
      promise(2, ballot);
    }
    if (stage == Stage.LEADING) {
      probe.tell(proposer, 1, Probe.slotChosen(ballot, 1));
    }
    probe.all();
    return ballot;
  }

  private void lead(long above) {
    probe.tell(proposer, 1, new Message.Lead(above, 0));
  }

  private void promise(int acceptor, Ballot ballot) {
    probe.tell(proposer, acceptor, new Message.Promise(ballot, 1, List.of(), 0, 0, 0));
  }

  private void aReadComesWhileASlotIsOpen() {
    submit("a");
    probe.tell(proposer, 3, new Message.Read(1));
  }

  private void submit(String commands) {
    probe.tell(proposer, 3, new Message.Submit(Bytes.utf8(commands)));
  }

  // ---------------------------------------------------------------- ballots

  @Test
  void neverReusesABallotInAnotherIncarnation() {
    Ballot last = Ballot.NONE;
    for (int incarnation = 0; incarnation < 5; incarnation++) {
      proposer = new Proposer(probe.journal(), SETTINGS, Clocks.standing());
      lead(0);
      Ballot made = probe.last(Message.Prepare.class).orElseThrow().ballot();
      assertTrue(made.isAbove(last));
      assertEquals(made, probe.journal().ownBallot());
      last = made;
    }
  }

  @Test
  void makesABallotAboveAllThatItKnows() {
    probe.journal().promise(ballot(7, 2));
    proposer = new Proposer(probe.journal(), SETTINGS, Clocks.standing());
    lead(3);
    assertEquals(ballot(8, 1), probe.journal().ownBallot());

    probe.tell(proposer, 2, new Message.Rejected(ballot(8, 1), ballot(20, 3)));
    probe.tell(proposer, 3, new Message.Rejected(ballot(8, 1), ballot(20, 3)));
    lead(3);
    assertEquals(ballot(21, 1), probe.journal().ownBallot());

    lead(30);
    assertEquals(ballot(31, 1), probe.journal().ownBallot());
  }

  /** The round asked for is below, at, or above that of the ballot at hand. */
  @ParameterizedTest
  @EnumSource(Stage.class)
  void makesAnotherBallotOnlyIfTheOneAtHandIsTooLow(Stage stage) {
    Ballot ballot = given(stage);
    for (long above = ballot.round() - 1; above <= ballot.round() + 1; above++) {
      Ballot before = probe.journal().ownBallot();
      lead(Math.max(0, above));
      boolean satisfied = stage != Stage.IDLE && before.round() > above;
      if (stage != Stage.IDLE) {
        assertEquals(satisfied, probe.journal().ownBallot().equals(before));
      }
      assertTrue(probe.journal().ownBallot().round() > above);
    }
  }

  // ---------------------------------------------------------------- the end of a leadership

  /** Of the own ballot, in any stage; of an earlier one a rejection is only remembered. */
  @ParameterizedTest
  @EnumSource(Stage.class)
  void standsDownWhenSoManyRejectItsOwnBallotThatNoQuorumIsLeft(Stage stage) {
    Ballot ballot = given(stage);

    probe.tell(proposer, 2, new Message.Rejected(ballot(0, 1), ballot(9, 2)));
    assertEquals(List.of(), probe.only(Message.StoodDown.class));

    probe.tell(proposer, 2, new Message.Rejected(ballot, ballot(10, 2)));
    probe.tell(proposer, 2, new Message.Rejected(ballot, ballot(10, 2)));
    assertEquals(List.of(), probe.only(Message.StoodDown.class));
    probe.tell(proposer, 3, new Message.Rejected(ballot, ballot(10, 2)));
    List<Message.StoodDown> stood = probe.only(Message.StoodDown.class);
    assertEquals(
        stage == Stage.IDLE ? List.of() : List.of(new Message.StoodDown(ballot, ballot(10, 2))),
        stood);
    submit("a");
    assertEquals(List.of(new Message.NotLeading(ballot(10, 2))), probe.said(3));
  }

  /** The answers to a confirmation that began before prove nothing. */
  @Test
  void asksItsElectorForAHigherBallotIfAQuorumConfirmsItsOwnAfterARejection() {
    Ballot ballot = given(Stage.LEADING);

    probe.tell(proposer, 2, new Message.Rejected(ballot, ballot(10, 2)));
    long confirmation = probe.last(Message.Confirm.class).orElseThrow().number();
    probe.tell(proposer, 1, new Message.Confirmed(ballot, confirmation + 1));
    probe.tell(proposer, 3, new Message.Confirmed(ballot, confirmation));
    assertEquals(List.of(), probe.only(Message.Outbid.class));
    probe.tell(proposer, 1, new Message.Confirmed(ballot, confirmation));
    probe.tell(proposer, 1, new Message.Confirmed(ballot, confirmation));

    assertEquals(
        List.of(new Message.Outbid(ballot, ballot(10, 2))), probe.only(Message.Outbid.class));
  }

  /** The elector may know that another one was elected. */
  @Test
  void leadsOnWithAQuorumIfItsElectorWantsNoHigherBallot() {
    Ballot ballot = given(Stage.LEADING);
    probe.tell(proposer, 2, new Message.Rejected(ballot, ballot(10, 2)));
    long confirmation = probe.last(Message.Confirm.class).orElseThrow().number();
    probe.tell(proposer, 3, new Message.Confirmed(ballot, confirmation));
    probe.tell(proposer, 1, new Message.Confirmed(ballot, confirmation));

    proposer.tick(60, probe.outbox());
    submit("a");

    assertEquals(List.of(), probe.only(Message.StoodDown.class));
    probe.tell(proposer, 2, new Message.Rejected(ballot, ballot(10, 2)));
    assertTrue(probe.last(Message.Confirm.class).orElseThrow().number() < confirmation);
  }

  /** The ballot that leads is below, at, or above the own one. */
  @ParameterizedTest
  @EnumSource(Stage.class)
  void stepsDownForAHigherLeaderOnly(Stage stage) {
    Ballot ballot = given(stage);
    boolean idle = stage == Stage.IDLE;

    probe.tell(proposer, 1, new Message.StepDown(Ballot.NONE));
    probe.tell(proposer, 1, new Message.StepDown(ballot));
    probe.tell(proposer, 3, new Message.Read(1));
    assertEquals(idle, probe.last(Message.NotLeading.class).isPresent());

    probe.tell(proposer, 1, new Message.StepDown(ballot(ballot.round(), 2)));
    probe.tell(proposer, 3, new Message.Read(2));
    assertEquals(
        List.of(new Message.NotLeading(ballot(ballot.round(), 2))),
        probe.only(Message.NotLeading.class));
  }

  @ParameterizedTest
  @EnumSource(Stage.class)
  void standsDownWhenNothingIsChosenInTime(Stage stage) {
    Ballot ballot = given(stage);
    submit("a");

    for (long now = 10; now <= 490; now += 10) {
      proposer.tick(now, probe.outbox());
    }
    assertEquals(List.of(), probe.only(Message.StoodDown.class));
    proposer.tick(500, probe.outbox());
    assertEquals(
        stage == Stage.IDLE ? List.of() : List.of(new Message.StoodDown(ballot, Ballot.NONE)),
        probe.only(Message.StoodDown.class));
  }

  // ---------------------------------------------------------------- proposing

  @ParameterizedTest
  @EnumSource(Stage.class)
  void proposesCommandsBehindItsOwnNoOpOnly(Stage stage) {
    Ballot ballot = given(stage);

    submit("a");

    boolean open = stage == Stage.RECOVERING || stage == Stage.LEADING;
    List<Message.Accept> accepts = probe.only(Message.Accept.class);
    assertEquals(open ? 3 : 0, accepts.size());
    if (open) {
      assertEquals(2, accepts.get(0).slot());
      assertEquals("a", accepts.get(0).batch().commands().utf8());
    }
    if (stage == Stage.PREPARING) {
      promise(1, ballot);
      promise(2, ballot);
      List<Message.Accept> later = probe.only(Message.Accept.class);
      assertTrue(later.get(0).batch().noOp());
      assertEquals("a", later.get(3).batch().commands().utf8());
    }
  }

  /** SlotChosen at another ballot, of a slot not proposed, twice. */
  @Test
  void countsNothingChosenButItsOwnProposals() {
    Ballot ballot = given(Stage.RECOVERING);

    probe.tell(proposer, 1, Probe.slotChosen(ballot(ballot.round(), 2), 1));
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));
    assertEquals(List.of(), probe.all());

    probe.tell(proposer, 1, Probe.slotChosen(ballot, 1));
    assertEquals(List.of(new Message.Leading(ballot)), probe.only(Message.Leading.class));
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 1));
    assertEquals(List.of(), probe.all());
  }

  @Test
  void promisesThatComeLateOrTwiceChangeNothing() {
    Ballot ballot = given(Stage.RECOVERING);

    promise(2, ballot);
    promise(3, ballot);

    assertEquals(List.of(), probe.all());
  }

  @Test
  void sendsTheVerySameBatchAgain() {
    given(Stage.LEADING);
    submit("a");
    Message.Accept first = probe.last(Message.Accept.class).orElseThrow();

    proposer.tick(40, probe.outbox());
    assertEquals(List.of(), probe.all());
    proposer.tick(50, probe.outbox());

    Message.AskVotes ask = probe.last(Message.AskVotes.class).orElseThrow();
    probe.tell(
        proposer, 2, new Message.Missing(ask.ballot(), ask.question(), List.of(first.slot())));

    assertEquals(List.of(first), probe.only(Message.Accept.class));
  }

  @Test
  void anIdleLeaderFillsASlotAtOnceForOneThatWaitsForSlots() {
    given(Stage.LEADING);

    probe.tell(proposer, 3, new Message.Submit(Bytes.EMPTY));
    List<Message.Accept> first = probe.only(Message.Accept.class);
    probe.tell(proposer, 3, new Message.Submit(Bytes.EMPTY));

    assertTrue(first.get(0).batch().noOp());
    assertEquals(2, first.get(0).slot());
    assertEquals(List.of(), probe.only(Message.Accept.class));
  }

  @Test
  void anIdleLeaderProposesANoOpEachHeartbeat() {
    Ballot ballot = given(Stage.LEADING);

    proposer.tick(90, probe.outbox());
    assertEquals(List.of(), probe.only(Message.Accept.class));
    proposer.tick(100, probe.outbox());
    assertTrue(probe.last(Message.Accept.class).orElseThrow().batch().noOp());
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));
    probe.all();
    proposer.tick(190, probe.outbox());
    assertEquals(List.of(), probe.only(Message.Accept.class));
    proposer.tick(200, probe.outbox());
    assertEquals(3, probe.last(Message.Accept.class).orElseThrow().slot());
  }

  /** Heartbeats of 400 ms, and a sign of life each 100 ms. */
  private Ballot givenSeldomHeartbeats() {
    proposer =
        new Proposer(
            probe.journal(),
            new ProposerSettings(
                Probe.replicas(3),
                Quorums.majority(3),
                new Timing(400, 100, 50, 500, 0, 0, 0),
                new Sizes(2, 8, 16)),
            clock);
    return given(Stage.LEADING);
  }

  /** The messages of a tick. Every acceptor that is asked to confirm the ballot does so. */
  private List<Message> tick(long now) {
    proposer.tick(now, probe.outbox());
    List<Message> said = probe.all().stream().<Message>map(Envelope::message).toList();
    for (Message message : said) {
      if (message instanceof Message.Confirm confirm) {
        for (int acceptor = 1; acceptor <= 3; acceptor++) {
          probe.tell(proposer, acceptor, new Message.Confirmed(confirm.ballot(), confirm.number()));
        }
      }
    }
    return said;
  }

  private static long count(List<Message> said, Class<?> kind) {
    return said.stream().filter(kind::isInstance).count();
  }

  @Test
  void betweenHeartbeatsAllConfirmItsBallotWithoutASlot() {
    givenSeldomHeartbeats();

    for (long now = 100; now < 400; now += 100) {
      List<Message> said = tick(now);
      assertEquals(3, count(said, Message.Confirm.class), "at " + now);
      assertEquals(0, count(said, Message.Accept.class), "at " + now);
      assertEquals(List.of(), tick(now + 90));
    }
    assertEquals(3, count(tick(400), Message.Accept.class));
  }

  @Test
  void aLeaderThatIsConfirmedLeadsOnButNotPastASlotThatIsNotChosen() {
    Ballot ballot = givenSeldomHeartbeats();
    for (long slot = 2; slot <= 4; slot++) {
      long heartbeat = 400 * (slot - 1);
      for (long now = heartbeat - 300; now <= heartbeat; now += 100) {
        assertEquals(0, count(tick(now), Message.StoodDown.class), "at " + now);
      }
      probe.tell(proposer, 1, Probe.slotChosen(ballot, slot));
    }

    for (long now = 1_300; now < 2_100; now += 100) {
      assertEquals(0, count(tick(now), Message.StoodDown.class), "at " + now);
    }
    assertEquals(1, count(tick(2_100), Message.StoodDown.class));
  }

  @Test
  void aReadGetsTheTimeOfTheLeaderAndNeedsNoSlot() {
    Ballot ballot = givenSeldomHeartbeats();
    elapsed = 150;
    tick(150);
    probe.tell(proposer, 3, new Message.Read(1));
    long confirmation = probe.last(Message.Confirm.class).orElseThrow().number();

    probe.tell(proposer, 1, new Message.Confirmed(ballot, confirmation));
    probe.tell(proposer, 2, new Message.Confirmed(ballot, confirmation));

    assertEquals(List.of(new Message.ReadIndex(1, 1, 150)), probe.only(Message.ReadIndex.class));
  }

  // ---------------------------------------------------------------- reads

  @ParameterizedTest
  @EnumSource(Stage.class)
  void confirmsItsBallotForAReadOnlyOnceItLeads(Stage stage) {
    given(stage);

    probe.tell(proposer, 3, new Message.Read(1));

    assertEquals(stage == Stage.LEADING ? 3 : 0, probe.only(Message.Confirm.class).size());
  }

  @Test
  void aConfirmationOfAnotherBallotCountsForNothing() {
    Ballot ballot = given(Stage.LEADING);
    probe.tell(proposer, 3, new Message.Read(1));

    probe.tell(proposer, 1, new Message.Confirmed(ballot, 1));
    probe.tell(proposer, 2, new Message.Confirmed(ballot(ballot.round(), 2), 1));
    assertEquals(List.of(), probe.only(Message.ReadIndex.class));

    probe.tell(proposer, 2, new Message.Confirmed(ballot, 1));
    assertEquals(List.of(new Message.ReadIndex(1, 1)), probe.only(Message.ReadIndex.class));
  }

  /**
   * A write that is acknowledged before the confirmation begins is at or below the last proposed
   * slot.
   */
  @Test
  void theIndexIsTheLastSlotProposedWhenTheConfirmationBegan() {
    Ballot ballot = given(Stage.LEADING);
    submit("a");
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));
    probe.tell(proposer, 3, new Message.Read(1));
    submit("b");
    probe.all();

    probe.tell(proposer, 1, new Message.Confirmed(ballot, 1));
    probe.tell(proposer, 2, new Message.Confirmed(ballot, 1));

    assertEquals(List.of(new Message.ReadIndex(1, 2)), probe.only(Message.ReadIndex.class));
  }

  /** An open slot may have been accepted before the read arrived. */
  @Test
  void aReadThatComesWhileASlotIsOpenRidesOnTheNext() {
    Ballot ballot = given(Stage.LEADING);
    aReadComesWhileASlotIsOpen();
    submit("b");
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));
    assertEquals(List.of(), probe.only(Message.ReadIndex.class));
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 3));

    assertEquals(List.of(new Message.ReadIndex(1, 3)), probe.only(Message.ReadIndex.class));
  }

  @Test
  void itIsServedBySlotsThatAreChosenInAnyOrder() {
    Ballot ballot = given(Stage.LEADING);
    aReadComesWhileASlotIsOpen();
    submit("b");
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 3));

    assertEquals(List.of(new Message.ReadIndex(1, 3)), probe.only(Message.ReadIndex.class));
  }

  @Test
  void itGetsAConfirmationOfItsOwnIfNoSlotFollows() {
    Ballot ballot = given(Stage.LEADING);
    aReadComesWhileASlotIsOpen();
    assertEquals(List.of(), probe.only(Message.Confirm.class));
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));

    assertEquals(3, probe.only(Message.Confirm.class).size());
  }

  @Test
  void itRidesAtOneBallotOnly() {
    Ballot ballot = given(Stage.LEADING);
    aReadComesWhileASlotIsOpen();
    submit("b");
    lead(ballot.round());
    Ballot next = probe.journal().ownBallot();
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 3));
    promise(1, next);
    promise(2, next);
    probe.all();
    probe.tell(proposer, 1, Probe.slotChosen(next, 1));

    assertEquals(List.of(), probe.only(Message.ReadIndex.class));
  }
}
