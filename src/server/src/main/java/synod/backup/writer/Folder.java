package synod.backup.writer;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import synod.backup.BackupFiles;
import synod.backup.BlockHeader;
import synod.backup.LogFile;
import synod.backup.Range;
import synod.backup.RestorePoint;
import synod.backup.StoredSnapshot;
import synod.store.encoding.MalformedException;

/**
 * The folder of this cluster's history as it was at the last {@link #look}, whichever replicas
 * write to it. It reads the newest snapshot and each later block once, and of the others the
 * headers.
 */
final class Folder {
  /** Of the log files that begin before the newest snapshot, only the last few can still grow. */
  private static final int EARLIER_FILES = 8;

  private final Path path;
  private final Map<LogFile, Scan> scans = new HashMap<>();
  private BackupFiles files = BackupFiles.NONE;
  private final Map<StoredSnapshot, SnapshotCheck> checks = new HashMap<>();
  private Optional<SnapshotCheck> base = Optional.empty();
  private List<LogFile> growing = List.of();
  private List<Tail> recent = List.of();

  /** The last block of a log file. */
  record Tail(LogFile file, BlockHeader block) {
    long slot() {
      return block.last().slot();
    }
  }

  /**
   * The part of a log file that was read.
   *
   * @param beforeLast where its last block begins
   * @param lastCommand the end of the last block with commands; 0 if there is none
   * @param plainBytes the size of its blocks without compression
   */
  private record Scan(
      LogFile.Position beforeLast,
      LogFile.Position position,
      Optional<BlockHeader> last,
      long lastCommand,
      long plainBytes) {
    Scan with(BlockHeader block, LogFile.Blocks blocks) throws IOException {
      return new Scan(
          position,
          blocks.position(),
          Optional.of(block),
          block.hasCommands() ? block.last().slot() : lastCommand,
          plainBytes + blocks.plainBytes(block));
    }
  }

  Folder(Path path) {
    this.path = path;
  }

  Path path() {
    return path;
  }

  void look() throws IOException {
    try {
      files = BackupFiles.in(path);
    } catch (NoSuchFileException notMadeYet) {
      files = BackupFiles.NONE;
    }
    scans.keySet().retainAll(Set.copyOf(files.logs()));
    findBase();
    long snapshot = baseSlot();
    int earlier = (int) files.logs().stream().filter(log -> log.first() <= snapshot).count();
    growing = files.logs().subList(Math.max(0, earlier - EARLIER_FILES), files.logs().size());
    List<Tail> tails = new ArrayList<>();
    for (LogFile log : growing) {
      scan(log).last().ifPresent(block -> tails.add(new Tail(log, block)));
    }
    recent = tails;
  }

  private long baseSlot() {
    return base.map(one -> one.snapshot().point().slot()).orElse(Long.MAX_VALUE);
  }

  private void findBase() throws IOException {
    base = Optional.empty();
    for (int i = files.snapshots().size() - 1; i >= 0 && base.isEmpty(); i--) {
      Optional<SnapshotCheck> check = check(files.snapshots().get(i));
      if (check.isPresent()) {
        check.get().step();
      }
      base = check.filter(one -> one.flaw().isEmpty());
    }
    Set<StoredSnapshot> there = Set.copyOf(files.snapshots());
    for (SnapshotCheck check : List.copyOf(checks.values())) {
      boolean isNeeded = check.isDone() || base.equals(Optional.of(check));
      if (!isNeeded || !there.contains(check.snapshot())) {
        forget(check.snapshot());
      }
    }
  }

  /** Empty if the file was removed meanwhile. */
  private Optional<SnapshotCheck> check(StoredSnapshot snapshot) throws IOException {
    try {
      SnapshotCheck check = checks.get(snapshot);
      if (check == null || check.isStale()) {
        forget(snapshot);
        check = new SnapshotCheck(snapshot, files);
        checks.put(snapshot, check);
      }
      return Optional.of(check);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private void forget(StoredSnapshot snapshot) {
    Optional.ofNullable(checks.remove(snapshot)).ifPresent(SnapshotCheck::end);
  }

  /** Closes the snapshot that is being read. */
  void close() {
    base = Optional.empty();
    List.copyOf(checks.keySet()).forEach(this::forget);
  }

  /** A file ends for a writer where it is damaged: a reader gets no further either. */
  private Scan scan(LogFile log) throws IOException {
    Scan empty = new Scan(log.start(), log.start(), Optional.empty(), 0, 0);
    Scan scan = scans.getOrDefault(log, empty);
    try (LogFile.Blocks blocks = log.open(scan.beforeLast())) {
      if (scan.last().isPresent() && !isNext(scan.last().get(), blocks)) {
        scans.remove(log);
        return scan(log);
      }
      for (var next = blocks.next(); next.isPresent(); next = blocks.next()) {
        if (next.get().last().slot() > baseSlot()) {
          blocks.check(next.get());
        }
        scan = scan.with(next.get(), blocks);
        scans.put(log, scan);
      }
      return scan;
    } catch (MalformedException damaged) {
      return scan;
    } catch (NoSuchFileException removedMeanwhile) {
      return empty;
    }
  }

  /** The size would not show a cut: a writer that goes on fills the hole with zeros. */
  private static boolean isNext(BlockHeader known, LogFile.Blocks blocks) throws IOException {
    try {
      return blocks.next().equals(Optional.of(known));
    } catch (MalformedException e) {
      return false;
    }
  }

  BackupFiles files() {
    return files;
  }

  /** The log files that may still grow. */
  List<LogFile> growing() {
    return growing;
  }

  long lastSlot(LogFile log) throws IOException {
    return scan(log).position().slot() - 1;
  }

  /** The newest snapshot in which no flaw was found. A restore of the newest point begins there. */
  Optional<SnapshotCheck> base() {
    return base;
  }

  /** As far as its size or an earlier reading shows. */
  boolean isDamaged(StoredSnapshot snapshot) throws IOException {
    return check(snapshot).filter(one -> one.flaw().isEmpty()).isEmpty();
  }

  /** Names the newest snapshot if it is damaged. */
  Optional<String> damage() {
    return files.snapshots().stream()
        .reduce((earlier, later) -> later)
        .map(checks::get)
        .flatMap(newest ->
            newest
                .flaw()
                .map(flaw -> newest.snapshot().file().getFileName() + " is damaged: " + flaw));
  }

  boolean has(LogFile log) {
    return files.logs().contains(log);
  }

  /** The block with the highest slot. */
  Optional<Tail> end() {
    return recent.stream().max(Comparator.comparingLong(Tail::slot));
  }

  /** The newest point that can be restored. */
  Optional<RestorePoint> restorable() {
    List<Range.Run> runs =
        recent.stream()
            .map(tail -> new Range.Run(tail.file().first(), tail.block().last()))
            .toList();
    return base.map(newest -> Range.of(List.of(newest.snapshot()), runs).get(0).last());
  }

  /** Whether a snapshot and the log after it lead to this slot. */
  boolean reaches(long slot) {
    return restorable().filter(point -> point.slot() >= slot).isPresent();
  }

  boolean isSnapshotDue(Schedule schedule) {
    if (base.isEmpty() || damage().isPresent()) {
      return true;
    }
    RestorePoint from = base.get().snapshot().point();
    Schedule.Size log = new Schedule.Size(0, 0);
    boolean hasCommands = false;
    for (Tail tail : recent) {
      Scan scan = scans.get(tail.file());
      if (scan != null && tail.slot() > from.slot()) {
        log = log.plus(scan.position().offset(), scan.plainBytes());
        hasCommands |= scan.lastCommand() > from.slot();
      }
    }
    Duration time = Duration.between(from.time(), restorable().orElse(from).time());
    return schedule.isDue(
        new Schedule.Size(base.get().bytes(), base.get().plainBytes()),
        new Schedule.Growth(time, log, hasCommands));
  }
}
