package synod.tools.offline;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import synod.backup.BackupDirectory;
import synod.backup.BackupHistory;
import synod.backup.RestorePoint;
import synod.base.StoreException;
import synod.config.Settings;

/**
 * The histories in the configured backup directory, and in those of a command line. Those that have
 * the name of another cluster are left out.
 *
 * @param directories those that could be read
 */
public record KnownBackups(List<Path> directories, List<BackupHistory> histories) {
  public static final KnownBackups NONE = new KnownBackups(List.of(), List.of());

  /**
   * Lists the directories. One that cannot be read stops no command: its disk may be the lost one.
   *
   * @param warn hears of such a directory
   */
  public static KnownBackups of(Settings settings, List<Path> given, Consumer<String> warn) {
    Consumer<StoreException> leftOut =
        e -> warn.accept("warning: the backups are left out: " + e.getMessage());
    List<Path> read = new ArrayList<>();
    List<BackupHistory> found = new ArrayList<>();
    for (Path directory :
        Stream.concat(settings.backup().directory().stream(), given.stream()).distinct().toList()) {
      try {
        if (!Files.isDirectory(directory)) {
          throw new StoreException("there is no directory " + directory);
        }
        found.addAll(BackupDirectory.all(directory, leftOut));
        read.add(directory);
      } catch (StoreException e) {
        leftOut.accept(e);
      }
    }
    found.removeIf(one -> !one.cluster().orElse(settings.cluster()).equals(settings.cluster()));
    return new KnownBackups(List.copyOf(read), List.copyOf(found));
  }

  /** The copies of one history. */
  public List<BackupHistory> of(long clusterId) {
    return histories.stream().filter(history -> history.clusterId() == clusterId).toList();
  }

  /** The highest slot in the files of a history; 0 if there is no such history. */
  public long lastSlot(long clusterId) {
    return of(clusterId).stream()
        .flatMap(history -> history.end().stream())
        .mapToLong(RestorePoint::slot)
        .max()
        .orElse(0);
  }
}
