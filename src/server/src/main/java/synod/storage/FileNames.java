package synod.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.storage.files.DurableFiles;
import synod.storage.log.Segments.Segment;
import synod.storage.snapshots.IncomingSnapshot;
import synod.storage.snapshots.SnapshotFile;

/**
 * The names of the files in a data directory. They contain numbers, which earlier versions wrote
 * with the digits of the machine's locale, for example ۱۲ for 12 in Iran. Such files get the name
 * that they should have. A file with any other name is not touched.
 */
final class FileNames {
  private final List<String> notes = new ArrayList<>();

  private FileNames() {}

  /**
   * Renames the files that need it, before anything is opened. A crash leaves some of them renamed,
   * and the next process continues.
   *
   * @return messages for the operator about files that are not used
   */
  static List<String> repair(Path data) {
    FileNames names = new FileNames();
    names.repairLog(data.resolve("log"));
    names.repair(SnapshotFile.directory(data), SnapshotFile::isName);
    names.repair(IncomingSnapshot.directory(data), IncomingSnapshot::isName);
    return names.notes;
  }

  /**
   * A process with another locale did not find the log, and began a new one at the first segment.
   * The new one counts. So only segments before those with a usual name are renamed, and the last
   * one first: a crash then leaves the renamed ones after the others.
   */
  private void repairLog(Path log) {
    Optional<String> first =
        DurableFiles.list(log).stream()
            .map(FileNames::written)
            .filter(Segment::isName)
            .min(Comparator.naturalOrder());
    repair(
        log, Segment::isName, name -> first.map(usual -> name.compareTo(usual) < 0).orElse(true));
  }

  private void repair(Path directory, Predicate<String> isName) {
    repair(directory, isName, name -> !Files.exists(directory.resolve(name)));
  }

  private void repair(Path directory, Predicate<String> isName, Predicate<String> isFree) {
    List<Path> files = new ArrayList<>(DurableFiles.list(directory));
    files.sort(Comparator.comparing(FileNames::withUsualDigits).reversed());
    for (Path file : files) {
      String name = withUsualDigits(file);
      boolean isUsual = name.equals(written(file));
      if (!isUsual && isName.test(name) && isFree.test(name)) {
        DurableFiles.rename(file, directory.resolve(name));
      } else if (!isUsual || !isName.test(name)) {
        notes.add(file + " is not used, and stays where it is");
      }
    }
  }

  private static String withUsualDigits(Path file) {
    StringBuilder name = new StringBuilder();
    written(file)
        .codePoints()
        .map(c -> Character.isDigit(c) ? '0' + Character.digit(c, 10) : c)
        .forEach(name::appendCodePoint);
    return name.toString();
  }

  /**
   * The name of the file as it is on disk, in UTF-8. A {@code Path} shows it in the charset of this
   * process, which may lack the digits.
   */
  private static String written(Path file) {
    String path = file.toUri().getPath();
    String name = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    return name.substring(name.lastIndexOf('/') + 1);
  }
}
