package synod.paxos.acceptor.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Event;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Message;
import synod.paxos.Message.Opinion;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** An acceptor does not vote before its disk is known to be the newest of its replica. */
class AcceptorAdmissionTest {
  private static final AdmittedAcceptor.Settings FIVE =
      new AdmittedAcceptor.Settings(Probe.replicas(5), Quorums.majority(5), 100);
  private static final Incarnation NEW = new Incarnation(77, 1);
  private static final Incarnation OLD = new Incarnation(11, 6);
  private static final Ballot LEADER = ballot(4, 2);

  private Probe probe = new Probe(1);
  private AdmittedAcceptor acceptor = new AdmittedAcceptor(probe.journal(), FIVE);
  private long now;

  private void given(Incarnation incarnation, Kind kind) {
    given(new MemoryJournal(incarnation, DiskStatus.of(kind)));
  }

  private void given(MemoryJournal journal) {
    probe = new Probe(1, journal);
    bootstrap();
  }

  private void bootstrap() {
    acceptor = new AdmittedAcceptor(probe.journal(), FIVE);
    acceptor.start(now, probe.outbox());
  }

  private void pass(long ms) {
    now += ms;
    acceptor.tick(now, probe.outbox());
  }

  /** From a directory that has had no incarnation before. */
  private static Message.Hello hello(Incarnation incarnation, Kind as) {
    return new Message.Hello(IncarnationHistory.of(incarnation), as);
  }

  private void met(int from, Kind as, Opinion opinion) {
    probe.tell(acceptor, from, new Message.Met(probe.journal().incarnation(), as, opinion));
  }

  /** Lets all request rounds pass in which the acceptor waits for missing answers. */
  private void passAll() {
    asks(AcceptorAdmission.WAIT_ROUNDS);
  }

  private void asks(int times) {
    for (int i = 0; i < times; i++) {
      pass(100);
    }
  }

  private Kind status() {
    return probe.journal().diskStatus().kind();
  }

  private boolean promises() {
    probe.all();
    probe.tell(acceptor, 2, new Message.Prepare(ballot(900, 2), 1));
    return !probe.only(Message.Promise.class).isEmpty();
  }

  @Test
  void tellsItsElectorAtTheStartWhetherItVotes() {
    given(OLD, Kind.VOTING);

    assertEquals(List.of(new Message.Voting(true)), probe.only(Message.Voting.class));
  }

  // ---------------------------------------------------------------- new disks

  @Test
  void aNewDiskAsksAllAndSaysNothingMeanwhile() {
    given(NEW, Kind.FRESH);

    List<Message.Hello> asked = probe.only(Message.Hello.class);
    probe.tell(acceptor, 2, new Message.Accept(LEADER, 1, batch("a"), 0));
    probe.tell(acceptor, 2, new Message.Confirm(LEADER, 1));

    assertEquals(4, asked.size());
    assertEquals(hello(NEW, Kind.FRESH), asked.get(0));
    assertEquals(List.of(), probe.said(2));
    assertEquals(Optional.empty(), probe.journal().accepted(1));
  }

  @Test
  void aNewDiskVotesAtOnceWhenNoReplicaHasMetItAndEnoughRememberItNow() {
    given(NEW, Kind.FRESH);

    for (int other = 2; other <= 5; other++) {
      met(other, Kind.FRESH, Opinion.TRUSTS);
    }
    Kind trusted = status();
    probe.all();
    pass(1);
    List<Message.Hello> asked = probe.only(Message.Hello.class);
    met(2, Kind.RETURNING, Opinion.VOUCHES);
    met(3, Kind.RETURNING, Opinion.VOUCHES);
    Kind after = status();
    met(4, Kind.RETURNING, Opinion.VOUCHES);

    assertEquals(Kind.RETURNING, trusted);
    assertEquals(hello(NEW, Kind.RETURNING), asked.get(0));
    assertEquals(Kind.RETURNING, after);
    assertEquals(Kind.VOTING, status());
    assertTrue(promises());
  }

  @Test
  void aNewDiskWaitsForTheFourthForAWhileAndDoesWithoutItThen() {
    given(NEW, Kind.FRESH);

    met(2, Kind.FRESH, Opinion.TRUSTS);
    met(3, Kind.FRESH, Opinion.TRUSTS);
    met(4, Kind.FRESH, Opinion.TRUSTS);
    asks(AcceptorAdmission.WAIT_ROUNDS - 1);
    Kind early = status();
    asks(1);

    assertEquals(Kind.FRESH, early);
    assertEquals(Kind.RETURNING, status());
  }

  @Test
  void aNewDiskNeverVotesOnTheWordOfTwo() {
    given(NEW, Kind.FRESH);

    met(2, Kind.FRESH, Opinion.TRUSTS);
    met(2, Kind.FRESH, Opinion.TRUSTS);
    met(3, Kind.FRESH, Opinion.TRUSTS);
    pass(10_000);

    assertEquals(Kind.FRESH, status());
    assertFalse(promises());
  }

  @Test
  void aNewDiskThatHasLearnedNothingWaitsUntilTheObjectionIsWithdrawn() {
    given(NEW, Kind.FRESH);

    met(2, Kind.FRESH, Opinion.TRUSTS);
    met(3, Kind.FRESH, Opinion.OBJECTS);
    met(4, Kind.FRESH, Opinion.TRUSTS);
    met(5, Kind.FRESH, Opinion.TRUSTS);
    asks(3 * AcceptorAdmission.WAIT_ROUNDS);
    assertEquals(Kind.FRESH, status());
    assertFalse(promises());

    met(3, Kind.FRESH, Opinion.TRUSTS);

    assertEquals(Kind.RETURNING, status());
  }

  @Test
  void aWipedDiskIsRecognisedByAReplicaThatHasMetTheEarlierOne() {
    given(NEW, Kind.FRESH);
    probe.journal().learn(1, batch("a"));
    probe.journal().apply(1);

    met(2, Kind.FRESH, Opinion.TRUSTS);
    met(3, Kind.FRESH, Opinion.OBJECTS);
    met(4, Kind.FRESH, Opinion.TRUSTS);
    met(5, Kind.FRESH, Opinion.TRUSTS);
    pass(10_000);

    assertEquals(Kind.QUARANTINED, status());
    assertFalse(promises());
  }

  @Test
  void answersToAnotherIncarnationDoNotCount() {
    given(NEW, Kind.FRESH);

    for (int other = 2; other <= 5; other++) {
      probe.tell(
          acceptor, other, new Message.Met(new Incarnation(78, 1), Kind.FRESH, Opinion.TRUSTS));
      probe.tell(
          acceptor, other, new Message.Met(new Incarnation(77, 2), Kind.FRESH, Opinion.TRUSTS));
      met(other, Kind.RETURNING, Opinion.VOUCHES);
    }

    assertEquals(Kind.FRESH, status());
  }

  @Test
  void aSingleReplicaVotesWithoutAsking() {
    probe = new Probe(1, new MemoryJournal(NEW, DiskStatus.of(Kind.FRESH)));
    AdmittedAcceptor.Settings alone =
        new AdmittedAcceptor.Settings(Probe.replicas(1), Quorums.majority(1), 100);
    acceptor = new AdmittedAcceptor(probe.journal(), alone);
    acceptor.start(0, probe.outbox());
    pass(100);

    assertEquals(Kind.VOTING, status());
    assertTrue(promises());
  }

  /** Time does not begin at 0. */
  @Test
  void asksAgainWhenItsTimeIsOverAndNotBefore() {
    now = 1_000;
    given(NEW, Kind.FRESH);
    probe.all();

    pass(99);
    List<Message.Hello> early = probe.only(Message.Hello.class);
    pass(1);

    assertEquals(List.of(), early);
    assertEquals(4, probe.only(Message.Hello.class).size());
  }

  // ---------------------------------------------------------------- disks that return

  @Test
  void aDiskThatReturnsVotesAtOnceWhenThreeOthersVouchForIt() {
    given(OLD, Kind.RETURNING);

    met(2, Kind.RETURNING, Opinion.VOUCHES);
    met(4, Kind.RETURNING, Opinion.VOUCHES);
    Kind two = status();
    met(5, Kind.RETURNING, Opinion.VOUCHES);

    assertEquals(Kind.RETURNING, two);
    assertEquals(Kind.VOTING, status());
  }

  /** A whole cluster starts. */
  @Test
  void aDiskThatReturnsVotesAtOnceWhenAllOthersTrustIt() {
    given(OLD, Kind.RETURNING);

    met(2, Kind.RETURNING, Opinion.TRUSTS);
    met(3, Kind.RETURNING, Opinion.TRUSTS);
    met(4, Kind.RETURNING, Opinion.TRUSTS);
    Kind three = status();
    met(5, Kind.RETURNING, Opinion.TRUSTS);

    assertEquals(Kind.RETURNING, three);
    assertEquals(Kind.VOTING, status());
  }

  /** A whole cluster starts, and two machines are dead. */
  @Test
  void withTwoOthersItVotesWhenItHasGivenTheRestTimeToObject() {
    given(OLD, Kind.RETURNING);
    met(2, Kind.RETURNING, Opinion.TRUSTS);
    met(4, Kind.RETURNING, Opinion.VOUCHES);

    asks(AcceptorAdmission.WAIT_ROUNDS - 1);
    Kind early = status();
    asks(1);

    assertEquals(Kind.RETURNING, early);
    assertEquals(Kind.VOTING, status());
  }

  @Test
  void neverVotesOnTheWordOfOneOther() {
    given(OLD, Kind.RETURNING);
    met(2, Kind.RETURNING, Opinion.VOUCHES);

    passAll();
    passAll();

    assertEquals(Kind.RETURNING, status());
  }

  /** A disk that was lost does not count for another. */
  @Test
  void thoseThatAbstainDoNotCount() {
    given(OLD, Kind.RETURNING);
    met(2, Kind.RETURNING, Opinion.TRUSTS);
    met(3, Kind.RETURNING, Opinion.ABSTAINS);
    met(4, Kind.RETURNING, Opinion.ABSTAINS);
    met(5, Kind.RETURNING, Opinion.ABSTAINS);

    passAll();
    passAll();

    assertEquals(Kind.RETURNING, status());
  }

  @Test
  void aDoubtRestartsTheWait() {
    given(OLD, Kind.RETURNING);
    met(2, Kind.RETURNING, Opinion.TRUSTS);
    met(4, Kind.RETURNING, Opinion.TRUSTS);
    asks(AcceptorAdmission.WAIT_ROUNDS - 1);

    met(3, Kind.RETURNING, Opinion.DOUBTS);
    asks(AcceptorAdmission.WAIT_ROUNDS);
    Kind early = status();
    asks(1);

    assertEquals(Kind.RETURNING, early);
    assertEquals(Kind.VOTING, status());
  }

  /** The one that doubts may be the one with the old disk. */
  @Test
  void aProofOutweighsADoubt() {
    given(OLD, Kind.RETURNING);
    met(3, Kind.RETURNING, Opinion.DOUBTS);

    votes();

    assertEquals(Kind.VOTING, status());
  }

  /** Three others vouch for it. */
  private void votes() {
    Kind as = status();
    for (int other : new int[] {2, 4, 5}) {
      met(other, as, Opinion.VOUCHES);
    }
  }

  // ---------------------------------------------------------------- objections that come late

  private void votesOnAnOldCopy() {
    given(OLD, Kind.RETURNING);
    votes();
    probe.tell(acceptor, 2, new Message.Prepare(LEADER, 1));
    pass(100);
    probe.all();
  }

  @Test
  void aLateObjectionEndsItsVote() {
    votesOnAnOldCopy();

    met(3, Kind.VOTING, Opinion.OBJECTS);

    assertEquals(Kind.QUARANTINED, status());
    assertEquals(List.of(new Message.Voting(false)), probe.only(Message.Voting.class));
    assertFalse(promises());
  }

  @Test
  void aDoubtDoesNotEndIt() {
    votesOnAnOldCopy();

    met(3, Kind.VOTING, Opinion.DOUBTS);

    assertEquals(Kind.VOTING, status());
    pass(300);
    assertEquals(1, helloes(3).size());
  }

  /** The leader may not know of slots that were chosen, and hears so again while it leads on. */
  @Test
  void theLeaderThatItHasPromisedHearsThatItsPromiseIsWithdrawn() {
    votesOnAnOldCopy();

    met(3, Kind.VOTING, Opinion.OBJECTS);
    List<Message> first = probe.said(2);
    probe.tell(acceptor, 2, new Message.Accept(LEADER, 7, batch("a"), 0));
    List<Message> second = probe.said(2);
    probe.tell(acceptor, 2, new Message.Accept(LEADER.next(LEADER.replica()), 7, batch("a"), 0));

    Message withdrawn = new Message.Rejected(LEADER, LEADER);
    assertEquals(List.of(withdrawn), first);
    assertEquals(List.of(withdrawn), second);
    assertEquals(List.of(), probe.said(2));
  }

  /** It may have made the same ballot before, and forgotten it. */
  @Test
  void itsOwnProposerStopsToo() {
    votesOnAnOldCopy();
    Ballot own = ballot(9, 1);
    probe.journal().makeBallot(own);

    met(3, Kind.VOTING, Opinion.OBJECTS);

    assertTrue(probe.said(1).contains(new Message.Rejected(own, own)));
  }

  /** Answers that wait for the disk rest on the old copy. */
  @Test
  void answersThatHaveNotLeftAreRetracted() {
    votesOnAnOldCopy();
    probe.tell(acceptor, 2, new Message.Accept(LEADER, 7, batch("a"), 0));

    met(3, Kind.VOTING, Opinion.OBJECTS);

    assertEquals(List.of(), probe.only(Message.Accepted.class));
  }

  // ---------------------------------------------------------------- consequences

  @Test
  void thePrepareThatCameTooEarlyIsAnsweredThen() {
    given(OLD, Kind.RETURNING);
    probe.tell(acceptor, 2, new Message.Prepare(LEADER, 1));
    boolean early = !probe.only(Message.Promise.class).isEmpty();

    votes();

    assertFalse(early);
    assertEquals(1, probe.only(Message.Promise.class).size());
  }

  @Test
  void itsElectorHearsThenThatItVotes() {
    given(OLD, Kind.RETURNING);
    assertEquals(List.of(new Message.Voting(false)), probe.only(Message.Voting.class));

    votes();

    assertEquals(List.of(new Message.Voting(true)), probe.only(Message.Voting.class));
  }

  @Test
  void aLoneReplicaThatReturnsVotesAtOnce() {
    probe = new Probe(1, new MemoryJournal(OLD, DiskStatus.of(Kind.RETURNING)));
    AdmittedAcceptor.Settings alone =
        new AdmittedAcceptor.Settings(Probe.replicas(1), Quorums.majority(1), 100);
    acceptor = new AdmittedAcceptor(probe.journal(), alone);

    acceptor.start(0, probe.outbox());

    assertTrue(promises());
  }

  @Test
  void anOldDiskThatWasPutBackIsRecognised() {
    given(OLD, Kind.RETURNING);

    met(2, Kind.RETURNING, Opinion.OBJECTS);
    met(3, Kind.RETURNING, Opinion.VOUCHES);
    met(4, Kind.RETURNING, Opinion.VOUCHES);

    assertEquals(Kind.QUARANTINED, status());
    assertFalse(promises());
  }

  @Test
  void aCrashOfTheRoleCostsNoNewQuestion() {
    given(OLD, Kind.RETURNING);
    votes();

    bootstrap();

    assertTrue(promises());
  }

  @Test
  void aVoterRepeatsItsIncarnationToReplicasThatHaveNotMetIt() {
    given(OLD, Kind.RETURNING);
    votes();
    probe.all();

    pass(100);

    Message hello = hello(OLD, Kind.VOTING);
    assertEquals(List.of(hello), helloes(3));
    assertEquals(List.of(), helloes(2));
  }

  private List<Message> helloes(int to) {
    return probe.said(to).stream().filter(Message.Hello.class::isInstance).toList();
  }

  @Test
  void aDiskThatLostSomeOfItsJournalVotesAgainWhenItsStateHasAllThatItMayHaveAccepted() {
    given(new MemoryJournal(OLD, DiskStatus.repairing(ballot(100, 9), 50)));

    votes();
    Kind early = status();
    probe.journal().install(50);
    pass(100);
    votes();

    assertEquals(Kind.REPAIRING, early);
    assertEquals(Kind.VOTING, status());
    assertEquals(ballot(100, 9), probe.journal().promised());
    assertEquals(50, probe.journal().truncated());
  }

  @Test
  void anOldDiskThatWasPutBackAndHasLostSomethingIsRecognisedAllTheSame() {
    given(new MemoryJournal(OLD, DiskStatus.repairing(ballot(100, 9), 50)));
    probe.journal().install(50);
    pass(100);

    met(2, Kind.REPAIRING, Opinion.OBJECTS);

    assertEquals(Kind.QUARANTINED, status());
  }

  // ---------------------------------------------------------------- answering

  @Test
  void remembersAnIncarnationBeforeItSaysSo() {
    probe.tell(acceptor, 3, hello(OLD, Kind.RETURNING));
    boolean before = probe.journal().syncs() > 0;

    List<Message> said = probe.said(3);

    assertFalse(before);
    assertTrue(probe.journal().syncs() > 0);
    assertTrue(said.contains(new Message.Met(OLD, Kind.RETURNING, Opinion.TRUSTS)), said::toString);
    assertEquals(Optional.of(OLD), probe.journal().met(new ReplicaId(3)));
  }

  /** The history of the replica that asks. It tells the incarnations 4, 6 and 7. */
  private static final IncarnationHistory ASKING =
      new IncarnationHistory(List.of(4L, 6L, 7L), new Incarnation(11, 9));

  /**
   * What each status answers to each question: V vouches, t trusts, - abstains, d doubts, X
   * objects. Of each question first that nobody was met, then one that it follows, itself, and one
   * that it does not follow.
   */
  @Test
  void answersAsFarAsItsOwnDiskCanTell() {
    List<String> table = new ArrayList<>();
    for (Kind own : Kind.values()) {
      StringBuilder line = new StringBuilder(own + ":");
      for (Kind as : List.of(Kind.FRESH, Kind.RETURNING, Kind.VOTING, Kind.REPAIRING)) {
        line.append(' ').append(opinion(own, Optional.empty(), as));
        for (long incarnation : new long[] {6, 9, 8}) {
          line.append(opinion(own, Optional.of(new Incarnation(11, incarnation)), as));
        }
      }
      table.add(line.toString());
    }

    assertEquals(
        List.of(
            "FRESH: tXXX ---- ---- ----",
            "RETURNING: tXXX tttd tttd tttd",
            "VOTING: tXXX tVtX tVtX tVtX",
            "QUARANTINED: -XXX ---- ---- ----",
            "REPAIRING: -XXX ---- ---- ----"),
        table);
  }

  private char opinion(Kind own, Optional<Incarnation> met, Kind as) {
    given(new MemoryJournal(new Incarnation(5, 1), DiskStatus.of(own)));
    met.ifPresent(incarnation -> probe.journal().meet(new ReplicaId(3), incarnation));
    probe.tell(acceptor, 3, new Message.Hello(ASKING, as));
    return switch (probe.last(Message.Met.class).orElseThrow().opinion()) {
      case VOUCHES -> 'V';
      case TRUSTS -> 't';
      case ABSTAINS -> '-';
      case DOUBTS -> 'd';
      case OBJECTS -> 'X';
    };
  }

  /** The incarnation that was met before, and whether the asking one is met now. */
  @Test
  void meetsAnIncarnationThatFollowsTheOneItHasMetAndNoOther() {
    List<String> met = new ArrayList<>();
    for (long incarnation = 2; incarnation <= 10; incarnation++) {
      for (long directory : new long[] {11, 12}) {
        given(new MemoryJournal());
        probe.journal().meet(new ReplicaId(3), new Incarnation(directory, incarnation));
        probe.tell(acceptor, 3, new Message.Hello(ASKING, Kind.RETURNING));
        if (probe.journal().met(new ReplicaId(3)).equals(Optional.of(ASKING.latest()))) {
          met.add(directory + "." + incarnation);
        }
      }
    }

    assertEquals(List.of("11.2", "11.3", "11.4", "11.6", "11.7", "11.9"), met);
  }

  /** It may have lost the latest of those that it had met. */
  @Test
  void aDiskThatHasLostSomethingForgetsWhomItHasMetAndHearsOfThemAgain() {
    MemoryJournal journal = new MemoryJournal(OLD, DiskStatus.repairing(LEADER, 0));
    journal.meet(new ReplicaId(3), NEW);
    given(journal);
    Optional<Incarnation> forgotten = journal.met(new ReplicaId(3));
    Message.Hello asked = probe.only(Message.Hello.class).get(0);

    given(new MemoryJournal());
    probe.journal().meet(new ReplicaId(2), OLD);
    probe.tell(acceptor, 2, asked);

    assertEquals(Optional.empty(), forgotten);
    assertTrue(probe.said(2).contains(hello(probe.journal().incarnation(), Kind.VOTING)));
  }

  @Test
  void aNewDiskIsNotRememberedUntilItMayHaveVoted() {
    probe.tell(acceptor, 3, hello(NEW, Kind.FRESH));

    assertEquals(Opinion.TRUSTS, probe.last(Message.Met.class).orElseThrow().opinion());
    assertEquals(Optional.empty(), probe.journal().met(new ReplicaId(3)));
  }

  @Test
  void tellsItsOwnIncarnationToAReplicaThatMayHaveForgottenIt() {
    probe.tell(acceptor, 3, hello(NEW, Kind.FRESH));

    assertTrue(probe.said(3).contains(hello(probe.journal().incarnation(), Kind.VOTING)));
  }

  /**
   * Met before or not, and trusted or not: only who is older than one that was met is named, once.
   */
  @Test
  void reportsADistrustedReplicaAndTheLaterIncarnationThatWasMet() {
    Incarnation older = new Incarnation(11, 5);
    probe.tell(acceptor, 3, hello(NEW, Kind.FRESH));
    probe.tell(acceptor, 3, hello(OLD, Kind.RETURNING));
    probe.tell(acceptor, 4, hello(OLD, Kind.QUARANTINED));
    probe.tell(acceptor, 3, hello(older, Kind.RETURNING));
    probe.tell(acceptor, 3, hello(older, Kind.RETURNING));

    probe.all();
    List<Event> distrusted =
        probe.events().stream().filter(Event.Distrusted.class::isInstance).toList();
    assertEquals(List.of(new Event.Distrusted(new ReplicaId(3), older, OLD)), distrusted);
  }

  // ---------------------------------------------------------------- a damaged disk

  private static final long BOUND = 170;

  /** The log has lost slots, none above the bound. This one is applied. */
  private void repairing(long applied) {
    given(new MemoryJournal(NEW, DiskStatus.repairing(ballot(8, 4), BOUND)));
    pass(100);
    if (applied > 0) {
      probe.journal().install(applied);
    }
    probe.tell(acceptor, 1, new Message.Known(applied));
  }

  @Test
  void aQuarantineDoesNotEndByItself() {
    given(NEW, Kind.QUARANTINED);

    pass(10_000);

    assertEquals(List.of(), probe.only(Message.Hello.class));
    assertEquals(Kind.QUARANTINED, status());
  }

  @Test
  void anOldDiskThatIsRepairedIsRecognised() {
    repairing(BOUND);
    pass(100);

    met(2, Kind.REPAIRING, Opinion.OBJECTS);

    assertEquals(Kind.QUARANTINED, status());
  }

  @Test
  void votesOnlyWhenItsStateHoldsAllThatItMayHaveAccepted() {
    repairing(BOUND - 1);
    pass(100);
    votes();
    Kind early = status();

    probe.journal().install(BOUND);
    pass(100);
    votes();

    assertEquals(Kind.REPAIRING, early);
    assertEquals(Kind.VOTING, status());
    assertEquals(ballot(8, 4), probe.journal().promised());
    assertEquals(BOUND, probe.journal().truncated());
  }

  @Test
  void aRepairedAcceptorRejectsBallotsBelowItsBound() {
    repairing(BOUND);
    pass(100);
    votes();
    probe.all();

    probe.tell(acceptor, 2, new Message.Accept(ballot(7, 3), 500, batch("a"), 0));

    assertEquals(
        List.of(new Message.Rejected(ballot(7, 3), ballot(8, 4))),
        probe.only(Message.Rejected.class));
  }

  @Test
  void asksTheLeaderForSlotsWhileItWaitsForThem() {
    repairing(10);
    probe.tell(acceptor, 2, new Message.Accept(LEADER, 11, batch("a"), 10));
    probe.all();

    pass(25);

    assertTrue(probe.said(2).contains(new Message.Submit(Bytes.EMPTY)));
  }

  @Test
  void asksForNoMoreSlotsOnceItHasThemAll() {
    repairing(10);
    probe.tell(acceptor, 1, new Message.Known(BOUND));
    probe.tell(acceptor, 2, new Message.Accept(LEADER, 200, batch("a"), 199));
    probe.all();

    pass(25);

    assertEquals(List.of(), probe.only(Message.Submit.class));
  }

  /** An idle leader sends only keep-alives. */
  @Test
  void anAcceptorThatMayNotVoteHearsAnIdleLeader() {
    given(NEW, Kind.QUARANTINED);
    probe.all();

    probe.tell(acceptor, 2, new Message.Confirm(LEADER, 1));
    pass(25);

    assertTrue(probe.said(1).contains(new Message.Heard(LEADER, Ballot.NONE)));
  }

  @Test
  void anAcceptorThatMayNotVoteStillTellsItsLearnerAndElectorAboutTheLeader() {
    given(NEW, Kind.QUARANTINED);
    probe.all();

    probe.tell(acceptor, 2, new Message.Accept(LEADER, 11, batch("a"), 10));
    pass(25);

    List<Message> said = probe.said(1);
    assertTrue(said.contains(new Message.Proposed(LEADER, 11, batch("a"), 10)), said::toString);
    assertTrue(said.contains(new Message.Voting(false)), said::toString);
    assertTrue(said.contains(new Message.Heard(LEADER, Ballot.NONE)), said::toString);
  }
}
