package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.fixtures.Clocks;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/** How a leader of five replicas treats commands and reads, by the round trip to its quorum. */
class DistantQuorumTest {
  private static final Ballot OURS = ballot(1, 1);
  private static final int BATCH = 10;

  private final Probe probe = new Probe(1);
  private long elapsed = 1_000;
  private long slot = 1;
  private final Proposer proposer =
      new Proposer(
          probe.journal(),
          new ProposerSettings(
              Probe.replicas(5),
              Quorums.majority(5),
              new Timing(5_000, 250, 300, 2_000, 75, 0, 2),
              new Sizes(8, BATCH, 10_000)),
          Clocks.by(() -> elapsed));

  private void lead(long roundTripMs) {
    probe.tell(proposer, 1, new Message.Lead(0, 0));
    for (int acceptor = 1; acceptor <= 3; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(OURS, 1, List.of(), 0, 0, 0));
    }
    chooseAfter(roundTripMs);
    probe.all();
  }

  private void chooseAfter(long ms) {
    elapsed += ms;
    probe.tell(proposer, 1, Probe.slotChosen(OURS, slot++));
  }

  private List<String> submit(String commands) {
    return tell(new Message.Submit(Bytes.utf8(commands)));
  }

  /** Returns the accepts, confirmations and alarms that follow. */
  private List<String> tell(Message.ToProposer message) {
    probe.all();
    probe.tell(proposer, 1, message);
    return probe.said(1).stream().map(DistantQuorumTest::text).toList();
  }

  private static String text(Message message) {
    if (message instanceof Message.Accept accept) {
      return "accept " + accept.batch().commands().size();
    }
    return message instanceof Message.Alarm alarm
        ? "alarm " + alarm.afterMs()
        : message.getClass().getSimpleName();
  }

  @Test
  void commandsGatherForAPartOfTheRoundTrip() {
    lead(40);
    assertEquals(List.of("accept 3"), submit("aaa"));
    elapsed += 1;
    assertEquals(List.of("alarm 4"), submit("b"));
    assertEquals(List.of(), submit("ccc"));

    elapsed += 4;

    assertEquals(List.of("accept 4"), tell(new Message.Alarm(4)));
    assertEquals(List.of(), tell(new Message.Alarm(4)));
  }

  @Test
  void anEarlyAlarmIsSetAgain() {
    lead(40);
    submit("a");
    submit("b");
    elapsed += 4;

    assertEquals(List.of("alarm 1"), tell(new Message.Alarm(5)));
  }

  @Test
  void aLostAlarmDelaysOnlyOneSlot() {
    lead(40);
    submit("a");
    submit("b");
    elapsed += 40;

    assertEquals(List.of("accept 1"), tell(Probe.slotChosen(OURS, 2)));
    assertEquals(List.of("alarm 5"), submit("c"));
  }

  @Test
  void aFullBatchDoesNotWait() {
    lead(40);
    submit("a");

    assertEquals(List.of("accept " + BATCH), submit("b".repeat(BATCH)));
  }

  @Test
  void aBatchGrowsToItsShareOfTheBytesInFlight() {
    lead(40);
    submit("a".repeat(700));

    assertEquals(List.of("alarm 5"), submit("b".repeat(50)));
    assertEquals(List.of("accept 100"), submit("c".repeat(50)));
  }

  @Test
  void aFormerLeaderIgnoresItsAlarm() {
    lead(40);
    submit("a");
    submit("b");
    tell(new Message.Lead(5, 0));
    elapsed += 5;

    assertEquals(List.of(), tell(new Message.Alarm(5)));
  }

  @Test
  void aReadDoesNotWaitForAnOpenSlot() {
    lead(40);
    submit("a");

    assertEquals(List.of("Confirm"), tell(new Message.Read(1)));
  }

  @Test
  void withANearQuorumRequestsGatherHoweverLongSlotsTakeUnderLoad() {
    lead(1);
    for (int i = 0; i < 100; i++) {
      submit("a");
      chooseAfter(100);
    }
    submit("aa");
    elapsed += 50;

    assertEquals(List.of(), tell(new Message.Read(1)));
    assertEquals(List.of(), submit("b"));
    assertEquals(List.of("accept 2"), submit("c"));
  }

  @Test
  void noSlotFollowsThoseThatFillTheWindowWithBytes() {
    String command = "x".repeat(1_500_000);
    lead(1);

    for (int open = 0; open < Window.MAX_BYTES; open += command.length()) {
      assertEquals(List.of("accept 1500000"), submit(command));
    }
    assertEquals(List.of(), submit(command));
    assertEquals(List.of("accept 1500000"), tell(Probe.slotChosen(OURS, slot)));
  }

  @Test
  void confirmationsShowThatTheQuorumHasMovedAway() {
    lead(0);
    long end = elapsed + 2 * NetworkDelay.PERIOD_MS + 100;
    for (long confirmation = 1; elapsed < end; confirmation++) {
      probe.tell(proposer, 1, new Message.Read(confirmation));
      elapsed += 40;
      for (int acceptor = 1; acceptor <= 3; acceptor++) {
        probe.tell(proposer, acceptor, new Message.Confirmed(OURS, confirmation));
      }
    }
    submit("a");

    assertEquals(List.of("alarm 5"), submit("b"));
  }

  /** Returns how many acceptors are asked to accept the last slot. */
  private long writeUntilAReview(long slotMs, long quickSlotMs) {
    long end = elapsed + NetworkDelay.REVIEW_MS;
    for (int i = 1; elapsed < end; i++) {
      submit("a");
      chooseAfter(i % 100 == 0 ? quickSlotMs : slotMs);
    }
    submit("a");
    return probe.only(Message.Accept.class).stream().filter(Message.Accept::requestsVote).count()
        + 1;
  }

  @Test
  void aDistantQuorumIsComparedWithTheOthersNowAndThen() {
    lead(40);

    assertEquals(5, writeUntilAReview(40, 40));
  }

  @Test
  void aQuorumThatIsSometimesQuickStays() {
    lead(1);

    assertEquals(3, writeUntilAReview(40, 1));
  }
}
