package synod.tools.offline.restore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import synod.base.StoreException;
import synod.base.UserText;
import synod.storage.files.DurableFiles;
import synod.storage.snapshots.SnapshotFile;
import synod.store.encoding.MalformedException;
import synod.store.tables.RestoreOffset;
import synod.tools.offline.directories.BackupRestore;
import synod.tools.offline.directories.Reached;

/**
 * The other backup files in the directory of the one that is restored. They may know higher fencing
 * tokens. A file does not name its store, and tokens never come down again, so the operator
 * decides.
 */
final class NeighbouringBackups {
  private NeighbouringBackups() {}

  /**
   * A backup of an old level does not tell how far its store has got. The newest file beside it
   * does, if it is of the same store. {@link #requireBelow} still checks all others.
   */
  static Reached ofSameStore(Path backup, BackupRestore restoration) {
    if (restoration.versions().isCounted()) {
      return Reached.NOTHING;
    }
    record Neighbour(Path file, Reached versions) {}
    return besides(backup).stream()
        .flatMap(file -> read(file).map(found -> new Neighbour(file, found)).stream())
        .filter(later -> later.versions().isCounted())
        .filter(later -> later.versions().follows(restoration.versions()))
        .max(Comparator.comparingLong(later -> later.versions().timeOfDay()))
        .filter(newest -> sharesKey(newest.file(), restoration))
        .map(Neighbour::versions)
        .orElse(Reached.NOTHING);
  }

  private static boolean sharesKey(Path file, BackupRestore restoration) {
    try {
      return restoration.sharesKeyWith(SnapshotFile.ofBackup(file));
    } catch (MalformedException | StoreException unusable) {
      return false;
    }
  }

  /** Refuses a new cluster whose tokens would be below those of such a file. */
  static void requireBelow(Path backup, BackupRestore restoration, long clusterId) {
    RestoreOffset now = BackupRestore.offset(clusterId);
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
  private static List<Path> besides(Path backup) {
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
