package synod.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static synod.paxos.Probe.ballot;
import static synod.paxos.Probe.batch;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.fixtures.Samples;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.proposer.Proposer;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.proposer.ProposerSettings.Sizes;
import synod.paxos.proposer.ProposerSettings.Timing;

/** Logs, metrics and the live view read one stream of events. */
class EventsTest {
  private static final Ballot LOW = ballot(2, 1);
  private static final Ballot OURS = ballot(5, 1);

  private final Probe probe = new Probe(1);

  private List<Event> events() {
    probe.all();
    return probe.events();
  }

  @Test
  void anAcceptorReportsItsDiskStatusAndEachPromiseAcceptanceRejectionAndTruncation() {
    probe.journal().promise(LOW);
    AdmittedAcceptor acceptor = new AdmittedAcceptor(probe.journal(), Samples.ACCEPTING);

    acceptor.start(0, probe.outbox());
    probe.tell(acceptor, 1, new Message.Prepare(OURS, 1));
    probe.tell(acceptor, 1, new Message.Accept(OURS, 1, batch("a"), 0));
    probe.tell(acceptor, 1, new Message.Accept(LOW, 2, batch("b"), 0));
    probe.outbox().apply(1);
    probe.outbox().truncate(1);

    DiskStatus voting = DiskStatus.of(DiskStatus.Kind.VOTING);
    assertEquals(
        List.of(
            new Event.Promised(LOW),
            new Event.Stands(voting),
            new Event.Promised(OURS),
            new Event.Accepted(OURS, 1),
            new Event.Rejected(LOW, OURS),
            new Event.Truncated(1)),
        events());
  }

  @Test
  void aProposerTellsEachStepOfALeadership() {
    var settings =
        new ProposerSettings(
            Probe.replicas(3), Quorums.majority(3), new Timing(100, 50, 500), new Sizes(2, 8, 16));
    Proposer proposer = new Proposer(probe.journal(), settings, Probe.caughtUp());

    probe.tell(proposer, 1, new Message.Lead(4, 6));
    for (int acceptor = 1; acceptor <= 2; acceptor++) {
      probe.tell(proposer, acceptor, new Message.Promise(OURS, 7, List.of(), 0, 6, 0));
    }
    proposer.tick(50, probe.outbox());
    probe.tell(proposer, 2, new Message.Missing(OURS, 0, List.of(7L)));
    probe.tell(proposer, 1, Probe.slotChosen(OURS, 7));
    probe.tell(proposer, 3, new Message.Read(1));
    probe.tell(proposer, 3, new Message.Read(2));
    probe.tell(proposer, 3, new Message.Submit(batch("a").commands()));

    assertEquals(
        List.of(
            new Event.BallotMade(OURS),
            new Event.Prepared(OURS, 7),
            new Event.Recovered(OURS, 7, 0, 0, Probe.replicas(2)),
            new Event.Proposed(OURS, 7, Batch.noOp(0).size()),
            new Event.Retransmitted(OURS, 7),
            new Event.Led(OURS, 7),
            new Event.ReadRound(OURS, 1, 1),
            new Event.Proposed(OURS, 8, batch("a").size()),
            new Event.ReadsRide(OURS, 8, 1)),
        events());
  }
}
