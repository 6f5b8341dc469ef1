package synod.paxos.proposer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.fixtures.Clocks;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.InEpoch;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Lease;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.RecordingMachine;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.flow.LinkView;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.learner.Learner;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/**
 * What an epoch has after the change that ends it is void: see "Members" in
 * docs/internals/protocol.md.
 */
class EndOfAnEpochTest {
  private static final List<ReplicaId> REPLICAS = Probe.replicas(3);
  private static final Quorums QUORUMS = Quorums.majority(3);
  private static final Epoch FIRST = Epoch.of(Members.of(REPLICAS));
  private static final Epoch NEXT = FIRST.next(Level.NEWEST, FIRST.members(), QUORUMS);
  private static final Batch CHANGE = new Batch(0, NEXT.encode());

  private final Probe probe = new Probe(1);

  /** A later leader has adopted the change, and an earlier one had slot 2 chosen. */
  @Test
  void aLearnerAppliesNothingBehindTheChangeThatOldMembersHaveChosen() {
    RecordingMachine machine = new RecordingMachine((slot, batch) -> {});
    var settings = new Learner.Settings(REPLICAS, QUORUMS, 4, 100, Learner.Settings.Retain.ALL);
    Learner learner = new Learner(machine, Clocks.standing(), settings, (slot, batch) -> {});

    probe.tell(learner, 1, new Message.Journaled(ballot(1, 2), 2, batch("void"), 0));
    probe.tell(learner, 1, new Message.Accepted(ballot(1, 2), 2));
    probe.tell(learner, 2, new Message.Accepted(ballot(1, 2), 2));
    probe.tell(learner, 1, new Message.Journaled(ballot(2, 3), 1, CHANGE, 1));

    assertEquals(List.of(CHANGE), machine.batches());
  }

  @Test
  void aLeaderAdoptsNothingThatAnEarlierEpochHasAccepted() {
    Ballot own = ballot(Ballot.roundBefore(1) + 1, 1);
    Phase1 phase1 = new Phase1(own, 2, QUORUMS);
    Acceptance old = new Acceptance(2, ballot(7, 2), batch("void"));

    phase1.add(new ReplicaId(2), new Message.Promise(own, 2, List.of(old), 0, 0, 0));

    assertEquals(0, phase1.adoptions());
    assertEquals(1, phase1.last());
  }

  /** Another leader may serve the next epoch already. */
  @Test
  void aLeaderServesNoReadAndProposesNothingOnceItHasProposedAChange() {
    var settings =
        new ProposerSettings(REPLICAS, QUORUMS, new Timing(100, 50, 500), new Sizes(2, 8, 16));
    Proposer proposer = new Proposer(probe.journal(), settings, Clocks.standing());
    probe.tell(proposer, 1, new Message.Lead(0, 0));
    Ballot ballot = probe.journal().ownBallot();
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(ballot, 1, List.of(), 0, 0, 0));
    }
    probe.tell(proposer, 1, Probe.slotChosen(ballot, 1));
    probe.all();

    probe.tell(proposer, 1, new Message.Change(NEXT.encode()));
    assertTrue(probe.last(Message.Accept.class).orElseThrow().batch().endsEpoch());
    probe.tell(proposer, 3, new Message.Read(1));
    probe.tell(proposer, 3, new Message.Submit(Bytes.utf8("a")));
    assertEquals(List.of(), probe.all());

    probe.tell(proposer, 1, Probe.slotChosen(ballot, 2));
    probe.tell(proposer, 3, new Message.Read(2));
    proposer.tick(200, probe.outbox());
    List<Message> said = probe.all().stream().<Message>map(Envelope::message).toList();
    assertTrue(said.stream().allMatch(Message.Chosen.class::isInstance), said::toString);
  }

  private Proposer proposerOfTheFirstEpoch(AtomicInteger epochOfLog) {
    var settings =
        new ProposerSettings(REPLICAS, QUORUMS, new Timing(100, 50, 500), new Sizes(2, 8, 16));
    return new Proposer(
        probe.journal(),
        settings,
        Clocks.standing(),
        new Proposer.Host(
            epochOfLog::get,
            Lease.Holder.NONE,
            BusyReplicas.NONE,
            new ProgressTracker(LinkView.UNLIMITED)));
  }

  /** A replaced disk does not know the ballots that its replica has made in the earlier epoch. */
  @Test
  void aProposerMakesNoBallotInAnEpochThatItsLogHasLeft() {
    Proposer proposer = proposerOfTheFirstEpoch(new AtomicInteger(1));

    probe.tell(proposer, 1, new Message.Lead(0, 0));

    assertEquals(Ballot.NONE, probe.journal().ownBallot());
  }

  @Test
  void aProposerDoesNotLeadIfItsLogLeavesTheEpochDuringPhase1() {
    AtomicInteger epochOfLog = new AtomicInteger();
    Proposer proposer = proposerOfTheFirstEpoch(epochOfLog);
    probe.tell(proposer, 1, new Message.Lead(0, 0));
    Ballot ballot = probe.journal().ownBallot();

    epochOfLog.set(1);
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(ballot, 1, List.of(), 0, 0, 0));
    }

    assertEquals(List.of(), probe.only(Message.Accept.class));
  }

  @Test
  void anAcceptorJudgesNoDiskOnceItsReplicaIsInTheNextEpoch() {
    List<Message> heard = new ArrayList<>();
    Role<Message.ToAcceptor> acceptor =
        new Role<>() {
          @Override
          public void start(long now, Outbox out) {}

          @Override
          public void receive(Envelope<Message.ToAcceptor> envelope, Outbox out) {
            heard.add(envelope.message());
          }

          @Override
          public void tick(long now, Outbox out) {}
        };
    var history = IncarnationHistory.of(new Incarnation(1, 7));
    var hello = new Message.Hello(history, DiskStatus.Kind.RETURNING);

    probe.tell(new InEpoch<>(acceptor, 0, () -> 0), 2, hello);
    probe.tell(new InEpoch<>(acceptor, 0, () -> 1), 2, hello);

    assertEquals(List.of(hello), heard);
  }
}
