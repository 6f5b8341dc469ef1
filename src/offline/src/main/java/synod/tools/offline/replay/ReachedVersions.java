package synod.tools.offline.replay;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import synod.backup.BackupHistory;
import synod.backup.RestorePoint;
import synod.backup.StoredSnapshot;
import synod.base.StoreException;
import synod.base.UserText;
import synod.tools.offline.directories.MovedDirectories;
import synod.tools.offline.directories.Reached;
import synod.tools.offline.directories.Recovery;

/**
 * How far the versions and fencing tokens have got in the backups and data directories at hand. An
 * import or a {@code SYNOD FENCE} can put them ahead of the clock. A script can do that too, so
 * only a replay of the end of a history shows it.
 *
 * <p>The replay needs the memory of a state, so it has to precede the loading of another one. A
 * failure is only a warning: the end of the history may be the reason for the restore.
 */
public final class ReachedVersions {
  private final Map<Long, Reached> byClusterId = new TreeMap<>();
  private final Consumer<String> notes;

  /** {@code notes} gets progress and warnings. */
  public ReachedVersions(Consumer<String> notes) {
    this.notes = notes;
  }

  /** The history with the highest slots. Its restore has continued above the versions of others. */
  public static Optional<BackupHistory> newestOf(List<BackupHistory> histories) {
    return histories.stream().max(Comparator.comparingLong(ReachedVersions::endOf));
  }

  private static long endOf(BackupHistory history) {
    return history.end().map(RestorePoint::slot).orElse(0L);
  }

  /** Replays a history from its last snapshot that can be read. */
  public void add(BackupHistory history) {
    List<StoredSnapshot> snapshots = history.snapshots();
    for (int i = snapshots.size() - 1; i >= 0; i--) {
      try {
        replayFrom(snapshots.get(i), history);
        return;
      } catch (StoreException damaged) {
        notes.accept("warning: " + damaged.getMessage());
      } catch (OutOfMemoryError full) {
        warn(history.path(), "its keys do not fit into the heap");
        return;
      }
    }
    warn(history.path(), "no snapshot can be read");
  }

  private void replayFrom(StoredSnapshot snapshot, BackupHistory history) {
    long end = endOf(history);
    Replay replay = new Replay(history, snapshot, notes);
    try (replay) {
      while (true) {
        byClusterId.merge(history.clusterId(), Reached.by(replay.tables()), Reached::and);
        if (replay.point().slot() >= end) {
          return;
        }
        replay.apply(replay.read());
      }
    } catch (StoreException damaged) {
      warn(history.path(), String.valueOf(damaged.getMessage()));
    }
  }

  /** Replays the data directories of this cluster that lie beside the given ones. */
  public void addMovedAside(Collection<Path> data, String cluster) {
    MovedDirectories.beside(data, cluster).forEach(this::addDirectories);
  }

  private void addDirectories(long clusterId, List<Path> directories) {
    try {
      byClusterId.merge(clusterId, Recovery.reachedBy(directories), Reached::and);
    } catch (StoreException unreadable) {
      warn(directories.get(0), String.valueOf(unreadable.getMessage()));
    } catch (OutOfMemoryError full) {
      warn(directories.get(0), "its keys do not fit into the heap");
    }
  }

  private void warn(Path source, String why) {
    notes.accept(
        "warning: the last fencing tokens of "
            + UserText.show(source.toString())
            + " are unknown: "
            + why
            + ". If an import or SYNOD FENCE has raised them, restore with --above");
  }

  /** The highest of all clusters but one. */
  public Reached except(long clusterId) {
    return byClusterId.entrySet().stream()
        .filter(each -> each.getKey() != clusterId)
        .map(Map.Entry::getValue)
        .reduce(Reached.NOTHING, Reached::and);
  }
}
