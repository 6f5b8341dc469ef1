package synod.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Makes the folders and files of a backup directory. They hold all data and the users, so only
 * their owner can read them. The exception is a directory that its group may write: replicas with
 * different users share one in that way, and that group gets access. Other users never do.
 */
public final class Permissions {
  private static final int GROUP_WRITES = 0020;

  /** With the set-group-ID bit, so that new files belong to the group of the folder. */
  private static final int SHARED_FOLDER = 02770;

  /** No replica changes the file of another, and to remove one it needs only the folder. */
  private static final int SHARED_FILE = 0640;

  private Permissions() {}

  static void createFolder(Path folder) throws IOException {
    boolean isShared = isInSharedDirectory(folder);
    Files.createDirectory(folder, mode(folder, "rwx------"));
    if (isShared) {
      share(folder, SHARED_FOLDER);
    }
  }

  /** Makes a new file in the folder of a history, and opens it for writing. */
  public static FileChannel createFile(Path file) throws IOException {
    boolean isShared = isInSharedDirectory(file);
    var options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    FileChannel channel =
        FileChannel.open(file, options, mode(file, isShared ? "rw-r-----" : "rw-------"));
    try {
      if (isShared) {
        share(file, SHARED_FILE);
      }
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean isInSharedDirectory(Path path) throws IOException {
    return isUnix(path)
        && ((int) Files.getAttribute(path.resolveSibling("."), "unix:mode") & GROUP_WRITES) != 0;
  }

  /** Sets the mode explicitly, since the umask may have taken the rights of the group. */
  private static void share(Path path, int mode) throws IOException {
    Object group = Files.getAttribute(path.resolveSibling("."), "unix:gid");
    try {
      if (!Files.getAttribute(path, "unix:gid").equals(group)) {
        Files.setAttribute(path, "unix:gid", group);
      }
      Files.setAttribute(path, "unix:mode", mode);
    } catch (FileSystemException e) {
      // This user is not in that group, or the file system has fixed modes. A replica that cannot
      // read the result reports it.
      return;
    }
  }

  private static FileAttribute<?>[] mode(Path path, String mode) {
    return isUnix(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean isUnix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("unix");
  }
}
