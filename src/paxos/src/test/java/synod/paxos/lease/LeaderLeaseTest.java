package synod.paxos.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.lease.LeaseTimes.RENEW_MS;
import static synod.paxos.lease.LeaseTimes.USE_MS;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.flow.LinkView;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.proposer.BusyReplicas;
import synod.paxos.proposer.Proposer;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;
import synod.paxos.time.LogClock;

/** A proposer in an epoch with leases. It gets no ticks unless a test says so. */
class LeaderLeaseTest {
  /** The two quorums differ, so that a test notices which one counts. */
  private static final Members VOTERS = new Members(Probe.replicas(5), new Quorums(2, 4));

  private static final ProposerSettings SETTINGS =
      new ProposerSettings(
          VOTERS.replicas(), VOTERS.quorums(), new Timing(5000, 300, 2000), new Sizes(4, 8, 64));

  private final SetClock clock = new SetClock();
  private final LogClock logClock = new LogClock(clock);
  private final Probe probe = new Probe(1);
  private long applied;
  private long begun;
  private final ReadLease lease =
      new ReadLease(clock, () -> applied, () -> Math.max(begun, applied));
  private Proposer proposer = newProposer();
  private Ballot ballot = prepare();

  @Test
  void itHasNoLeaseBeforeItsOwnNoOpIsChosen() {
    var adopted = new Acceptance(1, Probe.ballot(1, 2), Probe.batch("a"));
    probe.tell(proposer, 1, new Message.Lead(ballot.round(), 0));
    ballot = probe.journal().ownBallot();
    probe.tell(proposer, 2, new Message.Promise(ballot, 1, List.of(adopted), 0, 0, 0));
    probe.tell(proposer, 3, new Message.Promise(ballot, 1, List.of(), 0, 0, 0));

    Probe.applied(logClock, 1);
    choose(1);
    assertFalse(lease.allowsRead());

    choose(2);
    assertTrue(lease.allowsRead());
  }

  @Test
  void theLeaseOfASlotCountsFromItsFirstAccept() {
    clock.pass(30);
    proposer.tick(300, probe.outbox());
    clock.pass(10);

    choose(1);

    assertEquals(USE_MS - 40, lease.remainingMs());
  }

  @Test
  void theLeaseOfAConfirmationCountsFromItsQuestionAndNeedsAPhase2Quorum() {
    choose(1);
    clock.pass(RENEW_MS);
    read();
    long confirmation = probe.last(Message.Confirm.class).orElseThrow().number();
    clock.pass(20);

    Stream.of(1, 2, 3, 3).forEach(acceptor -> confirmed(acceptor, confirmation));
    assertEquals(USE_MS - RENEW_MS - 20, lease.remainingMs());

    confirmed(4, confirmation);
    assertEquals(USE_MS - 20, lease.remainingMs());
  }

  @Test
  void aReadWaitsForASlotThatIsBeingAppliedBeforeTheProposerKnowsOfIt() {
    choose(1);
    begun = 2;

    assertEquals(OptionalLong.of(2), lease.readIndex());
    assertFalse(lease.allowsRead());

    applied = 2;
    assertTrue(lease.allowsRead());
  }

  @Test
  void aFollowerIsAnsweredWithoutAConfirmationAndDoesNotWaitForOpenSlots() {
    choose(1);
    submit();
    probe.all();

    read();

    assertEquals(List.of(new Message.ReadIndex(7, 1)), probe.said(5));
    assertEquals(List.of(), probe.only(Message.Confirm.class));
  }

  /** The learner counts, and applies before the proposer hears of it. */
  @Test
  void theReadIndexCoversWhatTheLeaderHasApplied() {
    choose(1);
    submit();
    applied = 2;

    read();

    assertEquals(List.of(new Message.ReadIndex(7, 2)), probe.only(Message.ReadIndex.class));
  }

  /** A follower may have applied that slot, and acknowledged its write. */
  @Test
  void aLocalReadWaitsForASlotThatWasAnnouncedAndIsNotAppliedHere() {
    choose(1);
    submit();
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));
    assertFalse(lease.allowsRead());

    applied = 2;
    assertTrue(lease.allowsRead());
  }

  @Test
  void afterAPauseWithoutTicksAReadAsksAQuorum() {
    choose(1);

    clock.pass(USE_MS);

    assertAsksAQuorum();
  }

  @Test
  void afterASleepThatOnlyTheWallClockShowsAReadAsksAQuorum() {
    choose(1);

    clock.moveWallClock(USE_MS);

    assertAsksAQuorum();
  }

  @Test
  void aWallClockThatGoesBackDoesNotLengthenTheLease() {
    choose(1);

    clock.moveWallClock(-60_000);
    clock.pass(USE_MS);

    assertAsksAQuorum();
  }

  @Test
  void aRoundTripLongerThanTheLeaseGivesNone() {
    clock.pass(USE_MS);

    choose(1);

    assertAsksAQuorum();
  }

  @Test
  void readsInARowNeverWaitAndCostTwentyFiveQuestionsASecond() {
    choose(1);
    probe.all();
    int slots = 0;
    int confirmations = 0;

    for (int ms = 0; ms < 1000; ms++) {
      clock.pass(1);
      if (!lease.allowsRead()) {
        read();
        assertEquals(1, probe.said(5).stream().filter(Message.ReadIndex.class::isInstance).count());
      }
      for (Message question : probe.said(2)) {
        if (question instanceof Message.Accept accept) {
          choose(accept.slot());
          slots++;
        } else if (question instanceof Message.Confirm confirm) {
          Stream.of(1, 2, 3, 4).forEach(acceptor -> confirmed(acceptor, confirm.number()));
          confirmations++;
        }
      }
    }

    assertEquals(List.of(0, 25), List.of(slots, confirmations));
  }

  @Test
  void onlyTheFirstReadThatFindsTheLeaseHalfOverRenewsIt() {
    choose(1);
    clock.pass(RENEW_MS);
    proposer.tick(RENEW_MS, probe.outbox());
    assertEquals(List.of(), probe.only(Message.Confirm.class));
    assertFalse(lease.allowsRead());

    read();
    assertEquals(5, probe.only(Message.Confirm.class).size());

    read();
    assertEquals(List.of(), probe.only(Message.Confirm.class));
    assertTrue(lease.allowsRead());
  }

  static Stream<Message.ToProposer> endsOfALease() {
    Epoch first = Epoch.of(VOTERS);
    Epoch next = first.next(Level.NEWEST, first.members(), first.quorums());
    return Stream.of(
        new Message.HandOver(Probe.ballot(1, 1)),
        new Message.Change(next.encode()),
        new Message.Lead(5, 1),
        new Message.StepDown(Probe.ballot(5, 2)));
  }

  @ParameterizedTest
  @MethodSource("endsOfALease")
  void itGivesTheLeaseUpForGoodAndTellsAllVoters(Message.ToProposer cause) {
    choose(1);
    submit();

    probe.tell(proposer, 2, cause);
    assertEquals(0, lease.remainingMs());
    choose(2);

    assertEquals(0, lease.remainingMs());
    assertEquals(
        VOTERS.replicas(),
        probe.all().stream()
            .filter(sent -> sent.message().equals(new Message.Release(ballot)))
            .map(Envelope::to)
            .toList());
  }

  @Test
  void afterAFailedHandoverItAsksForANewBallot() {
    choose(1);
    probe.tell(proposer, 2, new Message.HandOver(ballot));
    probe.all();

    proposer.tick(500, probe.outbox());

    assertEquals(1, probe.only(Message.ProposerStarted.class).size());
  }

  @Test
  void aNewIncarnationOfTheProposerEndsTheLeaseOfTheOldOne() {
    choose(1);

    proposer = newProposer();

    assertFalse(lease.allowsRead());
  }

  private void assertAsksAQuorum() {
    assertFalse(lease.allowsRead());
    probe.all();
    read();
    assertEquals(List.of(new Message.Confirm(ballot, 1)), probe.said(2));
    assertEquals(List.of(), probe.only(Message.ReadIndex.class));
  }

  private Proposer newProposer() {
    var holder = new LeaderLease(lease, VOTERS);
    return new Proposer(
        probe.journal(),
        SETTINGS,
        logClock,
        new Proposer.Host(
            () -> 0, holder, BusyReplicas.NONE, new ProgressTracker(LinkView.UNLIMITED)));
  }

  /** Completes phase 1. The own no-op is then proposed in slot 1. */
  private Ballot prepare() {
    probe.tell(proposer, 1, new Message.Lead(0, 0));
    Ballot own = probe.journal().ownBallot();
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(own, 1, List.of(), 0, 0, 0));
    }
    return own;
  }

  private void choose(long slot) {
    applied = slot;
    probe.tell(proposer, 1, Probe.slotChosen(ballot, slot));
  }

  private void submit() {
    probe.tell(proposer, 1, new Message.Submit(Bytes.utf8("a")));
  }

  private void read() {
    probe.tell(proposer, 5, new Message.Read(7));
  }

  private void confirmed(int acceptor, long confirmation) {
    probe.tell(proposer, acceptor, new Message.Confirmed(ballot, confirmation));
  }
}
