package synod.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;
import synod.system.PrivateFiles;

/** Finds the histories in a backup directory. */
public final class BackupDirectory {
  private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{16}");

  private BackupDirectory() {}

  /**
   * Whether this is a directory with the folder of a history, or such a folder.
   *
   * @throws StoreException if it cannot be read
   */
  public static boolean isOne(Path directory) {
    return Files.isDirectory(directory) && !folders(directory).isEmpty();
  }

  /**
   * The histories that have a snapshot. The one with the latest snapshot comes last.
   *
   * @param directory a backup directory, or the folder of one history
   * @throws StoreException if it cannot be read
   */
  public static List<BackupHistory> histories(Path directory) {
    return histories(directory, BackupDirectory::fail);
  }

  /**
   * As {@link #histories(Path)}, but leaves out a folder that cannot be read: another cluster may
   * run as another user.
   */
  public static List<BackupHistory> histories(Path directory, Consumer<StoreException> leftOut) {
    return all(directory, leftOut).stream()
        .filter(history -> !history.snapshots().isEmpty())
        .sorted(Comparator.comparing(BackupDirectory::latestSnapshot))
        .toList();
  }

  /**
   * All histories, also those that have lost their snapshots or have none yet.
   *
   * @throws StoreException if the directory or one of its folders cannot be read
   */
  public static List<BackupHistory> all(Path directory) {
    return all(directory, BackupDirectory::fail);
  }

  /** As {@link #all(Path)}, but leaves out a folder that cannot be read. */
  public static List<BackupHistory> all(Path directory, Consumer<StoreException> failed) {
    List<BackupHistory> found = new ArrayList<>();
    for (Path folder : folders(directory)) {
      try {
        long clusterId = Long.parseUnsignedLong(name(folder), 16);
        found.add(new BackupHistory(clusterId, folder, BackupFiles.in(folder)));
      } catch (IOException e) {
        failed.accept(DurableFiles.failure("read", folder, e));
      }
    }
    found.removeIf(BackupHistory::isEmpty);
    return List.copyOf(found);
  }

  /**
   * The histories that can be read. None if the directory is missing, or does not answer in time.
   */
  public static List<BackupHistory> readableWithin(Duration timeout, Path directory) {
    FutureTask<List<BackupHistory>> listing = new FutureTask<>(() -> all(directory, leftOut -> {}));
    Thread thread = new Thread(listing, "synod-backup-listing");
    thread.setDaemon(true);
    thread.start();
    try {
      return listing.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException unreadable) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreException("interrupted while listing " + directory, e);
    }
  }

  /** Makes the histories of old versions private, also those from before a restore. */
  public static void closeToOthers(Path directory) {
    folders(directory).forEach(PrivateFiles::closeToOthers);
  }

  private static void fail(StoreException failure) {
    throw failure;
  }

  private static Instant latestSnapshot(BackupHistory history) {
    return history.snapshots().getLast().point().time();
  }

  private static List<Path> folders(Path directory) {
    try {
      List<Path> within =
          BackupFiles.list(directory).stream().filter(BackupDirectory::isHistory).toList();
      return within.isEmpty() && isHistory(directory) ? List.of(directory) : within;
    } catch (IOException e) {
      throw DurableFiles.failure("read", directory, e);
    }
  }

  private static boolean isHistory(Path path) {
    return CLUSTER_ID.matcher(name(path)).matches() && Files.isDirectory(path);
  }

  private static String name(Path path) {
    return BackupFiles.name(path.toAbsolutePath().normalize());
  }
}
