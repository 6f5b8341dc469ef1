package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.fixtures.Clocks;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.RecordingMachine;
import synod.paxos.ReplicaId;
import synod.paxos.learner.Learner;

/** A learner that has missed slots, and the peer that it asks. */
class CatchUpLearnerTest {
  private static final Ballot LEADER = ballot(2, 2);
  private static final Learner.Settings SETTINGS =
      new Learner.Settings(
          Probe.replicas(3), Quorums.majority(3), 4, 100, Learner.Settings.Retain.ALL);

  private final Probe probe = new Probe(1);
  private final RecordingMachine machine = new RecordingMachine((slot, batch) -> {});
  private final CatchUpLearner learner =
      new CatchUpLearner(probe.journal(), machine, Clocks.standing(), SETTINGS);

  private static List<Batch> batches(String... commands) {
    return List.of(commands).stream().map(Probe::batch).toList();
  }

  private void given(String... applied) {
    probe.tell(learner, 2, new Message.Learned(1, batches(applied), applied.length));
    probe.all();
  }

  /** Returns the answers to a fetch of replica 3. */
  private List<Message> fetch(long from) {
    probe.tell(learner, 3, new Message.Fetch(from));
    probe.finishReads(learner);
    return probe.said(3);
  }

  private void hold(long slot, Ballot ballot, String commands) {
    probe.journal().accept(new Acceptance(slot, ballot, batch(commands)));
    probe.tell(learner, 1, new Message.Journaled(ballot, slot, batch(commands), 0));
  }

  // ---------------------------------------------------------------- fetching

  /** From below, at, and beyond the next slot. */
  @ParameterizedTest
  @CsvSource({"1, 3", "2, 4", "3, 5", "4, 2", "5, 2"})
  void takesTheNextSlotsOutOfAPiece(long from, long applied) {
    given("a", "b");

    probe.tell(learner, 2, new Message.Learned(from, batches("x", "y", "z"), 0));

    assertEquals(applied, machine.applied());
    assertEquals(batches("a", "b"), machine.batches().subList(0, 2));
  }

  /** Its acceptor may hold another batch in the slot. */
  @Test
  void theLogHoldsEveryAppliedBatch() {
    hold(1, ballot(1, 1), "stale");
    given("a");
    hold(2, LEADER, "b");
    probe.tell(learner, 2, new Message.Chosen(LEADER, 2));

    assertEquals(batches("a", "b"), probe.journal().applied(1, 1_000));
  }

  /** The acknowledgement makes the same peer send further pages. */
  @Test
  void acknowledgesEachPageOnce() {
    probe.tell(learner, 3, new Message.Learned(1, batches("a", "b"), 5));
    assertEquals(List.of(new Message.Fetch(3)), probe.said(3));
    probe.tell(learner, 3, new Message.Learned(1, batches("a", "b"), 5));
    assertEquals(List.of(), probe.said(3));

    probe.tell(learner, 3, new Message.Learned(3, batches("c", "d"), 5));
    assertEquals(List.of(new Message.Fetch(5)), probe.said(3));
    probe.tell(learner, 3, new Message.Learned(5, batches("e"), 5));
    assertEquals(List.of(new Message.Fetch(6)), probe.said(3));
    assertEquals(5, machine.applied());
  }

  /** The batches after the gap follow at once. */
  @Test
  void appliesTheBatchesThatItHoldsOnceTheGapIsFilled() {
    hold(2, LEADER, "b");
    hold(3, LEADER, "c");
    probe.tell(learner, 2, new Message.Chosen(LEADER, 3));
    assertEquals(0, machine.applied());

    probe.tell(learner, 2, new Message.Learned(1, batches("a"), 3));

    assertEquals(batches("a", "b", "c"), machine.batches());
  }

  /** Under load, many messages of a later epoch arrive while one piece is on its way. */
  @Test
  void readsEachSlotOfAnEarlierEpochOnce() {
    var hint = new Message.FetchFrom(new ReplicaId(3));
    learner.start(0, probe.outbox());
    probe.all();

    probe.tell(learner, 1, hint);
    probe.tell(learner, 1, hint);
    assertEquals(List.of(new Message.Fetch(1)), probe.only(Message.Fetch.class));
    probe.tell(learner, 3, new Message.Learned(1, batches("a"), 5));
    probe.tell(learner, 1, hint);
    assertEquals(List.of(new Message.Fetch(2)), probe.only(Message.Fetch.class));

    learner.tick(SETTINGS.fetchMs() / 2, probe.outbox());
    probe.all();
    probe.tell(learner, 1, hint);
    assertEquals(List.of(new Message.Fetch(2)), probe.only(Message.Fetch.class));
  }

  @Test
  void asksItsContactsOnlyWhileItHearsNoLeader() {
    learner.addContacts(List.of(new ReplicaId(7)));
    learner.start(0, probe.outbox());
    probe.tell(learner, 2, new Message.Chosen(LEADER, 5));

    learner.tick(SETTINGS.fetchMs() - 1, probe.outbox());
    assertEquals(List.of(), probe.said(7));

    learner.tick(SETTINGS.fetchMs(), probe.outbox());
    assertEquals(List.of(new Message.Fetch(1)), probe.said(7));
  }

  // ---------------------------------------------------------------- serving peers

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aPageHasAsManyBatchesAsFitOrOne(int perPage) {
    String large = "x".repeat(LogSender.PAGE_BYTES / perPage - batch("").size());
    given(large, large, large, large);

    List<Batch> served = new ArrayList<>();
    while (served.size() < 4) {
      List<Message> pages = fetch(served.size() + 1L);
      assertFalse(pages.isEmpty());
      for (Message page : pages) {
        List<Batch> batches = ((Message.Learned) page).batches();
        assertEquals(Math.min(perPage, 4 - served.size()), batches.size());
        served.addAll(batches);
      }
    }

    assertEquals(batches(large, large, large, large), served);
  }

  /** The own acceptor once accepted another batch where this one was chosen and fetched. */
  @Test
  void servesAppliedBatchesAndNotAcceptedOnes() {
    hold(1, ballot(1, 1), "stale");
    given("chosen");

    assertEquals(List.of(new Message.Learned(1, batches("chosen"), 1)), fetch(1));
  }

  @Test
  void tellsItsElectorAndItsAcceptorHowFarItHasGot() {
    learner.start(0, probe.outbox());
    assertEquals(
        List.of(
            new Message.Applied(0, List.of()),
            new Message.Progress(0, false),
            new Message.Known(0)),
        probe.all().stream().map(Envelope::message).toList());

    given("a");
    learner.tick(10, probe.outbox());

    assertEquals(
        List.of(new Message.Progress(1, false), new Message.Known(1)),
        probe.all().stream().map(Envelope::message).toList());
  }

  @Test
  void fetchesNothingWhenItIsTheOnlyReplica() {
    Learner.Settings one =
        new Learner.Settings(
            Probe.replicas(1), Quorums.majority(1), 4, 100, Learner.Settings.Retain.ALL);
    CatchUpLearner alone = new CatchUpLearner(probe.journal(), machine, Clocks.standing(), one);
    probe.tell(alone, 1, new Message.Chosen(LEADER, 3));

    alone.tick(100, probe.outbox());
    alone.tick(200, probe.outbox());

    assertEquals(List.of(), probe.only(Message.Fetch.class));
  }

  /** A peer that had the missing slots has the next ones too, unless it has died since. */
  @Test
  void asksThePeerThatHelpedForAWhileAndThenTheOthersInTurn() {
    learner.start(1_000, probe.outbox());
    probe.tell(learner, 3, new Message.Learned(1, batches("a", "b"), 5));
    learner.tick(1_010, probe.outbox());
    probe.all();

    List<Integer> asked = new ArrayList<>();
    for (long now : List.of(1_020L, 1_099L, 1_100L, 1_110L)) {
      learner.tick(now, probe.outbox());
      probe.all().stream()
          .filter(envelope -> envelope.message() instanceof Message.Fetch)
          .forEach(envelope -> asked.add(envelope.to().number()));
    }

    assertEquals(List.of(3, 3, 2, 3), asked);
  }

  @Test
  void aPieceEndsWhereItsBytesReachTheBound() {
    String exactly = "x".repeat(LogSender.PAGE_BYTES - batch("").size());
    given(exactly, "a");

    assertEquals(
        List.of(
            new Message.Learned(1, batches(exactly), 2), new Message.Learned(2, batches("a"), 2)),
        fetch(1));
  }

  @Test
  void findsTheAnnouncedBatchInTheJournal() {
    Ballot ballot = ballot(1, 1);
    probe.journal().accept(new Acceptance(1, ballot, batch("a")));
    learner.start(0, probe.outbox());
    probe.tell(learner, 2, new Message.Chosen(ballot, 1));

    learner.tick(10, probe.outbox());
    probe.only(Message.Recalled.class).forEach(recalled -> probe.tell(learner, 1, recalled));

    assertEquals(List.of(batch("a")), machine.batches());
  }

  @Test
  void ignoresABatchOfAnotherBallotInTheJournalAndAsksAPeer() {
    probe.journal().accept(new Acceptance(1, ballot(1, 1), batch("x")));
    learner.start(0, probe.outbox());
    probe.tell(learner, 2, new Message.Chosen(ballot(2, 1), 1));

    learner.tick(10, probe.outbox());
    learner.tick(20, probe.outbox());

    assertEquals(List.of(), machine.batches());
    List<Envelope<?>> fetches =
        probe.all().stream().filter(e -> e.message() instanceof Message.Fetch).toList();
    assertEquals(List.of(2, 3), fetches.stream().map(envelope -> envelope.to().number()).toList());
  }

  @Test
  void asksAPeerWhenItHearsOfNothing() {
    learner.start(0, probe.outbox());

    learner.tick(99, probe.outbox());
    assertEquals(List.of(), probe.only(Message.Fetch.class));
    learner.tick(100, probe.outbox());
    assertEquals(List.of(new Message.Fetch(1)), probe.only(Message.Fetch.class));
  }

  /** An elector that lives anew would else say in its token that nothing is applied here. */
  @Test
  void repeatsItsProgressThoughNothingChanges() {
    probe.tell(learner, 2, new Message.Learned(1, List.of(batch("a")), 1));
    learner.start(0, probe.outbox());
    probe.all();

    learner.tick(99, probe.outbox());
    assertEquals(List.of(), probe.all());
    learner.tick(100, probe.outbox());

    List<Message> said = probe.said(1);
    assertTrue(said.contains(new Message.Progress(1, false)), said::toString);
    assertTrue(said.contains(new Message.Known(1)), said::toString);
  }

  /** From below, at, and beyond the applied slot. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void servesAppliedSlots(long from) {
    probe.journal().accept(new Acceptance(1, ballot(1, 1), batch("x")));
    probe.tell(learner, 2, new Message.Learned(1, List.of(batch("a"), batch("b")), 2));
    probe.all();

    List<Batch> expected =
        LongStream.rangeClosed(from, 2).mapToObj(s -> batch(s == 1 ? "a" : "b")).toList();
    assertEquals(List.of(new Message.Learned(from, expected, 2)), fetch(from));
  }

  @Test
  void doesNotServeSlotsThatAreOnlyAccepted() {
    probe.journal().accept(new Acceptance(1, ballot(1, 1), batch("x")));

    probe.tell(learner, 3, new Message.Fetch(1));

    assertEquals(List.of(new Message.Learned(1, List.of(), 0)), probe.said(3));
  }

  /** By one less than many windows, by exactly as many, by one more; and back. */
  @Test
  void saysThatItIsBehindWhenItIsAndUntilItIsNot() {
    long many = (long) CatchUpLearner.MANY_WINDOWS * SETTINGS.window();
    learner.start(0, probe.outbox());

    for (long known = many - 1; known <= many + 1; known++) {
      probe.all();
      probe.tell(learner, 2, new Message.Chosen(ballot(1, 1), known));
      learner.tick(10, probe.outbox());
      boolean behind =
          probe.only(Message.Progress.class).stream().anyMatch(Message.Progress::behind);
      assertEquals(known > many, behind);
    }

    List<Batch> missing = new ArrayList<>();
    LongStream.range(0, many).forEach(i -> missing.add(batch("c")));
    probe.tell(learner, 2, new Message.Learned(1, missing, many + 1));
    learner.tick(20, probe.outbox());
    assertEquals(
        new Message.Progress(many, false), probe.last(Message.Progress.class).orElseThrow());
  }

  @Test
  void appliesTheSlotsThatItHoldsAfterTheOneThatItFoundInTheJournal() {
    Ballot ballot = ballot(1, 1);
    probe.journal().accept(new Acceptance(1, ballot, batch("a")));
    learner.start(0, probe.outbox());
    probe.tell(learner, 1, new Message.Journaled(ballot, 2, batch("b"), 2));

    learner.tick(10, probe.outbox());
    probe.only(Message.Recalled.class).forEach(recalled -> probe.tell(learner, 1, recalled));

    assertEquals(List.of(batch("a"), batch("b")), machine.batches());
  }

  @Test
  void reportsItsProgressNoMoreOftenThanItFetches() {
    learner.start(1_000, probe.outbox());
    probe.all();

    learner.tick(1_099, probe.outbox());
    List<Message.Progress> early = probe.only(Message.Progress.class);
    learner.tick(1_100, probe.outbox());

    assertEquals(List.of(), early);
    assertEquals(List.of(new Message.Progress(0, false)), probe.only(Message.Progress.class));
  }

  @Test
  void reportsAppliedSlotsAndWhenItFallsBehindAndCatchesUp() {
    RecordingMachine machine = new RecordingMachine((slot, batch) -> {});
    probe.journal().learn(1, batch("a"));
    probe.journal().apply(1);
    machine.apply(1, batch("a"));
    var settings =
        new Learner.Settings(
            Probe.replicas(3), Quorums.majority(3), 1, 100, Learner.Settings.Retain.ALL);
    CatchUpLearner learner =
        new CatchUpLearner(probe.journal(), machine, Clocks.standing(), settings);
    long far = CatchUpLearner.MANY_WINDOWS + 3;

    learner.start(0, probe.outbox());
    probe.tell(learner, 2, new Message.Chosen(ballot(2, 1), far));
    learner.tick(10, probe.outbox());
    List<Batch> missing = LongStream.rangeClosed(2, far).mapToObj(slot -> batch("c")).toList();
    probe.tell(learner, 2, new Message.Learned(2, missing, far));
    learner.tick(20, probe.outbox());

    probe.all();
    List<Event> events = probe.events();
    assertEquals(
        List.of(new Event.Applied(1, 0), new Event.FellBehind(1, far), new Event.Applied(2, 1)),
        events.subList(0, 3));
    assertEquals(new Event.CaughtUp(far), events.getLast());
  }
}
