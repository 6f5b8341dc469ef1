package synod.tools.offline.replay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.backup.BackupDirectory;
import synod.backup.BackupHistory;
import synod.base.UserText;
import synod.tools.console.shell.Times;
import synod.tools.offline.replay.NotRestorable.Offer;
import synod.tools.offline.replay.NotRestorable.Reason;

/**
 * The ranges of slots in a backup directory, as they were when it was listed. A directory that is
 * being written does not move the end of a replay.
 */
public final class Catalog {
  private final Path directory;
  private final Times times;

  /** Also those without a snapshot. */
  private final List<BackupHistory> histories;

  /** By the time of their ends. */
  private final List<Span> spans;

  private Catalog(Path directory, List<BackupHistory> histories, Times times) {
    this.directory = directory;
    this.histories = histories;
    this.spans = spansOf(histories);
    this.times = times;
  }

  /**
   * Lists a backup directory, or the directory of one history.
   *
   * @throws NotRestorable if it has no snapshot
   */
  public static Catalog of(Path directory, Times times) {
    List<BackupHistory> all =
        Files.isDirectory(directory) ? BackupDirectory.all(directory) : List.of();
    if (all.stream().allMatch(history -> history.snapshots().isEmpty())) {
      String problem =
          Files.isDirectory(directory)
              ? " has no folder ID with a snapshot: name the directory of the setting backup.directory, or a copy that keeps its folders"
              : " is no directory: name that of the setting backup.directory";
      throw new NotRestorable(
          Reason.NO_BACKUPS, UserText.show(directory.toString()) + problem, List.of(), times);
    }
    return new Catalog(directory, all, times);
  }

  private static List<Span> spansOf(List<BackupHistory> histories) {
    List<Span> spans = new ArrayList<>();
    for (BackupHistory history : histories) {
      history.ranges().forEach(range -> spans.add(new Span(history, range)));
    }
    spans.sort(Comparator.comparing(span -> span.range().last().time()));
    return List.copyOf(spans);
  }

  Times times() {
    return times;
  }

  /** The histories from which nothing can be restored, since they have no snapshot. */
  public List<BackupHistory> withoutSnapshot() {
    return histories.stream().filter(history -> history.snapshots().isEmpty()).toList();
  }

  /** All ranges, the oldest first. */
  public List<Span> spans() {
    return spans;
  }

  /**
   * The highest slot that any cluster but one has reached. If the directory is that of one history,
   * the histories beside it count too: clients may hold their fencing tokens.
   */
  public long highestSlotExcept(long clusterId) {
    return withSpansBeside()
        .filter(span -> span.history().clusterId() != clusterId)
        .mapToLong(span -> span.range().last().slot())
        .max()
        .orElse(0);
  }

  /** The histories that may be of the same store as this one, also those beside the directory. */
  List<BackupHistory> ofSameStore(BackupHistory history) {
    return withSpansBeside()
        .map(Span::history)
        .filter(other -> history.cluster().isEmpty() || other.cluster().equals(history.cluster()))
        .toList();
  }

  private Stream<Span> withSpansBeside() {
    Path parent = directory.getParent();
    List<Span> beside =
        isOneHistory() && parent != null && Files.isReadable(parent)
            ? spansOf(BackupDirectory.histories(parent, ofAnotherUser -> {}))
            : List.of();
    return Stream.concat(spans.stream(), beside.stream());
  }

  private boolean isOneHistory() {
    return directory.equals(spans.get(0).history().path());
  }

  /**
   * Checks that a cluster does not take the backups of another one for its own, just because they
   * are in its directory. Any other directory, or one folder, is the choice of the operator.
   *
   * @param configured the setting {@code backup.directory} of that cluster
   * @throws NotRestorable if this is that directory, and it has only backups of other clusters
   */
  public void requireCluster(String name, Path configured) {
    if (isAt(configured) && !clusters().isEmpty() && !clusters().contains(name)) {
      throw ambiguous(
          "has no backups of the cluster " + name + ", but of " + String.join(" and ", clusters()));
    }
  }

  private boolean isAt(Path other) {
    try {
      return Files.isSameFile(directory, other);
    } catch (IOException notOnThisMachine) {
      return false;
    }
  }

  /**
   * The range that has the target. In a directory with the histories of several stores, only the
   * operator knows which one is meant: the store that was lost is the one that lacks recent times.
   *
   * @throws NotRestorable if there is none, or if several histories could be meant
   */
  public Span find(RestoreTarget target) {
    if (clusters().size() > 1) {
      throw ambiguous("has backups of the clusters " + String.join(" and ", clusters()));
    }
    List<Life> lives = lives();
    Life newest =
        lives.stream().max(Comparator.comparingLong(life -> life.end().slot())).orElseThrow();
    boolean isOneStore = lives.stream().allMatch(life -> life.leadsTo(newest));
    if (target instanceof RestoreTarget.Newest && isOneStore) {
      requireNoneLost(newest);
      return requireWhole(newest.last());
    }
    List<Life> found = having(target, lives);
    if (found.isEmpty() && isOneStore) {
      throw outOfRange(target);
    }
    if (found.size() != 1 || !isMeant(found.get(0), lives)) {
      throw ambiguous(
          isOneStore
              ? "has several histories with " + describe(target)
              : "has histories that do not continue each other");
    }
    return spansIn(found.get(0).history())
        .filter(span -> span.has(target))
        .findFirst()
        .orElseThrow();
  }

  private List<String> clusters() {
    return histories.stream()
        .flatMap(history -> history.cluster().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** By the time of their ends. */
  private List<Life> lives() {
    return spans.stream()
        .map(Span::history)
        .distinct()
        .map(history -> Life.of(spansIn(history).toList()))
        .sorted(Comparator.comparing(life -> life.end().time()))
        .toList();
  }

  private Stream<Span> spansIn(BackupHistory history) {
    return spans.stream().filter(span -> span.history().equals(history));
  }

  /** The time between a restored moment and the restore belongs to the earlier history. */
  private List<Life> having(RestoreTarget target, List<Life> lives) {
    List<Life> found =
        lives.stream()
            .filter(life -> spansIn(life.history()).anyMatch(span -> span.has(target)))
            .toList();
    return found.size() > 1 && target instanceof RestoreTarget.Time until
        ? found.stream().filter(life -> !life.began().isAfter(until.time().instant())).toList()
        : found;
  }

  /** A history that began later may be that of an empty cluster that was started after the loss. */
  private static boolean isMeant(Life life, List<Life> lives) {
    return lives.stream().allMatch(other -> other.leadsTo(life) || life.endsBefore(other));
  }

  /** An older history must not stand in for one that has lost its snapshots. */
  private void requireNoneLost(Life newest) {
    for (BackupHistory history : withoutSnapshot()) {
      if (history.firstLogSlot().stream().noneMatch(newest::wasRestoredAfter)) {
        String problem =
            UserText.show(history.path().toString())
                + " has no snapshot, and may be the newest history";
        throw new NotRestorable(Reason.DAMAGED, problem, List.of(newest.last().last()), times);
      }
    }
  }

  private NotRestorable ambiguous(String problem) {
    return new NotRestorable(
        Reason.SEVERAL_HISTORIES,
        UserText.show(directory.toString())
            + " "
            + problem
            + ": name the folder of one history in its place, with any of its times or slots",
        lives().stream().map(life -> life.last().last()).toList(),
        times);
  }

  private Span requireWhole(Span span) {
    Optional<String> flaw = span.flawAtEnd();
    if (flaw.isPresent()) {
      throw new NotRestorable(Reason.DAMAGED, flaw.get(), List.of(span.last()), times);
    }
    return span;
  }

  private NotRestorable outOfRange(RestoreTarget target) {
    Comparator<Offer> order =
        target instanceof RestoreTarget.Slot
            ? Comparator.comparingLong(offer -> offer.point().slot())
            : Comparator.comparing(offer -> offer.point().time());
    var before = spans.stream().map(Span::last).filter(end -> target.compare(end.point()) < 0);
    var after = spans.stream().map(Span::first).filter(start -> target.compare(start.point()) > 0);
    List<Offer> nearest =
        Stream.concat(before.max(order).stream(), after.min(order).stream()).toList();
    String where =
        nearest.size() > 1
            ? " lies in a gap of the backups"
            : target.compare(nearest.get(0).point()) < 0
                ? " is after the newest point of the backups"
                : " is before the oldest point of the backups";
    String cause =
        spans.stream()
            .filter(span -> span.last().equals(nearest.get(0)))
            .flatMap(span -> span.flawAtEnd().stream())
            .map(flaw -> ": " + flaw)
            .findFirst()
            .orElse("");
    return new NotRestorable(Reason.OUT_OF_RANGE, describe(target) + where + cause, nearest, times);
  }

  private String describe(RestoreTarget target) {
    return target instanceof RestoreTarget.Time until
        ? times.show(until.time().instant())
        : "slot " + ((RestoreTarget.Slot) target).slot();
  }
}
