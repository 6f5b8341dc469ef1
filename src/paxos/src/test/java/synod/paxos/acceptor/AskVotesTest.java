package synod.paxos.acceptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.ProposerSettings;

/** An acceptor is asked for its votes without the batches: see {@link OpenAccepts}. */
class AskVotesTest {
  private static final Ballot LEADER = ballot(2, 1);

  private final Probe probe = new Probe(3);
  private Acceptor acceptor = new Acceptor(probe.journal());

  private void passOn(Ballot ballot, long slot, long chosen) {
    probe.tell(acceptor, 1, new Message.Accept(ballot, slot, batch("c" + slot), chosen, false));
  }

  private List<Message> ask(Ballot ballot, long first, long last) {
    probe.all();
    probe.tell(acceptor, 1, new Message.AskVotes(ballot, first, last, 7));
    return probe.said(1);
  }

  private static Message missing(Ballot ballot, Long... slots) {
    return new Message.Missing(ballot, 7, List.of(slots));
  }

  @Test
  void acceptsTheBatchesThatItHoldsAndNamesTheOthers() {
    passOn(LEADER, 2, 0);

    assertEquals(
        List.of(new Message.Accepted(LEADER, 2), missing(LEADER, 1L, 3L)), ask(LEADER, 1, 3));
    assertEquals(
        List.of(new Acceptance(2, LEADER, batch("c2"))), probe.journal().accepted(1, 1_000));
    assertEquals(LEADER, probe.journal().promised());
  }

  @Test
  void repeatsAVoteWithoutWritingAgain() {
    var accept = new Message.Accept(LEADER, 1, batch("a"), 0);
    probe.tell(acceptor, 1, accept);
    probe.all();

    probe.tell(acceptor, 1, accept);
    probe.tell(acceptor, 1, new Message.AskVotes(LEADER, 1, 1, 7));

    assertFalse(probe.outbox().needsSync());
    assertEquals(Collections.nCopies(2, new Message.Accepted(LEADER, 1)), probe.said(1));
  }

  @Test
  void writesTheSameSlotAgainAtAHigherBallot() {
    probe.tell(acceptor, 1, new Message.Accept(LEADER, 1, batch("a"), 0));

    probe.tell(acceptor, 1, new Message.Accept(ballot(3, 1), 1, batch("b"), 0));

    assertEquals(
        Optional.of(new Acceptance(1, ballot(3, 1), batch("b"))), probe.journal().accepted(1));
  }

  /** The other ballot may have proposed another batch in the slot. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void neverVotesWithTheBatchOfAnotherBallot(int round) {
    passOn(LEADER, 1, 0);
    passOn(ballot(round, 1), 2, 0);

    assertEquals(List.of(missing(LEADER, 2L)), ask(LEADER, 2, 2));
    assertEquals(List.of(missing(ballot(round, 1), 1L)), ask(ballot(round, 1), 1, 1));
  }

  @Test
  void refusesToVoteBelowItsPromise() {
    passOn(LEADER, 1, 0);
    probe.tell(acceptor, 2, new Message.Prepare(ballot(3, 2), 1));

    assertEquals(List.of(new Message.Rejected(LEADER, ballot(3, 2))), ask(LEADER, 1, 2));
    assertEquals(Optional.empty(), probe.journal().accepted(1));
  }

  @Test
  void holdsNoBatchOfAChosenOrAppliedSlot() {
    passOn(LEADER, 1, 0);
    passOn(LEADER, 2, 1);
    assertEquals(List.of(missing(LEADER, 1L)), ask(LEADER, 1, 1));

    probe.tell(acceptor, 3, new Message.Known(2));

    assertEquals(List.of(missing(LEADER, 2L)), ask(LEADER, 2, 2));
  }

  /** A repair may have replaced what it has written. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void holdsNothingAfterACrashOrASuspension(boolean crashes) {
    probe.tell(acceptor, 1, new Message.Accept(LEADER, 1, batch("a"), 0));

    if (crashes) {
      acceptor = new Acceptor(probe.journal());
    } else {
      acceptor.suspend();
      acceptor.resume();
    }

    assertEquals(List.of(missing(LEADER, 1L)), ask(LEADER, 1, 1));
  }

  @Test
  void answersForOneWindowAtMost() {
    var answer = (Message.Missing) ask(LEADER, 1, 1_000_000).get(0);

    assertEquals(ProposerSettings.MAX_OPEN, answer.slots().size());
  }

  @Test
  void whileItMayNotVoteItOnlyPassesOnQuestionsForTheLearner() {
    passOn(LEADER, 1, 0);
    probe.all();
    ReplicaId leader = LEADER.replica();

    for (Message.ToAcceptor question :
        List.<Message.ToAcceptor>of(
            new Message.AskVotes(LEADER, 1, 2, 7), new Message.AskGap(5, 8))) {
      acceptor.listen(new Envelope<>(leader, new ReplicaId(3), question), probe.outbox());
    }

    assertEquals(List.of(), probe.said(1));
    assertEquals(List.of(new Message.GapAsked(leader, 5, 8)), probe.said(3));
  }
}
