package synod.backup.writer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import synod.backup.BackupFiles;
import synod.backup.LogFile;
import synod.backup.Receipt;
import synod.backup.StoredSnapshot;

/**
 * Removes the oldest files of a folder, as the {@link Schedule} says. It removes a snapshot only if
 * a later one has been read back and found whole.
 */
final class Retention {
  /** A draft that has not grown for so long has lost its writer. */
  private static final Duration DEAD_DRAFT = Duration.ofHours(1);

  private final Schedule schedule;

  /** Spares a file server thousands of requests in each pass. */
  private final Map<Path, Long> sizes = new HashMap<>();

  Retention(Schedule schedule) {
    this.schedule = schedule;
  }

  /** Removes the snapshots first, so that a crash leaves none without its log. */
  void removeOld(Folder folder, Instant now) throws IOException {
    Optional<SnapshotCheck> sound = folder.base().filter(SnapshotCheck::isDone);
    if (sound.isEmpty()) {
      return;
    }
    BackupFiles files = folder.files();
    List<StoredSnapshot> snapshots =
        files.snapshots().subList(0, files.snapshots().indexOf(sound.get().snapshot()) + 1);
    int count = schedule.expired(snapshots, now).size();
    if (schedule.maxBytes().isPresent()) {
      // The next snapshot is written before any of these can go.
      long room = schedule.maxBytes().getAsLong() - sound.get().bytes();
      count = Math.max(count, Math.min(snapshots.size() - 1, countBeyond(room, folder)));
    }
    while (count > 0 && folder.isDamaged(snapshots.get(count))) {
      count--;
    }
    for (StoredSnapshot snapshot : snapshots.subList(0, count)) {
      remove(snapshot.file(), files);
    }
    long oldest = snapshots.get(count).point().slot();
    removeLogUpTo(oldest, folder);
    removeReceiptsOfLostFiles(oldest, files);
  }

  /** How many of the oldest snapshots must go, with their log, so that the rest has this size. */
  private int countBeyond(long room, Folder folder) throws IOException {
    List<StoredSnapshot> snapshots = folder.files().snapshots();
    List<LogFile> logs = folder.files().logs();
    Map<Path, Long> known = new HashMap<>(sizes);
    folder.growing().forEach(log -> known.remove(log.path()));
    sizes.clear();
    long bytes = 0;
    int count = 0;
    int log = logs.size();
    for (int i = snapshots.size() - 1; i >= 0; i--) {
      bytes += size(snapshots.get(i).file(), known);
      // This includes the file that begins before the snapshot and continues it.
      long next = snapshots.get(i).point().slot() + 1;
      while (log > 0 && (log == logs.size() || logs.get(log).first() > next)) {
        bytes += size(logs.get(--log).path(), known);
      }
      count += bytes > room ? 1 : 0;
    }
    return count;
  }

  private long size(Path file, Map<Path, Long> known) throws IOException {
    try {
      Long cached = known.get(file);
      long bytes = cached == null ? Files.size(file) : cached;
      sizes.put(file, bytes);
      return bytes;
    } catch (NoSuchFileException removedMeanwhile) {
      return 0;
    }
  }

  private static void removeLogUpTo(long slot, Folder folder) throws IOException {
    BackupFiles files = folder.files();
    List<LogFile> early = files.logs().stream().filter(log -> log.first() <= slot + 1).toList();
    // The last of them is the one that continues the snapshot, or will.
    for (LogFile log : early.subList(0, Math.max(0, early.size() - 1))) {
      if (folder.lastSlot(log) <= slot) {
        remove(log.path(), files);
      }
    }
  }

  /** The receipt goes first, or the file would look lost. */
  private static void remove(Path file, BackupFiles files) throws IOException {
    for (Receipt receipt : files.receiptsOf(file)) {
      Files.deleteIfExists(receipt.path());
    }
    Files.deleteIfExists(file);
  }

  /** A file that was lost no longer matters once it is older than the oldest snapshot. */
  private static void removeReceiptsOfLostFiles(long oldest, BackupFiles files) throws IOException {
    Set<Path> logs = files.logs().stream().map(LogFile::path).collect(Collectors.toSet());
    for (Receipt receipt : files.receipts()) {
      if (receipt.snapshot().filter(snapshot -> snapshot.point().slot() < oldest).isPresent()
          || (receipt.log().isPresent()
              && receipt.extent() <= oldest
              && !logs.contains(receipt.file()))) {
        Files.deleteIfExists(receipt.path());
      }
    }
  }

  /** Removes the drafts of this replica, which must not be writing one, and those of dead ones. */
  static void removeDrafts(Folder folder, int replica, Instant now) throws IOException {
    for (Path draft : folder.files().drafts()) {
      boolean isOwn = String.valueOf(draft.getFileName()).startsWith("snapshot-" + replica + "-");
      if (isOwn || draft.toFile().lastModified() < now.minus(DEAD_DRAFT).toEpochMilli()) {
        Files.deleteIfExists(draft);
      }
    }
  }
}
