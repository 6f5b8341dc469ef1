package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/** Replica 1 leads five. It asks itself, 2 and 3 to accept, and not 4 and 5. */
class QuorumSelectorTest {
  private static final int TIMEOUT = 75;
  private static final int TRIAL = 10 * TIMEOUT;
  private static final int BATCH_BYTES = 1_000;
  private static final Ballot OURS = ballot(1, 1);

  private final Probe probe = new Probe(1);
  private final Proposer proposer =
      new Proposer(
          probe.journal(),
          new ProposerSettings(
              Probe.replicas(5),
              Quorums.majority(5),
              new Timing(5_000, 250, 300, 2_000, TIMEOUT, 0, 0),
              new Sizes(8, BATCH_BYTES, 10_000)),
          Probe.caughtUp());
  private long slot = 1;

  @BeforeEach
  void leads() {
    probe.tell(proposer, 1, new Message.Lead(0, 0));
    for (int acceptor = 1; acceptor <= 3; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(OURS, 1, List.of(), 0, 0, 0));
    }
    choose();
    proposer.tick(0, probe.outbox());
    assertEquals(List.of("pass on 1 behind 1"), words(5));
    probe.all();
  }

  /** The messages to that replica since the last call. */
  private List<String> words(int to) {
    List<String> words = new ArrayList<>();
    for (Message message : probe.said(to)) {
      if (message instanceof Message.Accept accept) {
        words.add(
            (accept.requestsVote() ? "accept " : "pass on ")
                + (accept.slot() + " behind " + accept.chosen()));
      } else if (message instanceof Message.AskVotes ask) {
        words.add("votes " + ask.first() + " to " + ask.last());
      } else if (message instanceof Message.Chosen chosen) {
        words.add("chosen " + chosen.chosen());
      }
    }
    return words;
  }

  private void submit(int from, String commands) {
    probe.tell(proposer, from, new Message.Submit(Bytes.utf8(commands)));
  }

  private void choose() {
    probe.tell(proposer, 1, Probe.slotChosen(OURS, slot));
    slot++;
  }

  private void put(int from, String commands) {
    submit(from, commands);
    choose();
  }

  @Test
  void aReplicaOutsideTheQuorumReceivesAcceptsWithTheTick() {
    put(2, "a");
    put(2, "b");
    assertEquals(
        List.of("accept 2 behind 1", "chosen 2", "accept 3 behind 2", "chosen 3"), words(2));
    assertEquals(List.of("accept 2 behind 1", "accept 3 behind 2"), words(3));
    assertEquals(List.of(), words(4));

    proposer.tick(10, probe.outbox());

    assertEquals(List.of("pass on 2 behind 3", "pass on 3 behind 3"), words(4));
    assertEquals(List.of("pass on 2 behind 3", "pass on 3 behind 3"), words(5));
    assertEquals(List.of("chosen 3"), words(3));
  }

  @Test
  void aWaitingReplicaOutsideTheQuorumReceivesAllDeferredAcceptsAtOnce() {
    put(2, "a");

    put(4, "b");

    assertEquals(List.of("pass on 2 behind 2", "pass on 3 behind 2", "chosen 3"), words(4));
    assertEquals(List.of(), words(5));
  }

  /** Its command waits for a slot. The chosen prefix that it is told must have no gaps. */
  @Test
  void aReplicaThatBeginsToWaitReceivesTheOpenSlotBeforeTheChosenPrefix() {
    submit(2, "a long command");
    submit(4, "b");
    assertEquals(List.of(), words(4));

    choose();

    assertEquals(List.of("pass on 2 behind 2", "pass on 3 behind 2"), words(4));
  }

  @Test
  void aReadFromOutsideTheQuorumBringsTheDeferredAccepts() {
    put(2, "a");

    probe.tell(proposer, 5, new Message.Read(7));

    assertEquals(List.of("pass on 2 behind 2"), words(5));
    assertEquals(List.of(), words(4));
  }

  @Test
  void deferredAcceptsAreSentWhenTheyAreMany() {
    for (int i = 1; i < Followers.MAX_DEFERRED; i++) {
      put(2, "a");
    }
    assertEquals(List.of(), words(4));
    put(2, "a");
    assertEquals(Followers.MAX_DEFERRED, words(4).size());

    put(2, "a".repeat(BATCH_BYTES));
    assertEquals(1, words(5).size() - Followers.MAX_DEFERRED);
  }

  @Test
  void allAcceptorsAreAskedWhenTheQuorumIsTooSlow() {
    submit(2, "a");

    proposer.tick(TIMEOUT - 1, probe.outbox());
    assertEquals(List.of("pass on 2 behind 1"), words(4));
    proposer.tick(TIMEOUT, probe.outbox());
    assertEquals(List.of("votes 2 to 2"), words(4));

    choose();
    put(2, "b");
    assertEquals(List.of("accept 3 behind 2"), words(5).subList(2, 3));
  }

  /** Returns the replicas that the next ballot asks to accept its no-op. */
  private List<Integer> leadAgainWithout(int... silent) {
    List<ReplicaId> ids = IntStream.of(silent).mapToObj(ReplicaId::new).toList();
    probe.tell(proposer, 1, new Message.StepDown(ballot(2, 3)));
    probe.tell(proposer, 1, new Message.Lead(2, 1, ids));
    for (int acceptor : List.of(1, 4, 5)) {
      probe.tell(proposer, acceptor, new Message.Promise(ballot(3, 1), 2, List.of(), 0, 1, 0));
    }
    return asked();
  }

  private List<Integer> asked() {
    return IntStream.rangeClosed(2, 5)
        .filter(id -> words(id).stream().anyMatch(word -> word.startsWith("accept")))
        .boxed()
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"2, 2, '[3, 4]'", "3, 3, '[2, 4]'", "5, 5, '[2, 3]'", "2, 3, '[4, 5]'"})
  void aNewLeaderDoesNotWaitForSilentReplicas(int one, int other, String asked) {
    assertEquals(asked, leadAgainWithout(one, other).toString());
  }

  /** So it is after a restart of the elector, which has not heard anybody yet. */
  @Test
  void aNewLeaderAsksSilentReplicasIfTheOthersAreTooFew() {
    assertEquals(List.of(2, 5), leadAgainWithout(2, 3, 4));
  }

  private static List<ReplicaId> ids(String digits) {
    return digits.chars().mapToObj(digit -> new ReplicaId(digit - '0')).toList();
  }

  /**
   * The open slot is overdue. Each word is the order in which a slot of the trial is accepted.
   * Returns the replicas that are asked for the first slot after the trial.
   */
  private List<Integer> askedAfterATrial(String words) {
    submit(1, "slow");
    proposer.tick(TIMEOUT, probe.outbox());
    for (String word : words.split(" ", -1)) {
      // Opens a slot if none is open.
      submit(1, "");
      probe.tell(proposer, 1, new Message.SlotChosen(OURS, slot++, ids(word)));
    }
    proposer.tick(TIMEOUT + TRIAL, probe.outbox());
    probe.all();
    put(1, "after the trial");
    return asked();
  }

  @ParameterizedTest
  @CsvSource({
    "123, '[2, 3]'",
    "315, '[3, 5]'",
    "241, '[2, 4]'",
    "23451, '[2, 3]'", // the disk of the leader was slow
    "123 145 145, '[4, 5]'",
    "145 145 123, '[4, 5]'",
    "125 135 125, '[2, 5]'",
    "123 145, '[4, 5]'"
  })
  void theAcceptorsThatAnsweredFirstInATrialAreTheNextQuorum(String orders, String asked) {
    assertEquals(asked, askedAfterATrial(orders).toString());
  }

  @Test
  void aTrialDoesNotCountTheAnswersOfAnEarlierOne() {
    QuorumSelector selector = new QuorumSelector(Probe.replicas(5), 3, TIMEOUT);
    selector.selectAll(OURS.replica(), 0);
    selector.chosenBy(OURS.replica(), ids("135"), 1);
    selector.chosenBy(OURS.replica(), ids("135"), 2);
    selector.selectAll(OURS.replica(), TRIAL);
    selector.chosenBy(OURS.replica(), ids("124"), TRIAL + 1);

    assertEquals(ids("124"), selector.quorum(OURS.replica(), 2 * TRIAL));
  }

  @Test
  void aTrialLastsTenTimesThePatience() {
    submit(1, "slow");
    proposer.tick(TIMEOUT, probe.outbox());
    choose();

    proposer.tick(TIMEOUT + TRIAL - 1, probe.outbox());
    probe.all();
    put(1, "a");
    assertEquals(List.of(2, 3, 4, 5), asked());
    proposer.tick(TIMEOUT + TRIAL, probe.outbox());
    put(1, "b");
    assertEquals(List.of(2, 3), asked());
  }

  @Test
  void aSilentReplicaIsAskedAgainOnlyIfItAnswersFirstInATrial() {
    ReplicaId leader = OURS.replica();
    QuorumSelector selector = new QuorumSelector(Probe.replicas(5), 3, TIMEOUT);
    selector.avoid(ids("24"));

    selector.selectAll(leader, 0);
    assertEquals(ids("135"), selector.quorum(leader, TRIAL));

    selector.selectAll(leader, TRIAL);
    selector.chosenBy(leader, ids("143"), TRIAL + 1);
    assertEquals(ids("143"), selector.quorum(leader, 2 * TRIAL));
  }

  @Test
  void theNextBallotSendsNoDeferredAcceptsOfTheLast() {
    put(2, "a");
    probe.tell(proposer, 1, new Message.StepDown(ballot(2, 3)));
    probe.tell(proposer, 1, new Message.Lead(2, 2));
    for (int acceptor = 1; acceptor <= 3; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(ballot(3, 1), 3, List.of(), 0, 2, 0));
    }

    proposer.tick(0, probe.outbox());

    assertEquals(List.of("pass on 3 behind 2"), words(4));
  }
}
