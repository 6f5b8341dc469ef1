package synod.memory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.IncarnationHistory;
import synod.paxos.Journal;
import synod.paxos.ReplicaId;

/** Forwards every call to another journal. A subclass overrides the calls that it watches. */
public abstract class ForwardingJournal implements Journal {
  private final Journal journal;

  protected ForwardingJournal(Journal journal) {
    this.journal = journal;
  }

  @Override
  public void promise(Ballot ballot) {
    journal.promise(ballot);
  }

  @Override
  public void accept(Acceptance acceptance) {
    journal.accept(acceptance);
  }

  @Override
  public void makeBallot(Ballot ballot) {
    journal.makeBallot(ballot);
  }

  @Override
  public void learn(long slot, Batch batch) {
    journal.learn(slot, batch);
  }

  @Override
  public void apply(long slot) {
    journal.apply(slot);
  }

  @Override
  public void install(long slot) {
    journal.install(slot);
  }

  @Override
  public void truncate(long slot) {
    journal.truncate(slot);
  }

  @Override
  public void meet(ReplicaId replica, Incarnation incarnation) {
    journal.meet(replica, incarnation);
  }

  @Override
  public void forgetMet() {
    journal.forgetMet();
  }

  @Override
  public void enter(int epoch, Map<ReplicaId, Incarnation> listed) {
    journal.enter(epoch, listed);
  }

  @Override
  public int epoch() {
    return journal.epoch();
  }

  @Override
  public void setDiskStatus(DiskStatus status) {
    journal.setDiskStatus(status);
  }

  @Override
  public void sync() {
    journal.sync();
  }

  @Override
  public Ballot promised() {
    return journal.promised();
  }

  @Override
  public Ballot ownBallot() {
    return journal.ownBallot();
  }

  @Override
  public Optional<Acceptance> accepted(long slot) {
    return journal.accepted(slot);
  }

  @Override
  public List<Acceptance> accepted(long from, int bytes) {
    return journal.accepted(from, bytes);
  }

  @Override
  public List<Batch> applied(long from, int bytes) {
    return journal.applied(from, bytes);
  }

  @Override
  public long applied() {
    return journal.applied();
  }

  @Override
  public long partialSyncs() {
    return journal.partialSyncs();
  }

  @Override
  public boolean isAccepted(long slot, Ballot ballot) {
    return journal.isAccepted(slot, ballot);
  }

  @Override
  public boolean isFull() {
    return journal.isFull();
  }

  @Override
  public long backedUp() {
    return journal.backedUp();
  }

  @Override
  public long truncated() {
    return journal.truncated();
  }

  @Override
  public long highest() {
    return journal.highest();
  }

  @Override
  public IncarnationHistory incarnations() {
    return journal.incarnations();
  }

  @Override
  public DiskStatus diskStatus() {
    return journal.diskStatus();
  }

  @Override
  public Optional<Incarnation> met(ReplicaId replica) {
    return journal.met(replica);
  }
}
