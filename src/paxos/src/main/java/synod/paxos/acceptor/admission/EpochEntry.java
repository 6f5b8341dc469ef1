package synod.paxos.acceptor.admission;

import java.util.Map;
import java.util.TreeMap;
import synod.paxos.DiskStatus;
import synod.paxos.DiskStatus.Kind;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.JournalView;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Decides whether an acceptor may vote when it enters an {@link Epoch}, or restarts in it.
 *
 * <ol>
 *   <li>Only a directory that the epoch lists may vote. Its replica has applied the change, so it
 *       has all that was chosen before.
 *   <li>The process that was asked for its disk before the change votes at once. No earlier process
 *       can have answered on this directory in the epoch. A later one has another number, and two
 *       never run at the same time.
 *   <li>Any other process on a listed directory may be on an old copy of it, so the other voters
 *       are asked as after each start ({@link AcceptorAdmission}). They have met the listed
 *       process.
 *   <li>A vote that a disk has lost matters only in the epoch in which it was cast. So a quarantine
 *       ends with the epoch.
 * </ol>
 */
final class EpochEntry {
  private final JournalView journal;
  private final Epoch epoch;

  EpochEntry(JournalView journal, Epoch epoch) {
    this.journal = journal;
    this.epoch = epoch;
  }

  /** Returns whether this acceptor may vote in the epoch. */
  boolean enter(Outbox out) {
    Incarnation own = journal.incarnation();
    if (!epoch.isVoter(out.self(), own)) {
      quarantine(out);
      return false;
    }
    if (journal.epoch() < epoch.number()) {
      if (!hasAnswered()) {
        begin(epoch.lists(out.self(), own) ? Kind.VOTING : Kind.RETURNING, out);
      }
      out.enter(epoch.number(), listed(out.self()));
    }
    return true;
  }

  /** Quarantines this disk if the epoch lists the replica as a voter with a different disk. */
  private void quarantine(Outbox out) {
    boolean isVoter = epoch.number() > 0 && epoch.voters().replicas().contains(out.self());
    if (isVoter && !journal.diskStatus().is(Kind.QUARANTINED)) {
      out.setDiskStatus(DiskStatus.of(Kind.QUARANTINED));
    }
  }

  /** Returns whether a damaged disk may have lost votes that it cast in this epoch. */
  private boolean hasAnswered() {
    DiskStatus status = journal.diskStatus();
    return status.isBounded() && status.promised().epoch() >= epoch.number();
  }

  private Map<ReplicaId, Incarnation> listed(ReplicaId self) {
    Map<ReplicaId, Incarnation> disks = new TreeMap<>();
    epoch.members().stream()
        .filter(member -> !member.id().equals(self))
        .forEach(member -> member.disk().ifPresent(disk -> disks.put(member.id(), disk)));
    return disks;
  }

  /**
   * Sets the disk status for a new epoch. It first clears the bounds of a repair, which belong to
   * earlier epochs and must not become the promised ballot.
   */
  private void begin(Kind kind, Outbox out) {
    if (journal.diskStatus().isBounded()) {
      out.setDiskStatus(DiskStatus.of(Kind.RETURNING));
    }
    if (!journal.diskStatus().is(kind)) {
      out.setDiskStatus(DiskStatus.of(kind));
    }
  }
}
