package synod.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Figures;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Slowness;
import synod.paxos.proposer.BusyReplicas;

class SlowLeaderTest extends ElectorFixture {
  private static final Figures FAST = Machine.FAST.figures(ALL);
  private static final Figures SLOW = Machine.FAST.withSync(200).figures(ALL);
  private static final Slowness WHY = new Slowness(Slowness.Cause.DISK, 200, 400, SELF, 3);

  private Figures own = FAST;
  private Figures ofOthers = FAST;
  private Ballot ballot = OURS;

  SlowLeaderTest() {
    start(ElectorSettings.DEFAULTS);
  }

  private void start(ElectorSettings settings) {
    var origin = new Elector.Origin(SELF, 0, Ballot.NONE, Clocks.standing(), false, () -> own);
    elector =
        new Elector(origin, Ring.of(ALL), settings, new SplittableRandom(1), BusyReplicas.NONE);
    elector.start(0, outbox);
  }

  /** The replica leads for so many seconds, and its peers answer at once. */
  private void lead(long seconds) {
    for (long end = now + 1_000 * seconds; now < end; now += 250) {
      int asked = said(Message.AskFigures.class).size();
      receive(new Message.Leading(ballot));
      pong(now);
      elector.tick(now, outbox);
      outbox.release();
      if (said(Message.AskFigures.class).size() > asked) {
        receive(ONE, new Message.Measured(ofOthers));
        receive(THREE, new Message.Measured(ofOthers));
      }
      said.removeIf(message -> message instanceof Message.Ping || seconds > 100);
    }
  }

  private void takeOver(long probationMs) {
    hear(THEIRS);
    receive(THREE, new Message.Nominate(THEIRS, WHY, probationMs));
    ballot = new Ballot(6, SELF);
  }

  private long count(Class<? extends Event> kind) {
    return events.stream().filter(kind::isInstance).count();
  }

  private List<Long> probations() {
    return said(Message.Nominate.class).stream().map(Message.Nominate::probationMs).toList();
  }

  @Test
  void aHealthyLeaderAsksNobody() {
    lead(60);

    assertEquals(List.of(), said(Message.AskFigures.class));
  }

  @Test
  void nominatesAfterEightSlowSecondsAndNotAgainAtOnce() {
    own = SLOW;
    lead(8);
    assertEquals(List.of(), probations());

    lead(30);

    assertEquals(List.of(SlowLeader.FIRST_PROBATION_MS), probations());
  }

  @Test
  void triesAgainIfTheSuccessorDoesNotTakeOver() {
    own = SLOW;

    lead(50);

    assertEquals(2, probations().size());
  }

  @Test
  void shortSpellsOfSlownessDoNotAddUp() {
    for (int spell = 0; spell < 10; spell++) {
      own = SLOW;
      lead(7);
      own = FAST;
      lead(1);
    }

    assertEquals(List.of(), probations());
  }

  @Test
  void staysWhenTheOthersAreAsSlow() {
    own = SLOW;
    ofOthers = SLOW;

    lead(60);

    assertEquals(List.of(), probations());
  }

  @Test
  void theSettingTurnsItOff() {
    ElectorSettings usual = ElectorSettings.DEFAULTS;
    start(new ElectorSettings(usual.detection(), usual.lap(), usual.backoff(), false));
    own = SLOW;

    lead(60);

    assertEquals(List.of(), probations());
  }

  @Test
  void aNomineeAsksTheLeaderToHandOver() {
    pong(now);

    takeOver(20_000);

    assertEquals(List.of(new Message.HandOver(THEIRS)), said(Message.HandOver.class));
    assertTrue(events.contains(new Event.Nominated(THEIRS, WHY)));
  }

  @Test
  void aRepeatedAnswerOfTheLeaderMakesNoSecondBallot() {
    pong(now);
    takeOver(20_000);

    receive(THREE, new Message.Successor(THEIRS));
    receive(THREE, new Message.Successor(THEIRS));

    assertEquals(1, said(Message.Lead.class).size());
  }

  @Test
  void ignoresTheNominationOfAFormerLeader() {
    pong(now);
    hear(THEIRS);

    receive(ONE, new Message.Nominate(new Ballot(3, ONE), WHY, 20_000));

    assertEquals(List.of(), said(Message.HandOver.class));
  }

  @Test
  void aSuccessorThatIsSlowTooStaysUntilItHasBeenWellForAnHour() {
    takeOver(20_000);
    own = SLOW;
    lead(2 * 3_600);
    own = FAST;
    lead(3_500);
    own = SLOW;
    lead(20);
    assertEquals(
        List.of(0L, 1L), List.of(count(Event.Nominates.class), count(Event.StaysSlow.class)));

    own = FAST;
    lead(3_601);
    own = SLOW;
    lead(20);

    assertEquals(List.of(SlowLeader.FIRST_PROBATION_MS), probations());
  }

  @Test
  void aSuccessorThatTurnsSlowAfterItsProbationHandsOverWithALongerOne() {
    takeOver(40_000);
    lead(45);
    own = SLOW;

    lead(20);

    assertEquals(List.of(80_000L), probations());
  }

  @Test
  void anotherLeaderInBetweenEndsTheProbation() {
    takeOver(600_000);
    lead(10);
    hear(new Ballot(7, ONE));
    run(now, now + 10);
    ballot = new Ballot(8, SELF);
    own = SLOW;

    lead(20);

    assertEquals(List.of(SlowLeader.FIRST_PROBATION_MS), probations());
  }

  @Test
  void onlyAVoterThatIsUpToDateAndSettledTellsItsFigures() {
    ReplicaId leader = THREE;
    receive(new Message.Progress(1, true));
    receive(leader, new Message.AskFigures());
    receive(new Message.Progress(2, false));
    receive(new Message.Voting(false));
    receive(leader, new Message.AskFigures());
    receive(new Message.Voting(true));
    own = Figures.NONE;
    receive(leader, new Message.AskFigures());
    assertEquals(List.of(), said(Message.Measured.class));

    own = FAST;
    receive(leader, new Message.AskFigures());

    assertEquals(List.of(new Message.Measured(FAST)), said(Message.Measured.class));
  }
}
