package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.fixtures.Clocks;
import synod.memory.MemoryJournal;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.Run;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;
import synod.paxos.time.LogClock;

/** A proposer that was asked to lead, and may not propose yet. */
class ProposerWaitsTest {
  private static final ProposerSettings SETTINGS =
      new ProposerSettings(
          Probe.replicas(3), Quorums.majority(3), new Timing(100, 50, 500), new Sizes(2, 8, 16));
  private static final Ballot OURS = ballot(5, 1);

  // ---------------------------------------------------------------- for its disk

  private final Probe returning =
      new Probe(
          1, new MemoryJournal(new Incarnation(11, 6), DiskStatus.of(DiskStatus.Kind.RETURNING)));

  private Proposer givenADiskThatMayNotAnswer() {
    Proposer proposer = new Proposer(returning.journal(), SETTINGS, Probe.caughtUp());
    proposer.tick(1_000, returning.outbox());
    returning.tell(proposer, 1, new Message.Lead(4, 7));
    return proposer;
  }

  @Test
  void makesNoBallotUntilItsDiskMayAnswerAndThenLeads() {
    Proposer proposer = givenADiskThatMayNotAnswer();
    proposer.tick(1_010, returning.outbox());
    List<Envelope<?>> early = returning.all();

    returning.journal().setDiskStatus(DiskStatus.of(DiskStatus.Kind.VOTING));
    proposer.tick(1_020, returning.outbox());

    Message prepare = new Message.Prepare(OURS, 8);
    assertEquals(List.of(), early);
    assertEquals(List.of(prepare, prepare, prepare), returning.only(Message.Prepare.class));
  }

  /** However often it is asked meanwhile: another replica may be able to lead. */
  @Test
  void leavesTheLeadToOthersIfItsDiskMayNotAnswerInTime() {
    Proposer proposer = givenADiskThatMayNotAnswer();
    for (long now = 1_010; now < 1_500; now += 10) {
      proposer.tick(now, returning.outbox());
      returning.tell(proposer, 1, new Message.Lead(4, 7));
    }
    List<Envelope<?>> early = returning.all();

    proposer.tick(1_500, returning.outbox());

    assertEquals(List.of(), early);
    assertEquals(
        List.of(new Message.StoodDown(OURS, Ballot.NONE)), returning.only(Message.StoodDown.class));
  }

  // ---------------------------------------------------------------- for slots that are truncated

  private final Probe probe = new Probe(1);
  private final Proposer proposer = new Proposer(probe.journal(), SETTINGS, Probe.caughtUp());

  private void promises(long chosen, long truncated) {
    probe.tell(proposer, 1, new Message.Promise(OURS, 3, List.of(), 0, chosen, 0));
    probe.tell(proposer, 2, new Message.Promise(OURS, 3, List.of(), 0, 0, truncated));
  }

  /** Phase 1 asked from slot 3 on: truncated elsewhere are the slots before it, it, it and more. */
  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4})
  void proposesNothingWhereAnAcceptorCanTellNothingAnyMore(long truncated) {
    probe.tell(proposer, 1, new Message.Lead(4, 2));
    probe.all();

    promises(2, truncated);

    boolean waits = truncated >= 3;
    List<Message> said = probe.said(1);
    Message news = new Message.Chosen(Ballot.NONE, truncated);
    assertEquals(waits, said.contains(news));
    assertEquals(!waits, said.stream().anyMatch(Message.Accept.class::isInstance));
  }

  @Test
  void repeatsPhase1AndProposesAfterTheSlotsThatItsLearnerHasAppliedMeanwhile() {
    probe.tell(proposer, 1, new Message.Lead(4, 2));
    promises(2, 4);
    probe.all();

    proposer.tick(50, probe.outbox());
    assertEquals(List.of(new Message.Prepare(OURS, 3)), probe.said(2));
    promises(4, 4);

    List<Message.Accept> accepts = probe.only(Message.Accept.class);
    assertEquals(5, accepts.get(0).slot());
    assertTrue(accepts.get(0).batch().noOp());
  }

  @Test
  void givesUpIfItCannotCatchUpHoweverOftenAcceptorsPromiseAgain() {
    probe.tell(proposer, 1, new Message.Lead(4, 2));
    for (long now = 50; now < 500; now += 50) {
      promises(2, 4);
      proposer.tick(now, probe.outbox());
    }
    assertEquals(List.of(), probe.only(Message.StoodDown.class));

    promises(2, 4);
    proposer.tick(500, probe.outbox());

    assertEquals(
        List.of(new Message.StoodDown(OURS, Ballot.NONE)), probe.only(Message.StoodDown.class));
  }

  // ---------------------------------------------------------------- for its learner

  private final LogClock clock = Clocks.standing();

  /** The adopted slot 1 is chosen, and not applied here. A command waits. */
  private Proposer givenALearnerThatLags() {
    Proposer waiting = new Proposer(probe.journal(), SETTINGS, clock);
    var adopted = List.of(new Acceptance(1, ballot(1, 2), Probe.batch("old")));
    probe.tell(waiting, 1, new Message.Lead(4, 0));
    probe.tell(waiting, 1, new Message.Promise(OURS, 1, adopted, 0, 0, 0));
    probe.tell(waiting, 2, new Message.Promise(OURS, 1, adopted, 0, 0, 0));
    probe.all();
    probe.tell(waiting, 3, new Message.Submit(Probe.batch("new").commands()));
    probe.tell(waiting, 1, Probe.slotChosen(OURS, 1));
    return waiting;
  }

  private List<Run> proposedRuns() {
    return probe.only(Message.Accept.class).stream()
        .map(accept -> accept.batch().run())
        .distinct()
        .toList();
  }

  @Test
  void neitherACommandNorAHeartbeatTakesTheSlotOfItsOwnNoOp() {
    Proposer waiting = givenALearnerThatLags();

    waiting.tick(400, probe.outbox());
    probe.tell(waiting, 3, new Message.Submit(Bytes.EMPTY));

    assertEquals(List.of(), proposedRuns());
  }

  @Test
  void opensItsRunWhenTheLearnerRingsAndProposesCommandsAtOnce() {
    Proposer waiting = givenALearnerThatLags();

    Probe.applied(clock, 1);
    probe.tell(waiting, 1, new Message.Alarm(0));

    assertEquals(List.of(new Run(OURS, true), new Run(OURS, false)), proposedRuns());
  }

  @Test
  void opensItsRunAtTheNextTickIfTheAlarmIsLost() {
    Proposer waiting = givenALearnerThatLags();

    Probe.applied(clock, 1);
    waiting.tick(10, probe.outbox());

    assertEquals(List.of(new Run(OURS, true), new Run(OURS, false)), proposedRuns());
  }
}
