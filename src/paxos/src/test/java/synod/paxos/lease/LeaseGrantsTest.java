package synod.paxos.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;
import static synod.paxos.lease.LeaseTimes.GRANT_MS;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.acceptor.Acceptor;

/** An acceptor in an epoch with leases. Its ticks all carry the time 0: only its clock counts. */
class LeaseGrantsTest {
  private static final Ballot LEADER = ballot(2, 2);
  private static final Ballot CANDIDATE = ballot(3, 3);

  private final SetClock clock = new SetClock();
  private final Probe probe = new Probe(1);
  private Acceptor acceptor = new Acceptor(probe.journal(), LeaseGrants.first(clock));

  static Stream<Message.ToAcceptor> questions() {
    return Stream.of(new Message.Confirm(LEADER, 1), new Message.Accept(LEADER, 1, batch("a"), 0));
  }

  @ParameterizedTest
  @MethodSource("questions")
  void anotherReplicaGetsItsPromiseWhenTheGrantIsOver(Message.ToAcceptor question) {
    clock.pass(500);
    probe.tell(acceptor, 2, question);
    prepare(CANDIDATE);

    assertEquals(List.of(), promisesAfter(GRANT_MS - 1));
    assertEquals(List.of(CANDIDATE), promisesAfter(1));
    assertEquals(List.of(), promisesAfter(1));
  }

  @Test
  void thePromiseLeavesAtTheEndOfTheGrantAndNotAtTheNextTick() {
    confirm(LEADER);
    clock.pass(30);
    prepare(CANDIDATE);
    Message.GrantEnded timer = probe.last(Message.GrantEnded.class).orElseThrow();
    assertEquals(GRANT_MS - 30, timer.afterMs());

    clock.pass(timer.afterMs());
    probe.tell(acceptor, 1, timer);

    assertEquals(CANDIDATE, probe.last(Message.Promise.class).orElseThrow().ballot());
  }

  @Test
  void theHolderCannotRenewOnceAHigherBallotWaits() {
    confirm(LEADER);
    prepare(CANDIDATE);
    clock.pass(GRANT_MS / 2);
    probe.all();

    confirm(LEADER);

    assertEquals(List.of(new Message.Rejected(LEADER, CANDIDATE)), probe.said(2));
    assertEquals(List.of(CANDIDATE), promisesAfter(GRANT_MS / 2));
  }

  @Test
  void theReplicaOfTheHolderDoesNotWaitAndFreesNoOther() {
    confirm(LEADER);

    prepare(ballot(3, 2));
    prepare(ballot(4, 3));

    assertEquals(List.of(ballot(3, 2)), promisesAfter(0));
  }

  /** A confirm raises no promise, so an older leader is still answered. */
  @Test
  void aDelayedQuestionOfAnOlderLeaderDoesNotTakeTheGrant() {
    confirm(LEADER);
    confirm(ballot(1, 3));

    prepare(CANDIDATE);

    assertEquals(List.of(), promisesAfter(0));
  }

  @Test
  void aReleaseAnswersTheWaitingPrepareAtOnce() {
    confirm(LEADER);
    prepare(CANDIDATE);

    probe.tell(acceptor, 2, new Message.Release(LEADER));

    assertEquals(CANDIDATE, probe.last(Message.Promise.class).orElseThrow().ballot());
  }

  @Test
  void roundsAfterAReleaseDelayNoSuccessor() {
    probe.tell(acceptor, 2, new Message.Release(LEADER));
    confirm(LEADER);

    prepare(CANDIDATE);

    assertEquals(List.of(CANDIDATE), promisesAfter(0));
  }

  @Test
  void aReleaseEndsNoGrantToALaterBallot() {
    var release = new Message.Release(ballot(1, 2));
    probe.tell(acceptor, 2, release);
    confirm(LEADER);
    probe.tell(acceptor, 2, release);

    prepare(CANDIDATE);

    assertEquals(List.of(), promisesAfter(0));
  }

  @Test
  void afterARestartItAnswersTheLeaderAndLetsEveryPrepareWait() {
    acceptor = new Acceptor(probe.journal(), LeaseGrants.restarted(clock));
    confirm(LEADER);
    assertEquals(List.of(new Message.Confirmed(LEADER, 1)), probe.said(2));

    probe.tell(acceptor, 2, new Message.Release(LEADER));
    prepare(ballot(3, 2));

    assertEquals(List.of(), promisesAfter(GRANT_MS - 1));
    assertEquals(List.of(ballot(3, 2)), promisesAfter(1));
  }

  @Test
  void anAcceptorThatHasLostItsVoteDropsTheWaitingPrepare() {
    confirm(LEADER);
    prepare(CANDIDATE);

    acceptor.suspend();

    assertEquals(List.of(), promisesAfter(GRANT_MS));
  }

  private void confirm(Ballot ballot) {
    probe.tell(acceptor, ballot.replica().number(), new Message.Confirm(ballot, 1));
  }

  private void prepare(Ballot ballot) {
    probe.tell(acceptor, ballot.replica().number(), new Message.Prepare(ballot, 1));
  }

  private List<Ballot> promisesAfter(long ms) {
    clock.pass(ms);
    acceptor.tick(0, probe.outbox());
    return probe.only(Message.Promise.class).stream().map(Message.Promise::ballot).toList();
  }
}
