package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.fixtures.TestLinks;
import synod.paxos.Ballot;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.flow.ProgressTracker;

/** Replica 1 of three proposes over slow links and disks. */
class SlowPathsTest {
  private static final Ballot OURS = ballot(1, 1);
  private static final int KEEP_ALIVE = 100;
  private static final int RETRANSMIT = 300;
  private static final int TIMEOUT = 2_000;
  private static final Message CONFIRM = new Message.Confirm(OURS, 0);

  private final Probe probe = new Probe(1);
  private final TestLinks links = new TestLinks();
  private final ProgressTracker tracker = new ProgressTracker(links);
  private final Proposer proposer =
      new Proposer(
          probe.journal(),
          new ProposerSettings(
              Probe.replicas(3),
              Quorums.majority(3),
              new ProposerSettings.Timing(5_000, KEEP_ALIVE, RETRANSMIT, TIMEOUT, 0, 0, 0),
              new ProposerSettings.Sizes(2, 1, 1_000)),
          Probe.caughtUp(),
          new Proposer.Host(() -> 0, Lease.Holder.NONE, BusyReplicas.NONE, tracker));
  private long now;

  private void prepare() {
    tell(1, new Message.Lead(0, 0));
    tell(1, new Message.Promise(OURS, 1, List.of(), 0, 0, 0));
    probe.all();
  }

  /** Slot 1 is chosen without replica 3. */
  private void lead() {
    prepare();
    tell(2, new Message.Promise(OURS, 1, List.of(), 0, 0, 0));
    choose(1);
    probe.all();
  }

  private void leadWithSlot2Open() {
    lead();
    submit();
    probe.all();
  }

  private void tell(int from, Message.ToProposer message) {
    probe.tell(proposer, from, message);
  }

  private void submit() {
    tell(1, new Message.Submit(Bytes.utf8("a")));
  }

  private void choose(long slot) {
    tell(1, new Message.SlotChosen(OURS, slot, Probe.replicas(2)));
  }

  private void pass(long ms) {
    now += ms;
    proposer.tick(now, probe.outbox());
  }

  private List<Long> accepts(int to) {
    return probe.said(to).stream()
        .filter(Message.Accept.class::isInstance)
        .map(accept -> ((Message.Accept) accept).slot())
        .toList();
  }

  /** Returns whether the proposer gives up within a few timeouts, while this repeats. */
  private boolean standsDown(Runnable eachTick) {
    for (long end = now + 3 * TIMEOUT; now < end; ) {
      pass(KEEP_ALIVE);
      if (!probe.only(Message.StoodDown.class).isEmpty()) {
        assertTrue(now <= TIMEOUT + KEEP_ALIVE, "as soon as without moving bytes");
        return true;
      }
      eachTick.run();
    }
    return false;
  }

  private void ownDiskHasSlot2() {
    tracker.accepted(new ReplicaId(1), new Message.Accepted(OURS, 2));
  }

  // ---------------------------------------------------------------- late votes

  @Test
  void aTimerSendsOnlyQuestions() {
    leadWithSlot2Open();

    for (int i = 0; i < 3; i++) {
      pass(RETRANSMIT);
      assertEquals(List.of(new Message.AskVotes(OURS, 2, 2, 0)), probe.said(2));
    }
  }

  @Test
  void sendsAMissingBatchOnceHoweverManyQuestionsWereInFlight() {
    leadWithSlot2Open();
    var missing = new Message.Missing(OURS, 0, List.of(1L, 2L, 3L));

    tell(2, missing);
    tell(2, missing);

    assertEquals(List.of(2L), accepts(2));
    assertEquals(List.of(), accepts(3));
  }

  @Test
  void sendsItOnceMoreIfTheCopyIsLostToo() {
    leadWithSlot2Open();
    tell(2, new Message.Missing(OURS, 0, List.of(2L)));
    probe.all();
    pass(RETRANSMIT);

    var ask = (Message.AskVotes) probe.said(2).get(0);
    tell(2, new Message.Missing(OURS, ask.question(), List.of(2L)));

    assertEquals(List.of(2L), accepts(2));
  }

  @Test
  void ignoresAnAnswerToAnotherBallot() {
    leadWithSlot2Open();

    tell(2, new Message.Missing(ballot(0, 1), 0, List.of(2L)));

    assertEquals(List.of(), accepts(2));
  }

  // ---------------------------------------------------------------- withheld accepts

  private void replica3Lags() {
    lead();
    links.full.add(3);
    submit();
    links.full.clear();
    choose(2);
  }

  @Test
  void aFollowerWhoseLinkWasFullGetsKeepAlivesInPlaceOfAccepts() {
    replica3Lags();
    submit();
    assertEquals(List.of(2L, 3L), accepts(2));
    assertEquals(List.of(), accepts(3));

    pass(KEEP_ALIVE);

    assertTrue(probe.said(3).contains(CONFIRM));
    assertFalse(probe.said(2).contains(CONFIRM));
  }

  @Test
  void aFollowerGetsKeepAlivesBesideASlowAccept() {
    leadWithSlot2Open();
    links.sending.add(2);

    pass(KEEP_ALIVE);

    assertEquals(List.of(CONFIRM), probe.said(2));
  }

  @Test
  void aLaggingFollowerGetsAcceptsWhenItsVoteIsNeeded() {
    replica3Lags();
    submit();
    pass(RETRANSMIT);
    assertTrue(probe.said(3).contains(new Message.AskVotes(OURS, 3, 3, 0)));

    tell(3, new Message.Missing(OURS, 0, List.of(3L)));
    submit();

    assertEquals(List.of(3L, 4L), accepts(3));
  }

  // ---------------------------------------------------------------- the leader's timeout

  @Test
  void aLeaderStaysWhileItsAcceptMovesToAnAcceptorThatAnswers() {
    leadWithSlot2Open();
    ownDiskHasSlot2();
    links.sending.add(2);

    assertFalse(standsDown(() -> tell(2, new Message.Confirmed(OURS, 0))));
  }

  @Test
  void aLeaderStaysWhileTheDiskOfAnAcceptorWrites() {
    leadWithSlot2Open();
    ownDiskHasSlot2();

    assertFalse(standsDown(() -> tell(2, new Message.Writing(OURS))));
  }

  @Test
  void aLeaderWhoseDiskHangsStandsDownAlthoughBytesMove() {
    leadWithSlot2Open();
    links.sending.addAll(List.of(2, 3));

    assertTrue(
        standsDown(() -> List.of(2, 3).forEach(id -> tell(id, new Message.Confirmed(OURS, 0)))));
  }

  @Test
  void aLeaderThatHearsNoAnswersStandsDownAlthoughBytesMove() {
    leadWithSlot2Open();
    ownDiskHasSlot2();
    links.sending.addAll(List.of(2, 3));

    assertTrue(standsDown(() -> {}));
  }

  @Test
  void aLeaderStandsDownIfAcceptorsAnswerAndNothingMoves() {
    leadWithSlot2Open();
    ownDiskHasSlot2();

    assertTrue(standsDown(() -> tell(2, new Message.Confirmed(OURS, 0))));
  }

  // ---------------------------------------------------------------- phase 1

  @Test
  void aCandidateWaitsForASlowPageAndDoesNotAskForItAgain() {
    prepare();
    links.receiving.add(2);
    pass(RETRANSMIT);

    assertEquals(List.of(new Message.Prepare(OURS, Long.MAX_VALUE)), probe.said(2));
    assertEquals(List.of(new Message.Prepare(OURS, 1)), probe.said(3));
    assertFalse(standsDown(() -> {}));
  }

  @Test
  void aCandidateWaitsForASlowDiskAndKeepsTheOthersFromSuspectingIt() {
    prepare();
    tell(2, new Message.Writing(OURS));
    pass(RETRANSMIT);

    assertEquals(List.of(new Message.Prepare(OURS, Long.MAX_VALUE)), probe.said(1));
    assertFalse(standsDown(() -> tell(2, new Message.Writing(OURS))));
  }

  /** It would hide the acceptances of the page that is on its way. */
  @Test
  void thePromiseForNoSlotDoesNotCount() {
    prepare();

    tell(2, new Message.Promise(OURS, Long.MAX_VALUE, List.of(), 0, 0, 0));

    assertEquals(List.of(), accepts(2));
    assertTrue(standsDown(() -> {}));
  }

  // ---------------------------------------------------------------- receipts

  private Message.Receipt receipt(long question) {
    tell(3, new Message.AskReceipt(question));
    return probe.last(Message.Receipt.class).orElseThrow();
  }

  @Test
  void aReceiptNamesASlotWhenTheEarlierCommandsHaveLeftTheQueue() {
    leadWithSlot2Open();
    submit();
    submit();
    assertEquals(new Message.Receipt(7, Message.Receipt.QUEUED, true), receipt(7));

    submit();
    submit();
    choose(2);
    assertEquals(new Message.Receipt(7, 4, true), receipt(7));
    choose(3);
    choose(4);

    assertEquals(new Message.Receipt(7, 4, false), receipt(7));
    assertEquals(6, receipt(8).slot());
  }

  @Test
  void aLeaderWithoutProgressDoesNotSayThatCommandsMove() {
    leadWithSlot2Open();

    pass(2 * RETRANSMIT + 1);

    assertEquals(new Message.Receipt(7, 2, false), receipt(7));
  }

  @Test
  void aCandidateKnowsOnlyTheCommandsInItsQueue() {
    leadWithSlot2Open();
    receipt(7);
    tell(1, new Message.Lead(5, 1));
    assertEquals(0, receipt(7).slot());

    submit();

    assertEquals(Message.Receipt.QUEUED, receipt(8).slot());
  }

  @Test
  void aNewBallotDoesNotSayThatCommandsMove() {
    prepare();
    submit();

    assertEquals(new Message.Receipt(7, Message.Receipt.QUEUED, false), receipt(7));
  }

  @Test
  void commandsMoveWhileTheLastPromiseOfAQuorumArrives() {
    prepare();
    submit();
    links.receiving.add(2);

    assertEquals(new Message.Receipt(7, Message.Receipt.QUEUED, true), receipt(7));
  }

  @Test
  void anIdleProposerRefusesTheQuestion() {
    tell(3, new Message.AskReceipt(7));

    assertEquals(List.of(new Message.NotLeading(Ballot.NONE)), probe.said(3));
  }
}
