package synod.paxos.acceptor.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import synod.base.Level;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Members;
import synod.paxos.Message;
import synod.paxos.Probe;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;

/** Who may answer at the beginning of an epoch, and who has to ask others first. */
class EpochEntryTest {
  private static final ReplicaId SELF = new ReplicaId(1);
  private static final ReplicaId TWO = new ReplicaId(2);
  private static final Incarnation LISTED = new Incarnation(11, 5);
  private static final Incarnation OF_TWO = new Incarnation(12, 7);
  private static final Epoch FIRST = Epoch.of(Members.of(Probe.replicas(3)));
  private static final Epoch SECOND = next(FIRST, LISTED);

  private static Epoch next(Epoch before, Incarnation ownDisk) {
    List<Epoch.Member> members =
        Stream.of(
                FIRST.members().get(0).withDisk(Optional.of(ownDisk)),
                FIRST.members().get(1).withDisk(Optional.of(OF_TWO)),
                FIRST.members().get(2))
            .toList();
    return before.next(5, members, Quorums.majority(3)).after(9);
  }

  private static Ballot ballot(Epoch epoch) {
    return new Ballot(Ballot.roundBefore(epoch.number()) + 1, TWO);
  }

  /** Starts an acceptor in the epoch, and returns whether it promises a ballot at once. */
  private static boolean votes(MemoryJournal journal, Epoch epoch) {
    Probe probe = new Probe(1, journal);
    AdmittedAcceptor acceptor =
        new AdmittedAcceptor(
            journal,
            new AdmittedAcceptor.Settings(
                epoch.voters().replicas(), epoch.quorums(), 100, Optional.of(epoch), Level.NEWEST));
    acceptor.start(0, probe.outbox());
    probe.all();
    probe.tell(acceptor, 2, new Message.Prepare(ballot(epoch), 1));
    return !probe.only(Message.Promise.class).isEmpty();
  }

  private static MemoryJournal disk(Incarnation incarnation, DiskStatus status) {
    return new MemoryJournal(incarnation, status);
  }

  @Test
  void theProcessThatWasAskedForItsDiskVotesAtOnceWhateverItWasBefore() {
    for (Kind before : List.of(Kind.FRESH, Kind.RETURNING, Kind.VOTING, Kind.QUARANTINED)) {
      assertTrue(votes(disk(LISTED, DiskStatus.of(before)), SECOND), before::toString);
    }
    DiskStatus damaged = DiskStatus.repairing(ballot(FIRST), 1_000);
    MemoryJournal journal = disk(LISTED, damaged);

    assertTrue(votes(journal, SECOND));
    assertEquals(0, journal.truncated());
  }

  @Test
  void aLaterProcessOnTheSameDirectoryAsksFirst() {
    MemoryJournal journal = disk(new Incarnation(11, 6), DiskStatus.of(Kind.VOTING));

    assertFalse(votes(journal, SECOND));
    assertEquals(Kind.RETURNING, journal.diskStatus().kind());
  }

  @Test
  void anotherDirectoryIsQuarantinedUntilAnEpochListsIt() {
    Incarnation other = new Incarnation(13, 1);
    MemoryJournal journal = disk(other, DiskStatus.of(Kind.FRESH));

    assertFalse(votes(journal, SECOND));
    Kind unlisted = journal.diskStatus().kind();
    Epoch third = next(SECOND, other);

    assertEquals(Kind.QUARANTINED, unlisted);
    assertTrue(votes(journal, third));
  }

  /** It has voted in the epoch, and a crash of its role must not undo what was found since. */
  @Test
  void theStatusStaysWhenTheRoleStartsAgain() {
    MemoryJournal journal = disk(LISTED, DiskStatus.of(Kind.VOTING));
    votes(journal, SECOND);
    journal.setDiskStatus(DiskStatus.of(Kind.QUARANTINED));

    assertFalse(votes(journal, SECOND));
  }

  /** The log has lost its end, and with it the epoch. Its bounds still tell of it. */
  @Test
  void aDiskThatWasDamagedInTheEpochIsRepairedFirst() {
    DiskStatus damaged = DiskStatus.repairing(ballot(SECOND), 1_000);
    MemoryJournal journal = disk(LISTED, damaged);

    assertFalse(votes(journal, SECOND));
    assertEquals(damaged, journal.diskStatus());
  }

  @Test
  void knowsTheListedProcessesAndForgetsThoseThatItHasMetBefore() {
    MemoryJournal journal = disk(LISTED, DiskStatus.of(Kind.VOTING));
    journal.meet(TWO, new Incarnation(12, 90));
    journal.meet(new ReplicaId(3), new Incarnation(14, 1));

    votes(journal, SECOND);

    assertEquals(Optional.of(OF_TWO), journal.met(TWO));
    assertEquals(Optional.empty(), journal.met(new ReplicaId(3)));
    assertEquals(1, journal.epoch());
  }

  @Test
  void aDiskThatFollowsAListedProcessIsTrusted() {
    MemoryJournal journal = disk(LISTED, DiskStatus.of(Kind.VOTING));
    Probe probe = new Probe(1, journal);
    AdmittedAcceptor acceptor =
        new AdmittedAcceptor(
            journal,
            new AdmittedAcceptor.Settings(
                SECOND.voters().replicas(),
                SECOND.quorums(),
                100,
                Optional.of(SECOND),
                Level.NEWEST));
    acceptor.start(0, probe.outbox());
    probe.all();

    IncarnationHistory later = IncarnationHistory.of(OF_TWO).next(8);
    probe.tell(acceptor, 2, new Message.Hello(later, Kind.RETURNING));

    assertEquals(Message.Opinion.VOUCHES, probe.last(Message.Met.class).orElseThrow().opinion());
    assertEquals(SELF, probe.outbox().self());
  }
}
