package synod.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Creates files and directories that only their owner can use, whatever the umask is. Each gets its
 * mode in the call that creates it: a later {@code chmod} would not close what another user has
 * opened meanwhile. Anything that exists already keeps its mode, until {@link #closeToOthers}.
 *
 * <p>Synod creates its files here, except for a few that {@code ArchitectureTest} lists.
 */
public final class PrivateFiles {
  private static final String FILE = "rw-------";
  private static final String DIRECTORY = "rwx------";

  private PrivateFiles() {}

  /** Also creates missing parents. Does nothing if the directory exists. */
  public static Path createDirectories(Path directory) throws IOException {
    FilePermissions.createDirectories(directory, DIRECTORY);
    return directory;
  }

  /** Creates a file, and opens it for writing. Fails if the name is taken. */
  public static FileChannel create(Path file) throws IOException {
    return FilePermissions.createFile(file, FILE);
  }

  /** Opens a file for writing, and creates it if there is none. */
  public static FileChannel open(Path file, StandardOpenOption... more) throws IOException {
    EnumSet<StandardOpenOption> options = EnumSet.of(StandardOpenOption.CREATE, more);
    options.add(StandardOpenOption.WRITE);
    return FilePermissions.open(file, options, FILE);
  }

  /** Opens a file for writing, without its old content. Creates it if there is none. */
  public static FileChannel overwrite(Path file) throws IOException {
    return open(file, StandardOpenOption.TRUNCATE_EXISTING);
  }

  /** Replaces the content of a file by this text in UTF-8. Creates the file if there is none. */
  public static Path write(Path file, String text) throws IOException {
    return write(file, text.getBytes(UTF_8));
  }

  /** Replaces the content of a file. Creates the file if there is none. */
  public static Path write(Path file, byte[] content) throws IOException {
    try (OutputStream out = Channels.newOutputStream(overwrite(file))) {
      out.write(content);
    }
    return file;
  }

  /**
   * Prepares a file for a library that appends to it. An existing file becomes private too. On a
   * volume with fixed modes, it fails only if all users can read the file.
   */
  public static void prepare(Path file) throws IOException {
    open(file).close();
    try {
      if (Files.isRegularFile(file)) {
        FilePermissions.set(file, FILE);
      }
    } catch (IOException fixedModes) {
      if (FilePermissions.isOpenToAll(file)) {
        throw fixedModes;
      }
    }
  }

  /**
   * Removes the rights of other users from a file, or from a directory and its content. Versions
   * before 0.7.0 left them to the umask. The group keeps its rights, and so does anything that
   * refuses the change.
   */
  public static void closeToOthers(Path path) {
    if (Files.isDirectory(path)) {
      if (FilePermissions.closeToOthers(path)) {
        list(path).stream()
            .filter(inner -> !Files.isSymbolicLink(inner))
            .forEach(PrivateFiles::closeToOthers);
      }
    } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
      FilePermissions.closeToOthers(path);
    }
  }

  /**
   * The same for those entries of a directory that have Synod's names. The directory itself is
   * closed only if it has no others: it may be one like {@code /var/log}.
   */
  public static void closeToOthers(Path directory, Predicate<String> isOwn) {
    List<Path> all = list(directory);
    List<Path> own =
        all.stream().filter(one -> isOwn.test(String.valueOf(one.getFileName()))).toList();
    own.forEach(PrivateFiles::closeToOthers);
    if (!own.isEmpty() && own.size() == all.size()) {
      FilePermissions.closeToOthers(directory);
    }
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }

  /**
   * Whether any user may read a file in this subdirectory, provided that the user can reach {@code
   * directory}. The rights of the group do not count: Kubernetes grants them for {@code fsGroup},
   * and Debian's package has a group of its own.
   */
  public static boolean isExposed(Path directory, String subdirectory) {
    Path inner = directory.resolve(subdirectory);
    return FilePermissions.isOpenToAll(directory)
        && FilePermissions.isOpenToAll(inner)
        && list(inner).stream().filter(Files::isRegularFile).anyMatch(FilePermissions::isOpenToAll);
  }
}
