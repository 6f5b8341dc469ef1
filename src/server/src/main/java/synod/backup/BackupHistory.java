package synod.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import synod.base.StoreException;
import synod.storage.files.DurableFiles;

/**
 * The backups of one cluster id. It knows the files that were there when it was made, and reads
 * them while replicas write. Its methods throw {@link StoreException} if the disk fails.
 */
public final class BackupHistory {
  /** A leader's first slots may have no time of their own. */
  private static final int MAX_UNDATED_SLOTS = 1_000;

  private final long clusterId;
  private final Path path;
  private final BackupFiles files;
  private Optional<List<LogFile.Extent>> extents = Optional.empty();

  BackupHistory(long clusterId, Path path, BackupFiles files) {
    this.clusterId = clusterId;
    this.path = path;
    this.files = files;
  }

  public long clusterId() {
    return clusterId;
  }

  /** The name of its cluster. Version 0.2.0 did not record it. */
  public Optional<String> cluster() {
    return files.cluster();
  }

  /** The slot at which its oldest log file begins. */
  public OptionalLong firstLogSlot() {
    return files.logs().stream().mapToLong(LogFile::first).min();
  }

  boolean isEmpty() {
    return snapshots().isEmpty() && files.logs().isEmpty() && files.receipts().isEmpty();
  }

  /** Its folder. */
  public Path path() {
    return path;
  }

  /** The size of its snapshots and log files. */
  public long bytes() {
    return Stream.concat(
            snapshots().stream().map(StoredSnapshot::file),
            files.logs().stream().map(LogFile::path))
        .mapToLong(BackupHistory::size)
        .sum();
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (NoSuchFileException removedMeanwhile) {
      return 0;
    } catch (IOException e) {
      throw DurableFiles.failure("read", file, e);
    }
  }

  /** In the order of their slots. */
  public List<StoredSnapshot> snapshots() {
    return files.snapshots();
  }

  /** The slots that can be restored, by the headers of the blocks. See also {@link #verify}. */
  public List<Range> ranges() {
    List<Range.Run> runs = new ArrayList<>();
    for (LogFile.Extent log : extents()) {
      log.last().ifPresent(last -> runs.add(new Range.Run(log.file().first(), last)));
    }
    return Range.of(snapshots(), runs);
  }

  /** The highest point of its files, also if a gap or a lost snapshot lies before it. */
  public Optional<RestorePoint> end() {
    return Stream.concat(
            snapshots().stream().map(StoredSnapshot::point),
            extents().stream().flatMap(log -> log.last().stream()))
        .max(Comparator.comparingLong(RestorePoint::slot));
  }

  /**
   * When its cluster went on from a point, or the time of that point if the log does not tell. The
   * first snapshot of a restored cluster has the time of the moment that was restored.
   */
  public Instant timeAfter(RestorePoint point) {
    try (SlotReader slots = slotsAfter(point.slot())) {
      return Stream.generate(slots::next)
          .limit(MAX_UNDATED_SLOTS)
          .takeWhile(Optional::isPresent)
          .map(slot -> slot.orElseThrow().time())
          .filter(point.time()::isBefore)
          .findFirst()
          .orElse(point.time());
    } catch (StoreException damaged) {
      return point.time();
    }
  }

  /** The files that are missing or cut, and had slots after this one. */
  public List<Verification.Damage> lossesAfter(long slot) {
    return new Losses(files, extents()).after(slot);
  }

  /** Reads the headers once. A listing may have the receipt of a new file, and not the file. */
  private List<LogFile.Extent> extents() {
    if (extents.isEmpty()) {
      Stream<LogFile> promised = files.receipts().stream().flatMap(one -> one.log().stream());
      extents =
          Optional.of(
              Stream.concat(files.logs().stream(), promised)
                  .distinct()
                  .sorted(Comparator.comparingLong(LogFile::first))
                  .map(BackupHistory::extent)
                  .toList());
    }
    return extents.get();
  }

  private static LogFile.Extent extent(LogFile log) {
    try {
      return log.extent();
    } catch (IOException e) {
      throw DurableFiles.failure("read", log.path(), e);
    }
  }

  /** The slots after this one. The caller has to close the result. */
  public SlotReader slotsAfter(long slot) {
    return new SlotReader(files.logs(), slot);
  }

  /**
   * Reads all files, and verifies their checksums and that they belong together. See also {@link
   * #lossesAfter}.
   */
  public Verification verify() {
    return new Verifier(files).run();
  }
}
