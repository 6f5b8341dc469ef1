package synod.replica;

import java.nio.file.Path;
import java.util.function.Consumer;
import synod.replica.api.Administration.CopyResult;
import synod.storage.Backups;

/** Makes the snapshots and backups that an operator asks for, unless the state is wrong. */
final class StateCopies {
  private final ReplicaParts parts;

  StateCopies(ReplicaParts parts) {
    this.parts = parts;
  }

  void snapshot(Consumer<CopyResult> then) {
    withBackups(archive -> archive.snapshot(result -> then.accept(copied(result))), then);
  }

  void backup(Path to, Consumer<CopyResult> then) {
    withBackups(archive -> archive.backup(to, result -> then.accept(copied(result))), then);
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
