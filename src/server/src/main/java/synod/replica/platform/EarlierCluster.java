package synod.replica.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import synod.backup.BackupDirectory;
import synod.backup.BackupHistory;
import synod.config.Settings;
import synod.paxos.ReplicaId;
import synod.storage.DirectoryContent;
import synod.system.PrivateFiles;

/**
 * Finds the traces of a cluster whose data directories are missing. Empty directories look the same
 * on the first day and after a loss, so the traces lie outside them:
 *
 * <ul>
 *   <li>the continuous backups, except those that {@code clean} has listed in {@code RUN/cleaned};
 *   <li>a note with the path of a directory that has belonged to a cluster. A replica with a run
 *       directory keeps it as {@code RUN/N.cluster}. With a data directory of its own it also keeps
 *       {@code DATA.cluster}, since a container loses its run directory.
 * </ul>
 */
public record EarlierCluster(Settings settings) {
  /** The names of the notes in a run directory. */
  public static final String NOTES = "[0-9]+\\.cluster";

  private static final String NOTE = ".cluster";
  private static final String CLEANED = "cleaned";

  /** A backup directory that hangs must not keep a replaced disk from catching up. */
  private static final Duration BACKUPS_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Why this replica must not help to create a cluster, and what to do. Empty if it may, or if its
   * directory is not new.
   */
  public Optional<String> refusal(ReplicaId replica) {
    Path data = settings.dataOf(replica);
    if (settings.store().joins() || !DirectoryContent.isNew(data)) {
      return Optional.empty();
    }
    return note(replica)
        .or(this::backups)
        .map(trace ->
            data
                + " has no data, but "
                + trace
                + " shows an earlier cluster, so no empty one is created in its place. To keep"
                + " the data, mount its disks or use 'restore'. To begin with an empty store,"
                + " type 'synod bootstrap N' for each stopped replica N"
                + " (docs/operate/recovery.md#an-empty-directory)");
  }

  /** Whether all other members had their data on this machine too, and lack it as well. */
  boolean areOthersLost(ReplicaId self) {
    return settings.replicas().stream().map(Settings.Member::host).distinct().count() == 1
        && settings.members().replicas().stream()
            .filter(id -> !id.equals(self))
            .allMatch(id -> note(id).isPresent() && DirectoryContent.isNew(settings.dataOf(id)));
  }

  /** Notes that the directory belongs to a cluster, wherever the replica may write. */
  void remember(ReplicaId replica) {
    for (Path note : notes(replica)) {
      try {
        if (!read(note).equals(text(replica))) {
          PrivateFiles.write(note, text(replica));
        }
      } catch (IOException readOnly) {
        // The backups remain as a trace.
      }
    }
  }

  /** Lets a new cluster begin beside the present backups, after its data was deleted on purpose. */
  public void giveUpBackups() throws IOException {
    List<String> ids = histories().stream().map(EarlierCluster::id).toList();
    Optional<Path> run = settings.store().run();
    if (!ids.isEmpty() && run.isPresent()) {
      PrivateFiles.createDirectories(run.get());
      PrivateFiles.write(run.get().resolve(CLEANED), String.join("\n", ids) + "\n");
    }
  }

  /** Whether a note is about this directory, or one within it. */
  public static boolean isAbout(Path note, Path directory) {
    return read(note).contains(" in " + directory.toAbsolutePath().normalize());
  }

  private Optional<Path> note(ReplicaId replica) {
    return notes(replica).stream().filter(note -> read(note).equals(text(replica))).findFirst();
  }

  private List<Path> notes(ReplicaId replica) {
    List<Path> notes = new ArrayList<>();
    settings.store().run().ifPresent(run -> notes.add(run.resolve(replica + NOTE)));
    if (!notes.isEmpty() && settings.store().own().isPresent()) {
      Path data = data(replica);
      notes.add(data.resolveSibling(data.getFileName() + NOTE));
    }
    return notes;
  }

  private String text(ReplicaId replica) {
    return "replica " + replica + " has the data of a cluster in " + data(replica) + "\n";
  }

  private Path data(ReplicaId replica) {
    return settings.dataOf(replica).toAbsolutePath().normalize();
  }

  private Optional<Path> backups() {
    String cleaned = settings.store().run().map(run -> read(run.resolve(CLEANED))).orElse("");
    return histories().stream()
        .filter(history -> !cleaned.contains(id(history)))
        .map(BackupHistory::path)
        .findFirst();
  }

  private List<BackupHistory> histories() {
    return settings.backup().directory().stream()
        .flatMap(directory -> BackupDirectory.readableWithin(BACKUPS_TIMEOUT, directory).stream())
        .filter(history -> history.cluster().stream().allMatch(settings.cluster()::equals))
        .toList();
  }

  private static String id(BackupHistory history) {
    return HexFormat.of().toHexDigits(history.clusterId());
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException missing) {
      return "";
    }
  }
}
