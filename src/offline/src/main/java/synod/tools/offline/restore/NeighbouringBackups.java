package synod.tools.offline.restore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import synod.base.StoreException;
import synod.base.UserText;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotFile;
import synod.store.encoding.MalformedException;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.directories.Reached;

/**
 * The other backup files in the directory of the one that is restored. They may know higher fencing
 * tokens. A file does not name its store, and tokens never come down again, so the operator
 * decides.
 */
final class NeighbouringBackups {
  private NeighbouringBackups() {}

  /** Refuses a new cluster whose tokens would be below those of such a file. */
  static void requireBelow(Path backup, BackupRestore restoration, long clusterId) {
    long now = BackupRestore.madeAt(clusterId).toEpochMilli();
    for (Path file : besides(backup)) {
      long reached = read(file).map(found -> found.at(now)).orElse(0L);
      if (reached >= restoration.firstVersion(clusterId)) {
        throw new StoreException(
            "the fencing tokens of the backup "
                + UserText.inLine(file.toString())
                + " are ahead of those of this restore. If it is a backup of this store, add"
                + " --above "
                + reached
                + ". Otherwise move one of the two files to another directory");
      }
    }
  }

  /** The user may have the right to read a file, and not to list its directory. */
  private static Iterable<Path> besides(Path backup) {
    Path directory = backup.toAbsolutePath().resolveSibling(".").normalize();
    return (Files.isReadable(directory) ? DurableFiles.list(directory) : List.<Path>of())
        .stream()
            .filter(file -> Files.isRegularFile(file) && !file.endsWith(backup.getFileName()))
            .sorted()
            .toList();
  }

  /** Empty for a file that is no backup, or cannot be read. */
  private static Optional<Reached> read(Path file) {
    try {
      return Optional.of(Reached.by(SnapshotFile.versionsOfBackup(file)));
    } catch (MalformedException | StoreException unusable) {
      return Optional.empty();
    }
  }
}
