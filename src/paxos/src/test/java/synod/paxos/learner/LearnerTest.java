package synod.paxos.learner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.RecordingMachine;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Progress;

class LearnerTest {
  private static final Ballot NONE = Ballot.NONE;
  private static final Ballot LEADER = ballot(2, 2);
  private static final List<Ballot> BALLOTS = List.of(ballot(1, 1), ballot(2, 1), ballot(3, 1));
  private static final Learner.Settings SETTINGS =
      new Learner.Settings(
          Probe.replicas(3), Quorums.majority(3), 4, 100, Learner.Settings.Retain.ALL);

  private final Probe probe = new Probe(1);
  private final RecordingMachine machine = new RecordingMachine((slot, batch) -> {});

  /**
   * The ballot that the own acceptor holds slot 1 at, that a leader announced, that was counted.
   */
  record Case(Ballot own, Ballot announced, Ballot counted, int order) {
    boolean chosen() {
      return own.equals(announced) || own.equals(counted);
    }
  }

  static List<Case> table() {
    List<Case> cases = new ArrayList<>();
    List<Ballot> orNone = new ArrayList<>(BALLOTS);
    orNone.add(NONE);
    for (Ballot own : BALLOTS) {
      for (Ballot announced : orNone) {
        for (Ballot counted : orNone) {
          for (int order = 0; order < 6; order++) {
            cases.add(new Case(own, announced, counted, order));
          }
        }
      }
    }
    return cases;
  }

  private Learner learner() {
    return new Learner(machine, Clocks.standing(), SETTINGS, (slot, batch) -> {});
  }

  /** Slot 1 is applied exactly if the own batch is of the ballot of which something was proven. */
  @ParameterizedTest
  @MethodSource("table")
  void appliesABatchOnlyAtTheBallotThatIsProven(Case c) {
    Learner learner = learner();
    Runnable journaled =
        () -> probe.tell(learner, 1, new Message.Journaled(c.own(), 1, batch("own"), 0));
    Runnable announced = () -> announce(learner, c.announced());
    Runnable counted = () -> count(learner, c.counted());

    List<Runnable> steps = new ArrayList<>(List.of(journaled, announced, counted));
    steps.remove(c.order() / 2).run();
    steps.remove(c.order() % 2).run();
    steps.remove(0).run();

    assertEquals(c.chosen(), machine.applied() == 1);
  }

  private void announce(Learner learner, Ballot ballot) {
    if (!ballot.equals(NONE)) {
      probe.tell(learner, 2, new Message.Chosen(ballot, 1));
    }
  }

  private void count(Learner learner, Ballot ballot) {
    if (!ballot.equals(NONE)) {
      count(learner, ballot, 1);
    }
  }

  private void count(Learner learner, Ballot ballot, long slot) {
    probe.tell(learner, 1, new Message.Accepted(ballot, slot));
    probe.tell(learner, 2, new Message.Accepted(ballot, slot));
  }

  @Test
  void doesNotExtendAnAnnouncementToAnotherBallot() {
    Learner learner = learner();
    probe.tell(learner, 1, new Message.Journaled(BALLOTS.get(1), 1, batch("x"), 0));
    probe.tell(learner, 2, new Message.Chosen(BALLOTS.get(0), 1));
    probe.tell(learner, 2, new Message.Chosen(BALLOTS.get(1), 0));

    assertEquals(0, machine.applied());
  }

  @Test
  void appliesInOrderEachSlotOnceInWhateverOrderTheyCome() {
    Learner learner = learner();
    Ballot ballot = BALLOTS.get(0);
    for (long slot : List.of(3L, 2L, 3L, 1L, 1L)) {
      probe.tell(learner, 1, new Message.Journaled(ballot, slot, batch("c" + slot), 3));
    }

    assertEquals(List.of(batch("c1"), batch("c2"), batch("c3")), machine.batches());
    assertEquals(
        List.of(1L, 2L, 3L),
        probe.only(Message.Applied.class).stream().map(a -> a.slot()).toList());
  }

  @Test
  void goesOnFromTheAppliedSlotInANewIncarnation() {
    Learner learner = learner();
    probe.tell(learner, 2, new Message.Learned(1, List.of(batch("a"), batch("b")), 2));

    Learner next = learner();
    probe.tell(next, 2, new Message.Learned(2, List.of(batch("b"), batch("c")), 3));

    assertEquals(List.of(batch("a"), batch("b"), batch("c")), machine.batches());
  }

  @Test
  void slotsFarAheadAreNotHeldInMemory() {
    Learner learner = learner();
    Ballot ballot = BALLOTS.get(0);
    Batch quarter = batch("c".repeat(Progress.MAX_BUDGET / 4));
    for (long slot = 10; slot >= 1; slot--) {
      probe.tell(learner, 1, new Message.Journaled(ballot, slot, quarter, 10));
    }

    assertEquals(4, machine.applied());
  }

  @Test
  void holdsNoMoreInMemoryHoweverMuchIsApplied() {
    Learner learner = learner();
    Ballot ballot = BALLOTS.get(0);
    long last = 10L * SETTINGS.window();
    for (long slot = 1; slot <= last; slot++) {
      count(learner, ballot, slot);
      probe.tell(learner, 1, new Message.Journaled(ballot, slot, batch("c"), 0));
    }

    assertEquals(last, machine.applied());
  }

  /** The last applied slot comes once more, then all that it holds at most. */
  @Test
  void holdsNothingOfASlotThatIsApplied() {
    Learner learner = learner();
    Ballot ballot = BALLOTS.get(0);
    probe.tell(learner, 1, new Message.Journaled(ballot, 1, batch("c"), 1));
    for (long slot = 1; slot <= 1 + 4L * SETTINGS.window(); slot++) {
      probe.tell(learner, 1, new Message.Journaled(ballot, slot, batch("c"), 1));
    }

    assertEquals(1, machine.applied());
  }

  /**
   * The announced prefix ends below, at and above each of three slots; the middle one was accepted
   * at the leader's ballot, at a lower or a higher one, or not at all. Of a leader below the
   * highest heard of nothing is believed any more: its successor says it again.
   */
  @ParameterizedTest
  @CsvSource({
    "0, same, 0", "1, same, 1", "2, same, 2", "3, same, 3", "4, same, 3",
    "0, lower, 0", "1, lower, 1", "2, lower, 1", "3, lower, 1", "4, lower, 1",
    "0, higher, 0", "1, higher, 0", "2, higher, 0", "3, higher, 0", "4, higher, 0",
    "0, none, 0", "1, none, 1", "2, none, 1", "3, none, 1", "4, none, 1"
  })
  void appliesThePrefixUpToTheFirstSlotThatItProvesNothingAbout(
      long prefix, String middle, long applied) {
    Learner learner = learner();
    probe.tell(learner, 1, new Message.Journaled(LEADER, 1, batch("a"), 0));
    probe.tell(learner, 1, new Message.Journaled(LEADER, 3, batch("c"), 0));
    if (!middle.equals("none")) {
      long round = middle.equals("same") ? 2 : middle.equals("lower") ? 1 : 3;
      probe.tell(learner, 1, new Message.Journaled(ballot(round, 2), 2, batch("b"), 0));
    }

    probe.tell(learner, 2, new Message.Chosen(LEADER, prefix));
    probe.tell(learner, 2, new Message.Chosen(LEADER, prefix));

    assertEquals(applied, machine.applied());
  }

  /** Counted once per acceptor: the own disk and a doubled answer of one other are two of five. */
  @Test
  void aDoubledAnswerIsNoQuorum() {
    Learner.Settings five =
        new Learner.Settings(
            Probe.replicas(5), Quorums.majority(5), 4, 100, Learner.Settings.Retain.ALL);
    Learner leader = new Learner(machine, Clocks.standing(), five, (slot, batch) -> {});
    Ballot own = ballot(2, 1);
    probe.tell(leader, 1, new Message.Journaled(own, 1, batch("a"), 0));
    for (int acceptor : List.of(2, 1, 2, 1, 2)) {
      probe.tell(leader, acceptor, new Message.Accepted(own, 1));
    }
    assertEquals(0, machine.applied());
    assertEquals(List.of(), probe.only(Message.SlotChosen.class));

    probe.tell(leader, 4, new Message.Accepted(own, 1));

    assertEquals(1, machine.applied());
    List<ReplicaId> quorum = List.of(new ReplicaId(2), new ReplicaId(1), new ReplicaId(4));
    assertEquals(
        List.of(new Message.SlotChosen(own, 1, quorum)), probe.only(Message.SlotChosen.class));
  }
}
