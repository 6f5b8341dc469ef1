package synod.tools.sim.world;

import java.util.Optional;
import java.util.SplittableRandom;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Incarnation;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.store.tables.Tables;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** The disk of a replica with its journal and its state, and the faults that spoil the disk. */
final class Storage {
  private final ReplicaId self;
  private final WorldSettings settings;
  private final SplittableRandom random;
  private final Listener listener;
  private SimulatedJournal disk;
  private State state;
  private Members members;
  private Identity identity;
  private Optional<Backup> backup = Optional.empty();
  private boolean spoiled;

  private record Backup(SimulatedJournal disk, State state, Members members, Identity identity) {}

  /**
   * What a disk has beside its log and its state.
   *
   * @param clusterId 0 if it is not known yet
   * @param joins whether the replica only learns until the log names it
   */
  record Identity(long clusterId, boolean joins, Optional<Divergence> divergence) {
    static final Identity NEW = new Identity(0, false, Optional.empty());

    /** Of a world that begins with a history. Its id is not the hash of a first slot. */
    static final Identity OLD = new Identity(1, false, Optional.empty());
  }

  interface Listener extends State.Listener, SimulatedJournal.Device {}

  Storage(ReplicaId self, WorldSettings settings, SplittableRandom random, Listener listener) {
    this.self = self;
    this.settings = settings;
    this.random = random;
    this.listener = listener;
    this.members = settings.members();
    this.disk = newDisk(settings.is(Knob.VOTED) ? DiskStatus.Kind.VOTING : DiskStatus.Kind.FRESH);
    boolean hasHistory = settings.is(Knob.VOTED) || settings.is(Knob.SLOT);
    this.identity = hasHistory ? Identity.OLD : Identity.NEW;
    this.state = new State(disk, listener, random.split(), MachineLocale.of(self));
    if (settings.is(Knob.SLOT)) {
      state.skip(settings.get(Knob.SLOT));
    }
  }

  private SimulatedJournal newDisk(DiskStatus.Kind status) {
    Incarnation first = new Incarnation(1 + random.nextInt(Integer.MAX_VALUE), 1);
    MemoryJournal journal = new MemoryJournal(first, DiskStatus.of(status));
    long round = settings.get(Knob.ROUND);
    if (round > 0 && status == DiskStatus.Kind.VOTING) {
      journal.promise(new Ballot(round, new ReplicaId(1)));
      journal.makeBallot(new Ballot(round, self));
      journal.sync();
    }
    return new SimulatedJournal(journal, random.split(), listener);
  }

  /**
   * Whether a process with these members may use this disk, by the rule of {@code
   * storage.DirectoryCheck}. If so, the disk belongs to these members from now on.
   */
  boolean admits(Members now) {
    boolean used =
        !is(DiskStatus.Kind.FRESH)
            || !disk.promised().equals(Ballot.NONE)
            || disk.highest() > 0
            || state.applied() > 0;
    boolean admits = identity.joins() || members.refusal(now, used).isEmpty();
    if (admits) {
      members = now;
    }
    return admits;
  }

  /** A new process opens the disk. */
  void open(long incarnation) {
    disk.reopen(incarnation);
    state.catchUpJournal();
  }

  Identity identity() {
    return identity;
  }

  void store(Identity next) {
    identity = next;
  }

  SimulatedJournal disk() {
    return disk;
  }

  State state() {
    return state;
  }

  boolean is(DiskStatus.Kind kind) {
    return disk.diskStatus().is(kind);
  }

  boolean hasVoted() {
    return is(DiskStatus.Kind.VOTING) || is(DiskStatus.Kind.RETURNING);
  }

  /** Whether the disk is a voter's, and has lost nothing or has been repaired. */
  boolean isWhole() {
    return !spoiled && hasVoted();
  }

  void repaired() {
    spoiled = false;
  }

  /** Cuts the power: some of the writes that were not synced are lost. */
  void crash() {
    disk.crash();
    state.reload();
  }

  /** From now on no write fails. */
  void mend() {
    disk.failNext(SimulatedJournal.Trouble.NONE);
    state.cutAtCommit(false);
  }

  /** Replaces the disk by an empty one. */
  void wipe() {
    disk = newDisk(DiskStatus.Kind.FRESH);
    state = new State(disk, listener, random.split(), MachineLocale.of(self));
    identity = Identity.NEW;
    spoiled = true;
  }

  /** Gives the disk a state of another history, and the id of this cluster. */
  void plant(Tables foreign, long clusterId) {
    state.become(foreign);
    identity = new Identity(clusterId, false, Optional.empty());
    spoiled = true;
  }

  /** Loses some of what was synced. The replica notices it. */
  void damage(int slots) {
    disk.damage(slots);
    state.reload();
    spoiled = true;
  }

  void backUp() {
    SimulatedJournal copy = disk.copy();
    backup = Optional.of(new Backup(copy, state.copy(copy), members, identity));
  }

  /** Replaces the disk by its copy. False if there is none: a copy is used once. */
  boolean putBack() {
    Optional<Backup> old = backup;
    backup = Optional.empty();
    old.ifPresent(this::replaceBy);
    return old.isPresent();
  }

  private void replaceBy(Backup old) {
    disk = old.disk();
    state = old.state();
    members = old.members();
    identity = old.identity();
    spoiled = true;
  }
}
