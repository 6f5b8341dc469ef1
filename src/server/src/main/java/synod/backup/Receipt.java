package synod.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An empty file {@code has-FILE.EXTENT}, which records that another file was durable. Without it, a
 * file that is missing or cut could not be told from one that was never written.
 *
 * <p>The name holds all of it, and a list in one file would not do: a program that copies a folder
 * while replicas write reads all names first, so its copy has at least what the names promise.
 *
 * @param extent the size of a snapshot in bytes; the last slot that a log file is known to have
 */
public record Receipt(Path file, long extent) {
  private static final Pattern NAME = Pattern.compile("has-(.+)\\.(0|[1-9]\\d{0,17})");

  static Optional<Receipt> parse(Path path) {
    Matcher name = NAME.matcher(BackupFiles.name(path));
    return name.matches()
        ? Optional.of(
            new Receipt(path.resolveSibling(name.group(1)), Long.parseLong(name.group(2))))
        : Optional.empty();
  }

  /** The empty file. */
  public Path path() {
    return file.resolveSibling("has-" + BackupFiles.name(file) + "." + extent);
  }

  /** Needs no sync: a receipt that a power cut takes away causes no false alarm. */
  public void write() throws IOException {
    BackupFiles.createEmpty(path());
  }

  public Optional<StoredSnapshot> snapshot() {
    return BackupFiles.asSnapshot(file);
  }

  public Optional<LogFile> log() {
    return BackupFiles.asLog(file);
  }
}
