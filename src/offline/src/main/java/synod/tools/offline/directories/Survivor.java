package synod.tools.offline.directories;

import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import synod.base.StoreException;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.DiskStatus;
import synod.paxos.Epoch;
import synod.paxos.Incarnation;
import synod.paxos.ReplicaId;
import synod.storage.DirectoryContent;
import synod.storage.Identity;
import synod.storage.files.DurableFiles.CloseStack;
import synod.storage.files.DurableFiles.From;
import synod.storage.log.BoundsRecord;
import synod.storage.log.LogBounds;
import synod.storage.log.LogReader;
import synod.storage.log.RecordGroup;
import synod.storage.snapshots.Heap;
import synod.storage.snapshots.SnapshotFile;
import synod.store.KvStateMachine;
import synod.store.StateRepair;
import synod.store.encoding.MalformedException;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * The data directory of a stopped replica, read without a change to any file. Of a damaged
 * directory it has the part that is whole.
 *
 * @param states the summaries of the last states that the directory yields alone, the newest last
 * @param flaw why the directory may lack something that its acceptor has accepted
 */
record Survivor(
    Path path,
    Identity identity,
    List<StateSummary> states,
    LogReader.Inspected log,
    Optional<Recovery.Flaw> flaw) {

  /**
   * Reads a directory.
   *
   * @param closing receives the open files
   * @param withState receives the state, which takes as much memory as in a replica
   * @return nothing if the directory has no whole identity, without which its log cannot be read
   * @throws StoreException if this user may not read it
   */
  static Optional<Survivor> read(
      Path path, CloseStack closing, BiConsumer<Survivor, Tables> withState) {
    Optional<Identity> identity = identity(path);
    if (identity.isEmpty()) {
      return Optional.empty();
    }
    Optional<SnapshotFile> newest = SnapshotFile.newestIn(SnapshotFile.directory(path));
    newest.ifPresent(file -> Heap.requireRoomForSnapshot(file.name().bytes()));
    Tables tables = newest.flatMap(Survivor::load).orElseGet(Tables::new);
    KvStateMachine machine = KvStateMachine.open(new BackupReader.InMemory(tables));
    long secret = identity.get().incarnation().directory();
    LogReader.Inspected log = LogReader.inspect(path.resolve("log"), machine, secret, closing);
    if (DirectoryContent.needsRecount(path)) {
      machine.countAnew();
    }
    List<StateSummary> states = machine.summaries(0, Integer.MAX_VALUE);
    Survivor survivor = new Survivor(path, identity.get(), states, log, flaw(path, log));
    withState.accept(survivor, tables);
    return Optional.of(survivor);
  }

  private static Optional<Identity> identity(Path data) {
    try {
      return Identity.read(data);
    } catch (StoreException e) {
      return unlessDenied(e);
    }
  }

  /** A file that this user may not read is not lost. */
  private static <T> Optional<T> unlessDenied(StoreException failure) {
    if (failure.getCause() instanceof AccessDeniedException) {
      throw failure;
    }
    return Optional.empty();
  }

  /** Nothing if the snapshot is damaged. */
  private static Optional<Tables> load(SnapshotFile snapshot) {
    try {
      return Optional.of(withRightChecksums(snapshot.records(From.CACHE, () -> false).tables()));
    } catch (MalformedException e) {
      return Optional.empty();
    } catch (StoreException e) {
      return unlessDenied(e);
    }
  }

  /** The checksums of all blocks are right, so the records count, and not their checksums. */
  private static Tables withRightChecksums(Tables tables) {
    if (StateRepair.flawOf(tables).isPresent()) {
      StateRepair.recount(tables);
    }
    return tables;
  }

  private static Optional<Recovery.Flaw> flaw(Path data, LogReader.Inspected log) {
    if (DirectoryContent.isDiverged(data)) {
      return Optional.of(Recovery.Flaw.DIVERGED);
    }
    Optional<BoundsRecord> bounds = LogBounds.read(data).newest();
    if (log.isDamaged()
        || bounds.isEmpty()
        || log.state().position(log.groups()).isBehind(bounds.get().floor())) {
      return Optional.of(Recovery.Flaw.DAMAGED);
    }
    DiskStatus status = bounds.get().status();
    return status.is(DiskStatus.Kind.VOTING) || status.is(DiskStatus.Kind.RETURNING)
        ? Optional.empty()
        : Optional.of(Recovery.Flaw.NOT_VOTING);
  }

  StateSummary state() {
    return states.getLast();
  }

  /** Empty if the directory has not reached the slot, or has passed it long ago. */
  Optional<StateSummary> stateAt(long slot) {
    return states.stream().filter(state -> state.applied() == slot).findFirst();
  }

  ReplicaId replica() {
    return identity.owner().replica();
  }

  Incarnation incarnation() {
    return identity.incarnation();
  }

  /** The last slot of which the directory knows anything. */
  long lastSlot() {
    long learned = log.learned().isEmpty() ? 0 : log.learned().lastKey();
    long logged = Math.max(log.state().applied(), log.state().highest());
    return Math.max(state().applied(), Math.max(learned, logged));
  }

  /** The batch of a slot, if this replica knew that it was chosen. */
  Optional<Batch> chosen(long slot) {
    return Optional.ofNullable(log.learned().get(slot))
        .flatMap(RecordGroup.BatchLocation::read)
        .or(() ->
            accepted(slot).filter(any -> slot <= log.state().applied()).map(Acceptance::batch));
  }

  Optional<Acceptance> accepted(long slot) {
    return Optional.ofNullable(log.accepted().get(slot))
        .flatMap(at -> at.read().map(batch -> new Acceptance(slot, at.ballot(), batch)));
  }

  /** Whether this directory has all that a voter of the epoch has accepted. */
  boolean votedIn(Epoch epoch) {
    boolean isMember = epoch.number() > 0 || !identity.owner().joins();
    return flaw.isEmpty() && isMember && epoch.isVoter(replica(), incarnation());
  }

  /** Whether the other replica has met a later process on this directory, or on a copy of it. */
  boolean isOlderThan(Survivor other) {
    return Optional.ofNullable(other.log.state().met().get(replica()))
        .filter(met -> met.directory() == incarnation().directory())
        .filter(met -> !identity.history().follows(met))
        .isPresent();
  }
}
