package synod.replica;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.replica.api.Administration.CopyResult;
import synod.replica.api.BackupSource;
import synod.storage.Backups;
import synod.store.KvStateMachine;
import synod.store.tables.StateSummary;

/** Makes the snapshots and backups that an operator asks for, unless the state is wrong. */
final class SnapshotRequests {
  private final ReplicaParts parts;

  SnapshotRequests(ReplicaParts parts) {
    this.parts = parts;
  }

  void snapshot(Consumer<CopyResult> then) {
    withBackups(archive -> archive.snapshot(result -> then.accept(copied(result))), then);
  }

  void backup(Path to, Consumer<CopyResult> then) {
    withBackups(archive -> archive.backup(to, result -> then.accept(copied(result))), then);
  }

  /** A replica without a disk, such as that of a test store, offers a snapshot from its memory. */
  BackupSource source() {
    return parts
        .storage()
        .disk()
        .backups()
        .<BackupSource>map(OnDisk::new)
        .orElseGet(() -> new InMemory(parts.storage().machine()));
  }

  private record OnDisk(Backups backups) implements BackupSource {
    @Override
    public void offer(BiConsumer<Snapshot, StateSummary> done, Consumer<String> refused) {
      backups.offer(done, refused);
    }

    @Override
    public void read(long id, long offset, Consumer<Optional<Bytes>> then) {
      backups.read(id, offset, then);
    }
  }

  private record InMemory(KvStateMachine machine) implements BackupSource {
    private static final int PIECE_BYTES = 512 << 10;

    @Override
    public void offer(BiConsumer<Snapshot, StateSummary> done, Consumer<String> refused) {
      StateSummary before = machine.summary();
      machine.snapshots().make();
      machine
          .snapshots()
          .newest()
          .filter(made -> made.slot() >= before.applied())
          .ifPresentOrElse(
              made -> done.accept(made, machine.summary(made.slot()).orElse(before)),
              () -> refused.accept("this replica cannot make a snapshot now"));
    }

    @Override
    public void read(long id, long offset, Consumer<Optional<Bytes>> then) {
      then.accept(
          machine
              .snapshots()
              .newest()
              .filter(made -> made.id() == id && offset < made.bytes())
              .flatMap(made -> machine.snapshots().read(made, offset, PIECE_BYTES)));
    }
  }

  private void withBackups(Consumer<Backups> use, Consumer<CopyResult> then) {
    if (parts.checks().isDiverged()) {
      then.accept(new CopyResult.Refused("the state of this replica is wrong: ask another one"));
      return;
    }
    parts
        .storage()
        .disk()
        .backups()
        .ifPresentOrElse(
            use, () -> then.accept(new CopyResult.Refused("this replica has no disk of its own")));
  }

  private static CopyResult copied(Backups.Result result) {
    return result instanceof Backups.Result.Done done
        ? new CopyResult.Done(done.state())
        : new CopyResult.Refused(((Backups.Result.Refused) result).why());
  }
}
