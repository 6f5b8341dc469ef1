package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/**
 * The messages of a proposer and their order: ballots, slots, the chosen prefix, answers to reads.
 */
class ProposalsTest {
  private static final int WINDOW = 2;
  private static final ProposerSettings SETTINGS =
      new ProposerSettings(
          Probe.replicas(3),
          Quorums.majority(3),
          new Timing(100, 50, 500),
          new Sizes(WINDOW, 8, 16));
  private static final Ballot OURS = ballot(5, 1);

  private final Probe probe = new Probe(1);
  private final Proposer proposer = new Proposer(probe.journal(), SETTINGS, Probe.caughtUp());

  private void lead(long above, long chosen) {
    probe.tell(proposer, 1, new Message.Lead(above, chosen));
  }

  private void promise(int acceptor, Acceptance... accepted) {
    probe.tell(proposer, acceptor, new Message.Promise(OURS, 1, List.of(accepted), 0, 0, 0));
  }

  private void chosen(long... slots) {
    for (long slot : slots) {
      probe.tell(proposer, 1, Probe.slotChosen(OURS, slot));
    }
  }

  private void submit(String commands) {
    probe.tell(proposer, 3, new Message.Submit(Bytes.utf8(commands)));
  }

  /** It leads at 5.1, its own no-op is in slot 1, the next slot is 2. */
  private void givenALeader() {
    lead(4, 0);
    promise(1);
    promise(2);
    chosen(1);
    probe.all();
  }

  /** The accepts that reached replica 3, as slot and commands. */
  private List<String> proposals() {
    List<String> proposals = new ArrayList<>();
    for (Message message : probe.said(3)) {
      if (message instanceof Message.Accept accept) {
        proposals.add(accept.slot() + " " + accept.batch().commands().utf8());
      }
    }
    return proposals;
  }

  // ---------------------------------------------------------------- ballots

  /** Else a ballot that a power cut forgets is used twice. */
  @Test
  void aBallotIsOnDiskBeforeItsPrepareLeaves() {
    List<Ballot> onDisk = new ArrayList<>();
    Outbox outbox =
        Outbox.writing(
            new Outbox.Owner(
                new ReplicaId(1),
                probe.journal(),
                envelope -> {
                  probe.journal().crash();
                  onDisk.add(probe.journal().ownBallot());
                },
                event -> {}));

    proposer.receive(
        new Envelope<>(new ReplicaId(1), new ReplicaId(1), new Message.Lead(4, 0)), outbox);
    assertEquals(List.of(), onDisk);
    outbox.release();

    assertEquals(List.of(OURS, OURS, OURS), onDisk);
  }

  // ---------------------------------------------------------------- after phase 1

  @Test
  void proposesAdoptedBatchesNoOpsInGapsItsOwnNoOpAndOnlyThenCommands() {
    lead(4, 0);
    submit("new");
    promise(1, new Acceptance(1, ballot(1, 2), batch("low")));
    promise(
        2,
        new Acceptance(1, ballot(2, 3), batch("high")),
        new Acceptance(3, ballot(1, 2), batch("third")));
    assertEquals(List.of("1 high", "2 "), proposals());

    chosen(1, 2);
    assertEquals(List.of("3 third", "4 "), proposals());
    chosen(3);
    assertEquals(List.of("5 new"), proposals());
    assertEquals(List.of(), probe.only(Message.Leading.class));

    chosen(5);
    assertEquals(List.of(), probe.only(Message.Leading.class));
    chosen(4);
    assertEquals(List.of(new Message.Leading(OURS)), probe.only(Message.Leading.class));
  }

  /** Own prefix below, at and above the slots that are reported. */
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void beginsAfterTheSlotsThatItsOwnReplicaHasApplied(long prefix) {
    lead(4, prefix);
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      var held = List.of(new Acceptance(2, ballot(1, 2), batch("x")));
      List<Acceptance> page = prefix < 2 ? held : List.of();
      probe.tell(proposer, acceptor, new Message.Promise(OURS, prefix + 1, page, 0, 0, 0));
    }

    List<String> expected =
        prefix == 0
            ? List.of("1 ", "2 x")
            : prefix == 1 ? List.of("2 x", "3 ") : List.of(prefix + 1 + " ");
    assertEquals(expected, proposals());
  }

  @Test
  void asksForThePageThatIsMissingAndAgainWhenItDoesNotCome() {
    lead(4, 0);
    probe.all();
    var held = List.of(new Acceptance(1, ballot(1, 2), batch("x")));
    probe.tell(proposer, 2, new Message.Promise(OURS, 1, held, 2, 0, 0));
    assertEquals(List.of(new Message.Prepare(OURS, 2)), probe.said(2));

    promise(3);
    proposer.tick(50, probe.outbox());

    assertEquals(List.of(new Message.Prepare(OURS, 1)), probe.said(1));
    assertEquals(List.of(new Message.Prepare(OURS, 2)), probe.said(2));
    assertEquals(List.of(), probe.said(3));
  }

  // ---------------------------------------------------------------- the window

  @Test
  void commandsWaitBehindAFullWindowAndComeAsOneBatch() {
    givenALeader();
    for (String commands : List.of("aa", "bb", "cc", "dd", "ee", "fffff")) {
      submit(commands);
    }
    assertEquals(List.of("2 aa", "3 bb"), proposals());

    chosen(3);
    assertEquals(List.of(), proposals());
    chosen(2);
    assertEquals(List.of("4 ccddee"), proposals());
    chosen(4);
    assertEquals(List.of("5 fffff"), proposals());
  }

  @Test
  void aSlotIsOpenedBesideOthersOnlyForAsMuchAsTheLargestOfThemHolds() {
    givenALeader();
    submit("aaaa");
    submit("bb");
    submit("c");
    assertEquals(List.of("2 aaaa"), proposals());

    submit("d");

    assertEquals(List.of("3 bbcd"), proposals());
    submit("e");
    chosen(2);
    assertEquals(List.of(), proposals());
    chosen(3);
    assertEquals(List.of("4 e"), proposals());
  }

  /** Sixteen bytes may wait: one byte less, as many, one more. */
  @ParameterizedTest
  @ValueSource(ints = {7, 8, 9})
  void aSubmitBeyondTheBoundIsAnsweredWithBusy(int last) {
    givenALeader();
    submit("a");
    submit("b");
    submit("12345678");
    probe.all();

    submit("x".repeat(last));

    boolean fits = last <= 8;
    assertEquals(
        fits ? List.of() : List.of(new Message.Busy(OURS)), probe.only(Message.Busy.class));
    chosen(2);
    chosen(3);
    chosen(4);
    assertEquals(fits ? 2 : 1, proposals().size());
  }

  /** Their gateway has sent them to the next leader long ago. */
  @Test
  void commandsThatWaitedWhenItStoodDownAreNotProposedWhenItLeadsAgain() {
    givenALeader();
    submit("a");
    submit("b");
    submit("c");
    probe.tell(proposer, 1, new Message.StepDown(ballot(6, 2)));

    lead(6, 1);
    Ballot next = ballot(7, 1);
    probe.all();
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(next, 2, List.of(), 0, 1, 0));
    }

    assertEquals(List.of("2 "), proposals());
  }

  // ---------------------------------------------------------------- the chosen prefix

  @Test
  void theChosenPrefixTravelsWithTheNextAcceptOrAloneToWaitingReplicasAtOnceAndToAllWithTheTick() {
    givenALeader();
    submit("a");
    submit("b");
    submit("c");
    probe.all();

    chosen(2);
    List<Envelope<?>> riding = probe.all();
    assertEquals(3, riding.size());
    assertTrue(riding.stream().allMatch(e -> ((Message.Accept) e.message()).chosen() == 2));

    chosen(3);
    Message alone = new Message.Chosen(OURS, 3);
    List<Envelope<?>> atOnce = probe.all();
    assertEquals(List.of(alone), atOnce.stream().map(Envelope::message).toList());
    assertEquals(3, atOnce.get(0).to().number());

    proposer.tick(10, probe.outbox());
    List<Envelope<?>> withTheTick = probe.all();
    assertEquals(List.of(alone), withTheTick.stream().map(Envelope::message).toList());
    assertEquals(2, withTheTick.get(0).to().number());
    proposer.tick(20, probe.outbox());
    assertEquals(List.of(), probe.all());
  }

  @Test
  void aSlotBehindAHoleIsNotAnnounced() {
    givenALeader();
    submit("a");
    submit("b");
    probe.all();

    chosen(3);

    assertEquals(List.of(), probe.all());
  }

  // ---------------------------------------------------------------- reads

  @Test
  void aReadThatCameEarlyIsAnsweredBehindTheOwnNoOp() {
    lead(4, 0);
    probe.tell(proposer, 3, new Message.Read(7));
    promise(1, new Acceptance(1, ballot(1, 2), batch("x")));
    promise(2);
    chosen(1);
    assertEquals(List.of(), probe.only(Message.Confirm.class));

    chosen(2);
    assertEquals(3, probe.only(Message.Confirm.class).size());
    probe.tell(proposer, 2, new Message.Confirmed(OURS, 1));
    probe.tell(proposer, 3, new Message.Confirmed(OURS, 1));

    assertEquals(List.of(new Message.ReadIndex(7, 2)), probe.said(3));
  }

  @Test
  void aConfirmationOfAnEndedBallotAnswersNoRead() {
    givenALeader();
    probe.tell(proposer, 3, new Message.Read(7));
    probe.tell(proposer, 2, new Message.Confirmed(OURS, 1));
    probe.tell(proposer, 1, new Message.StepDown(ballot(6, 2)));

    probe.tell(proposer, 3, new Message.Confirmed(OURS, 1));
    assertEquals(List.of(), probe.only(Message.ReadIndex.class));

    lead(6, 1);
    probe.tell(proposer, 1, new Message.Confirmed(OURS, 1));
    assertEquals(List.of(), probe.only(Message.ReadIndex.class));
  }

  /** Another replica may have led in between, and then the last slot of that time is too low. */
  @Test
  void theNextBallotAnswersNoReadsOfTheOneBefore() {
    givenALeader();
    probe.tell(proposer, 3, new Message.Read(7));
    lead(6, 1);
    Ballot next = ballot(7, 1);
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(next, 2, List.of(), 0, 1, 0));
    }
    probe.tell(proposer, 1, Probe.slotChosen(next, 2));
    probe.all();

    proposer.tick(50, probe.outbox());
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Confirmed(next, 1));
    }

    assertEquals(List.of(), probe.only(Message.ReadIndex.class));
  }

  @Test
  void pastItsBoundOfReadsAGatewayIsToldToComeLater() {
    lead(4, 0);
    for (int read = 1; read <= LinearizableReads.MAX_WAITING; read++) {
      probe.tell(proposer, 3, new Message.Read(read));
    }
    assertEquals(List.of(), probe.only(Message.Busy.class));

    probe.tell(proposer, 3, new Message.Read(0));

    assertEquals(List.of(new Message.Busy(OURS)), probe.only(Message.Busy.class));
  }

  @Test
  void anUnansweredConfirmationIsAskedAgainUnderItsNumber() {
    givenALeader();
    probe.tell(proposer, 3, new Message.Read(7));
    probe.all();

    proposer.tick(49, probe.outbox());
    assertEquals(List.of(), probe.only(Message.Confirm.class));
    proposer.tick(50, probe.outbox());

    Message again = new Message.Confirm(OURS, 1);
    assertEquals(List.of(again, again, again), probe.only(Message.Confirm.class));
  }
}
