package synod.paxos.learner.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.learner.Learner;

/** The log on its way from a {@link LogSender} to a {@link LogFetcher}. */
class LogTransferTest {
  private static final int FETCH_MS = 100;
  private static final int TICK_MS = 10;
  private static final int KEPT_BYTES = 2 << 20;
  private static final Ballot LEADER = ballot(1, 3);
  private static final Batch SMALL = batch("x");
  private static final Batch PAGE = batch("x".repeat(LogSender.PAGE_BYTES));
  private static final Learner.Settings SETTINGS =
      new Learner.Settings(
          Probe.replicas(3),
          Quorums.majority(3),
          4,
          FETCH_MS,
          new Learner.Settings.Retain(100, KEPT_BYTES));

  private final TestLearner sender = new TestLearner(1, SETTINGS);
  private final TestLearner late = new TestLearner(2, SETTINGS);

  private void write(int slots, Batch batch) {
    long applied = sender.machine.applied();
    sender.hear(
        3, new Message.Learned(applied + 1, Collections.nCopies(slots, batch), applied + slots));
  }

  /** Returns the sender's answers to a fetch. */
  private List<Message> fetch(long from) {
    sender.hear(late, new Message.Fetch(from));
    return sender.probe.said(late.id);
  }

  private static List<Long> pagesIn(List<Message> messages) {
    return messages.stream()
        .filter(message -> message instanceof Message.Learned page && !page.batches().isEmpty())
        .map(page -> ((Message.Learned) page).from())
        .toList();
  }

  private static Message.AskGap questionIn(List<Message> messages) {
    return assertInstanceOf(Message.AskGap.class, messages.getLast());
  }

  private void run(int ticks) {
    for (int i = 0; i < ticks; i++) {
      sender.pass(TICK_MS);
      late.pass(TICK_MS);
      late.probe.said(sender.id).forEach(said -> sender.hear(late, said));
      sender.probe.said(late.id).forEach(said -> late.hear(sender, said));
    }
  }

  /** The replicas that the late one has sent a fetch to since the last call. */
  private List<Integer> asked() {
    return late.probe.all().stream()
        .filter(envelope -> envelope.message() instanceof Message.Fetch)
        .map(envelope -> envelope.to().number())
        .toList();
  }

  /** One tick of the late replica, which hears of these slots from the leader. */
  private void tickUnderTheLeader(long chosen) {
    late.hear(3, new Message.Chosen(LEADER, chosen));
    late.pass(TICK_MS);
  }

  // ---------------------------------------------------------------- the sender

  @Test
  void sendsPagesUpToItsBudgetAndFurtherOnesWhenTheyAreAcknowledged() {
    write(10, PAGE);

    assertEquals(List.of(1L, 2L), pagesIn(fetch(1)));
    assertEquals(List.of(3L, 4L, 5L, 6L), pagesIn(fetch(3)));
  }

  @Test
  void aRepeatedFetchGetsAQuestionAndNoSecondCopy() {
    write(10, PAGE);
    fetch(1);

    List<Message> answers = fetch(1);

    assertEquals(List.of(), pagesIn(answers));
    assertEquals(3, questionIn(answers).next());
  }

  @Test
  void sendsLostPagesAgainOnceHoweverManyAnswersSaySo() {
    write(10, PAGE);
    fetch(1);
    var gap = new Message.Gap(questionIn(fetch(1)).question(), 2);

    sender.hear(late, gap);
    sender.hear(late, gap);

    assertEquals(List.of(2L, 3L), pagesIn(sender.probe.said(late.id)));
  }

  @Test
  void aCrashOfTheSenderSendsNoPageTwice() {
    write(10, PAGE);
    fetch(1);

    sender.restart();

    assertEquals(List.of(), pagesIn(fetch(1)));
    assertEquals(3, pagesIn(fetch(3)).get(0));
  }

  /** The sender does not lead, so no accept brings the peer the later slots. */
  @Test
  void aPeerThatHadCaughtUpGetsLaterSlotsWhenItAsks() {
    write(3, SMALL);
    fetch(1);
    fetch(4);
    write(3, SMALL);

    assertEquals(List.of(4L), pagesIn(fetch(4)));
  }

  /** So it is for a guest: only a page would tell it that the slot is chosen. */
  @Test
  void aPeerThatHearsNoLeaderRecoversFromALostFirstPage() {
    write(3, SMALL);
    fetch(1);

    run(100);

    assertEquals(3, late.machine.applied());
  }

  @Test
  void aPeerThatHasLostItsDiskGetsTheLogAgain() {
    write(3, SMALL);
    fetch(1);
    fetch(4);

    assertEquals(List.of(1L), pagesIn(fetch(1)));
  }

  // ---------------------------------------------------------------- retention

  private long keptSlots() {
    sender.pass(1);
    return sender.machine.applied() - sender.probe.journal().truncated();
  }

  @Test
  void theLogStaysFromThePeersLastFetchOn() {
    write(10, PAGE);
    fetch(1);
    write(14, PAGE);
    sender.pass(1);
    assertEquals(0, sender.probe.journal().truncated());

    fetch(3);
    sender.pass(1);

    assertEquals(2, sender.probe.journal().truncated());
  }

  @Test
  void theLogStaysForAPeerThatIsAsFastAsTheWrites() {
    write(19, PAGE);
    fetch(1);
    write(10, PAGE);

    for (long from = 2; from < 100; from++) {
      sender.pass(2 * FETCH_MS);
      write(1, PAGE);
      fetch(from);
      assertEquals(29, keptSlots());
    }
  }

  @Test
  void theLogDoesNotStayForADeadPeer() {
    write(10, PAGE);
    fetch(1);

    write(17, PAGE);

    assertTrue(keptSlots() * PAGE.size() <= KEPT_BYTES);
  }

  /** The peer gets two thirds of the writes. A small batch takes more memory than log. */
  @ParameterizedTest
  @ValueSource(ints = {100, LogSender.PAGE_BYTES})
  void theLogThatStaysForASlowPeerHasABound(int size) {
    Batch batch = batch("x".repeat(size));
    int perPage = Math.max(1, LogSender.PAGE_BYTES / batch.size());
    for (long from = 1; from > sender.probe.journal().truncated(); from += 2L * perPage) {
      write(3 * perPage, batch);
      fetch(from);
      assertTrue(keptSlots() * batch.size() <= 2L * KEPT_BYTES, "from " + from);
    }
  }

  /** Under load, the sender has applied a further slot when the last acknowledgement arrives. */
  @Test
  void theLogDoesNotStayForAPeerThatHasCaughtUp() {
    write(3, SMALL);
    fetch(1);
    write(1, SMALL);
    fetch(4);

    write(200, SMALL);

    assertEquals(100, keptSlots());
  }

  // ---------------------------------------------------------------- the fetcher

  @Test
  void asksTheLeaderWhileItIsHeard() {
    for (int i = 0; i < 3; i++) {
      tickUnderTheLeader(5);
    }

    assertEquals(List.of(3, 3, 3), asked());
  }

  /** Otherwise a second peer would send the same pages, and take half of the link. */
  @Test
  void staysWithALeaderWhoseAnnouncementsWaitBehindItsPages() {
    tickUnderTheLeader(5);
    late.hear(1, new Message.Learned(1, List.of(SMALL), 5));
    late.links.receiving.addAll(List.of(1, 3));

    for (int i = 0; i < 3 * FETCH_MS / TICK_MS; i++) {
      late.pass(TICK_MS);
    }

    assertEquals(List.of(3), asked().stream().distinct().toList());
  }

  @Test
  void asksTheOthersIfTheLeaderIsHeardButDoesNotAnswer() {
    for (int i = 0; i < FETCH_MS / TICK_MS + 2; i++) {
      tickUnderTheLeader(5);
    }

    assertTrue(asked().contains(1));
  }

  @Test
  void staysWithTheLeaderWhileItsLargePageArrives() {
    late.links.receiving.add(3);

    for (int i = 0; i < 5 * FETCH_MS / TICK_MS; i++) {
      tickUnderTheLeader(5);
    }

    assertEquals(List.of(3), asked().stream().distinct().toList());
  }

  @Test
  void reportsAGapOnlyForASlotThatWasSentAndIsNotHere() {
    late.hear(sender, new Message.Learned(1, List.of(SMALL), 5));
    late.probe.all();

    late.hear(sender, new Message.AskGap(2, 7));
    assertEquals(List.of(), late.probe.said(sender.id));
    late.hear(sender, new Message.AskGap(3, 7));
    assertEquals(List.of(new Message.Gap(7, 2)), late.probe.said(sender.id));
  }

  @Test
  void looksOnItsOwnDiskBeforeItReportsAGap() {
    late.probe.journal().accept(new Acceptance(1, LEADER, SMALL));
    late.hear(3, new Message.Chosen(LEADER, 1));

    late.hear(sender, new Message.AskGap(2, 7));
    assertEquals(List.of(), late.probe.said(sender.id));
    late.probe.only(Message.Recalled.class).forEach(page -> late.hear(late, page));

    assertEquals(1, late.machine.applied());
  }

  /** The late replica installs the sender's snapshot of three slots. */
  private void givenASnapshot() {
    write(3, SMALL);
    sender.truncate();
    fetch(1);
    fetch(1).forEach(offer -> late.hear(sender, offer));
    late.probe.said(sender.id).forEach(said -> sender.hear(late, said));
    sender.probe.said(late.id).forEach(said -> late.hear(sender, said));
    tickUnderTheLeader(50);
    assertEquals(3, late.machine.applied());
    assertEquals(List.of(sender.id), asked());
  }

  /** The leader withholds its accepts until it gets a fetch. */
  @Test
  void returnsToTheLeaderWhenTheSenderOfItsSnapshotHasLittleMore() {
    givenASnapshot();

    late.hear(sender, new Message.Learned(4, Collections.nCopies(20, SMALL), 40));
    assertEquals(List.of(sender.id), asked());
    late.hear(sender, new Message.Learned(24, Collections.nCopies(20, SMALL), 44));
    assertEquals(List.of(3), asked());
  }

  @Test
  void givesUpTheDeadSenderOfItsSnapshotWhileLargeAcceptsArrive() {
    givenASnapshot();
    late.links.receiving.add(3);

    for (int i = 0; i < 2 * FETCH_MS / TICK_MS; i++) {
      tickUnderTheLeader(50);
    }

    assertTrue(asked().contains(3));
  }
}
