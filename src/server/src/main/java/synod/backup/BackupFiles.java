package synod.backup;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import synod.system.FileSync;

/**
 * The files of one history at one moment, by their names. Files of other names are ignored.
 *
 * @param snapshots in the order of their slots
 * @param logs in the order of their first slots
 * @param drafts snapshots that are being written, or whose writer has died
 * @param cluster the name of the cluster; version 0.2.0 did not record it
 */
public record BackupFiles(
    List<StoredSnapshot> snapshots,
    List<LogFile> logs,
    List<Path> drafts,
    List<Receipt> receipts,
    Optional<String> cluster) {
  public static final BackupFiles NONE =
      new BackupFiles(List.of(), List.of(), List.of(), List.of(), Optional.empty());

  private static final String CLUSTER = "cluster-";

  private static final Pattern SNAPSHOT = Pattern.compile("snapshot-(\\d{16})-([0-9T.]{19}Z)");
  private static final Pattern LOG = Pattern.compile("log-(\\d{16})-[0-9a-z-]+");
  private static final Pattern DRAFT = Pattern.compile("snapshot-[0-9a-z-]+\\.tmp");

  /** ISO 8601 without colons, which some file systems refuse. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The folder of a cluster. */
  public static Path history(Path directory, long clusterId) {
    return directory.resolve(String.format(Locale.ROOT, "%016x", clusterId));
  }

  /** The same name whether it is compressed or not: scripts of operators look for it. */
  public static Path snapshot(Path history, RestorePoint point) {
    return history.resolve(
        String.format(Locale.ROOT, "snapshot-%016d-%s", point.slot(), TIME.format(point.time())));
  }

  public static Path draft(Path history, String writer) {
    return history.resolve("snapshot-" + writer + ".tmp");
  }

  static Path log(Path history, long first, String writer) {
    return history.resolve(String.format(Locale.ROOT, "log-%016d-%s", first, writer));
  }

  /** Lists the folder of a history. */
  public static BackupFiles in(Path history) throws IOException {
    List<Path> all = list(history);
    return new BackupFiles(
        all.stream().flatMap(path -> asSnapshot(path).stream()).toList(),
        all.stream().flatMap(path -> asLog(path).stream()).toList(),
        all.stream().filter(path -> DRAFT.matcher(name(path)).matches()).toList(),
        all.stream().flatMap(path -> Receipt.parse(path).stream()).toList(),
        all.stream()
            .map(BackupFiles::name)
            .filter(name -> name.matches(CLUSTER + "[\\w-]+"))
            .map(name -> name.substring(CLUSTER.length()))
            .findFirst());
  }

  public List<Receipt> receiptsOf(Path file) {
    return receipts.stream().filter(receipt -> receipt.file().equals(file)).toList();
  }

  /** Whether a snapshot of this size is empty, or smaller than it was written. */
  public boolean isCut(StoredSnapshot snapshot, long bytes) {
    return bytes < receiptsOf(snapshot.file()).stream().mapToLong(Receipt::extent).min().orElse(1);
  }

  /** Slots have a fixed width, so the order of the names is that of the slots. */
  static List<Path> list(Path directory) throws IOException {
    List<Path> all = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
      paths.forEach(all::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    all.sort(null);
    return all;
  }

  static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  static Optional<StoredSnapshot> asSnapshot(Path path) {
    Matcher name = SNAPSHOT.matcher(name(path));
    if (!name.matches()) {
      return Optional.empty();
    }
    try {
      Instant time = TIME.parse(name.group(2), Instant::from);
      return Optional.of(
          new StoredSnapshot(new RestorePoint(Long.parseLong(name.group(1)), time), path));
    } catch (DateTimeParseException ofSomebodyElse) {
      return Optional.empty();
    }
  }

  static Optional<LogFile> asLog(Path path) {
    Matcher name = LOG.matcher(name(path));
    return name.matches()
        ? Optional.of(new LogFile(Long.parseLong(name.group(1)), path))
        : Optional.empty();
  }

  // ---------------------------------------------------------------- making them

  /**
   * Makes the folder of a history unless it exists. It does not make the backup directory: a disk
   * that is not mounted would be mistaken for an empty one.
   */
  public static void createHistory(Path history) throws IOException {
    try {
      Permissions.createFolder(history);
    } catch (FileAlreadyExistsException madeBefore) {
      return;
    }
    FileSync.sync(history.resolve(".."));
  }

  /** Makes the folder of a history unless it exists, and records the name of its cluster there. */
  public static void nameHistory(Path history, String cluster) throws IOException {
    createHistory(history);
    createEmpty(history.resolve(CLUSTER + cluster));
  }

  static void createEmpty(Path file) throws IOException {
    try {
      Permissions.createFile(file).close();
    } catch (FileAlreadyExistsException madeBefore) {
      return;
    }
  }
}
